// Hands keys, pasted text, clicks, swipes and files to the engine.
const press = (name) => act(() => callWith(name, calls.web_key));
const hasSelection = () => !getSelection().isCollapsed || $("line").selectionStart !== $("line").selectionEnd;

// ---- keys

function readField() {
  const line = $("line");
  callWith(line.value, calls.web_line_edit, new TextEncoder().encode(line.value.slice(0, line.selectionStart)).length);
}

// Ctrl and Alt together type a character on many keyboards.
function nameOf(event) {
  if (event.metaKey || (event.altKey && !event.ctrlKey)) return "";
  return event.ctrlKey && !event.altKey ? "Ctrl-" + event.key : event.key;
}

// Shift-TAB leads from the screen to the buttons.  There TAB is the browser's, until ESC leads back.
function isForButtons(event) {
  const button = event.target.closest?.("button");
  if (button && event.key === "Escape") button.blur();
  if (button) return ["Tab", "Enter", " "].includes(event.key);
  if (event.key !== "Tab" || !event.shiftKey) return false;
  document.querySelector("nav button").focus();
  event.preventDefault();
  return true;
}

// Some Android keyboards send ENTER while they still compose the last word.  An ENTER that only confirms a word has the code 229.
const isForComposition = (event) => event.isComposing && event.keyCode !== 13;

function onKey(event) {
  const name = nameOf(event), line = $("line");
  if (!calls || isForComposition(event) || $("dialog").open || (name === "Ctrl-c" && hasSelection()) || isForButtons(event)) return;
  if (calls.web_is_busy() && (name === "Escape" || name === "Ctrl-c")) return act(calls.web_stop);
  if (line.hidden && scrollY > $("stage").clientHeight / 2) return; // the keys scroll the explanation
  if (!callWith(name, calls.web_takes_key)) {
    if (!line.hidden && !event.ctrlKey && !event.metaKey) line.focus(); // dragging over text takes the focus away
    return;
  }
  event.preventDefault();
  if (!line.hidden && !calls.web_is_busy()) readField();
  press(name);
}

// A phone's keyboard sends no keys.  While the program is busy, its text must wait like theirs.
function onBeforeInput(event) {
  if (!calls?.web_is_busy() || !event.cancelable) return;
  event.preventDefault();
  for (const character of event.data ?? "") press(character);
}

function onPaste(event) {
  if (!calls || $("dialog").open) return;
  const line = $("line");
  event.preventDefault();
  if (!line.hidden && !calls.web_is_busy()) {
    line.setRangeText("");
    readField();
  }
  act(() => callWith(event.clipboardData.getData("text"), calls.web_paste));
}

// ---- mouse and touch

function cellAt({ clientX, clientY }) {
  const r = $("screen").getBoundingClientRect();
  return [Math.floor((clientX - r.left) / cell.w), Math.floor((clientY - r.top) / cell.h)];
}

// The second click of a double click opens the selection's menu, so it must not select a word.
function onMouseDown(event) {
  if (event.detail > 1) event.preventDefault();
}

function onClick(event) {
  if (calls && getSelection().isCollapsed && !calls.web_is_busy()) act(() => calls.web_click(...cellAt(event)));
}

// After a pointer's click the button gives up the focus, so that SPACE steps instead of pressing it again.
// The second click of a double click may hit a button that the first has brought to that place, or submit after a rejected line.
function onButton(event) {
  const button = event.target.closest("button");
  if (event.detail) button?.blur();
  if (event.detail > 1 && button?.matches("#context > *, [name=rewind], [name=submit]")) return;
  if (calls && button?.name && !calls.web_is_busy()) act(() => callWith(button.name, calls.web_press));
}

// The wheel and a swipe scroll an open pane or overlay, and otherwise the page.
const takesScrolling = () => calls && !calls.web_is_busy() && calls.web_scrolls();

function scrollLines(at, lines) {
  act(() => { for (let i = 0; i < Math.abs(lines); i++) calls.web_wheel(...at, lines > 0); });
}

// A notch of a wheel moves three lines, and a touchpad's smaller steps move fewer.
function onWheel(event) {
  if (event.ctrlKey || !event.deltaY || !takesScrolling()) return;
  event.preventDefault();
  scrollLines(cellAt(event), Math.sign(event.deltaY) * Math.min(3, Math.ceil(Math.abs(event.deltaY) / cell.h)));
}

let swipe = null;

function onTouchStart({ touches }) {
  swipe = touches.length === 1 && takesScrolling() ? { at: cellAt(touches[0]), x: touches[0].clientX, y: touches[0].clientY } : null;
}

// Up and down it moves a line for each row.  Sideways it presses one arrow key.
function onTouchMove(event) {
  const SIDEWAYS_PIXELS = 60;
  if (!swipe || event.touches.length > 1) return;
  if (event.cancelable) event.preventDefault();
  const { clientX, clientY } = event.touches[0], across = clientX - swipe.x, lines = Math.trunc((swipe.y - clientY) / cell.h);
  if (swipe.isDone) return;
  if (lines) {
    scrollLines(swipe.at, lines);
    Object.assign(swipe, { x: clientX, y: swipe.y - lines * cell.h });
  } else if (Math.abs(across) > SIDEWAYS_PIXELS) {
    press(across < 0 ? "ArrowRight" : "ArrowLeft");
    swipe.isDone = true;
  }
}

// ---- files, and the end of the page

function onDrag(event) {
  if (!event.dataTransfer.types.includes("Files")) return;
  event.preventDefault();
  if (event.type === "drop" && event.dataTransfer.files.length) openFile(event.dataTransfer.files[0]);
}

function onFileChosen({ target }) {
  if (target.files.length) openFile(target.files[0]);
  target.value = "";
}

function onHide() {
  if (calls) keepWork();
}

// A running command is stored as far as it has run, so it must be stopped before the page leaves its lesson.
function stopIfBusy() {
  if (calls?.web_is_busy()) act(calls.web_stop);
}

function onPageHide() {
  stopIfBusy();
  onHide();
}

function onBeforeUnload(event) {
  onHide();
  if (refused.size || calls?.web_has_unsaved_recording()) event.preventDefault();
}

function listen() {
  const on = (target, listeners) => Object.entries(listeners).forEach(([type, listener]) => target.addEventListener(type, listener, { passive: false }));
  on(window, { keydown: onKey, paste: onPaste, dragover: onDrag, drop: onDrag, hashchange: followAddress, pagehide: onPageHide, beforeunload: onBeforeUnload });
  on(document, { visibilitychange: () => document.hidden && onHide() });
  on($("screen"), { mousedown: onMouseDown, click: onClick, wheel: onWheel, touchstart: onTouchStart, touchmove: onTouchMove });
  on($("line"), { beforeinput: onBeforeInput, input: () => act(readField) });
  on($("file"), { change: onFileChosen });
  on($("dialog"), { close: () => (document.activeElement.blur(), act()) });
  on(dark, { change: () => act() });
  on(document.querySelector("nav"), { click: onButton });
  const clicks = { stop: () => act(calls.web_stop), open: () => $("file").click(), link: copyLink, work: showWork,
    "close-dialog": () => $("dialog").close(), "to-legend": () => $("legend").parentNode.scrollIntoView() };
  for (const [id, click] of Object.entries(clicks)) on($(id), { click });
  new ResizeObserver(() => act(fitScreen)).observe($("stage"));
}
