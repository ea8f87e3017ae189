// Starts the page, and brings it up to date after each call of the engine.
let timer = 0, saving = 0, dyingWords = "";

function download(name, data) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([data]));
  link.download = name.replace(/^.*\//, "");
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60000);
}

// See outbox.h.
function emptyOutbox() {
  for (let kind; (kind = engine.get(calls.web_outbox_kind())); calls.web_outbox_next()) {
    const name = engine.get(calls.web_outbox_name()), text = () => engine.get(calls.web_outbox_text());
    if (kind === "download") download(name, new Uint8Array(calls.memory.buffer, calls.web_outbox_text(), calls.web_outbox_size()).slice());
    else if (kind === "solution") store(SOLUTIONS, { [name]: text() });
    else if (kind === "settings") store(SETTINGS, text());
    else if (kind === "history") store(HISTORY, [text()]);
    else leaveLesson(text(), name);
  }
}

// Another tab may have changed these.
function readSharedFiles() {
  if (hasChanged(SOLUTIONS))
    for (const [name, text] of Object.entries(fieldsIn(stored(SOLUTIONS)))) callWith(name + "\0" + text, calls.web_add_solution);
  if (hasChanged(SETTINGS)) callWith("\0" + JSON.stringify(settingsIn(stored(SETTINGS))), calls.web_add_file);
}

function scheduleNext() {
  const due = calls.web_due();
  clearTimeout(timer);
  if (due >= 0) timer = setTimeout(() => act(calls.web_go_on), due);
  saving ||= setTimeout(() => {
    saving = 0;
    if (calls && !calls.web_is_moving()) keepWork();
  }, 300);
}

// Everything that changes the session goes through here.
function act(what = () => {}) {
  if (!calls) return;
  try {
    readSharedFiles();
    what();
    emptyOutbox();
    if (!current) enterLesson();
    draw();
    placeLine();
    showButtons();
    announce();
    scheduleNext();
  } catch (error) {
    fail("The program has stopped: " + (dyingWords || error.message) + "\nReload the page to continue. If it stops again, start over: your work stays under My work.");
  }
}

function fail(text) {
  clearTimeout(timer);
  document.body.className = "broken";
  $("words").textContent = text;
  calls = null;
}

// ---- start

function gunzip(base64) {
  const stream = new DecompressionStream("gzip"), writer = stream.writable.getWriter();
  writer.write(Uint8Array.from(atob(base64), (c) => c.charCodeAt(0)));
  writer.close();
  return new Response(stream.readable).arrayBuffer();
}

// The program lies in the page packed with LZMA, as digits of base 93 (build.js).
async function unpack() {
  const unpacker = (await startEngine(await gunzip($("unpacker").textContent), () => {})).calls;
  const digits = $("program").textContent, size = Number($("program").dataset.size), at = unpacker.malloc(digits.length);
  new TextEncoder().encodeInto(digits, new Uint8Array(unpacker.memory.buffer, at, digits.length));
  const program = unpacker.unpack(at, digits.length, size);
  if (!program) throw new Error("the file is corrupt. Ask for another copy.");
  return new Uint8Array(unpacker.memory.buffer, program, size);
}

async function addDemos() {
  const packed = $("demos").textContent;
  $("about-demos").hidden = !packed;
  for (const [name, text] of packed ? JSON.parse(new TextDecoder().decode(await gunzip(packed))) : []) callWith(name + "\0" + text, calls.web_add_demo);
}

// An iPhone zooms in on a focused field with a small font, unless the viewport limits the scale.  Pinching ignores that limit
// in Safari, but not on Android.
function preventFocusZoom() {
  if (/iPhone|iPod/.test(navigator.userAgent)) document.querySelector("meta[name=viewport]").content += ", maximum-scale=1";
}

async function main() {
  $("start-over").onclick = startOver; // first, since it is the way out of a failed start
  if (typeof DecompressionStream === "undefined" || typeof WebAssembly === "undefined")
    return fail("This browser is too old: the page needs Chrome 97, Firefox 113, Safari 16.4 or later.");
  engine = await startEngine(await unpack(), (text) => (dyingWords = text));
  calls = engine.calls;
  callWith(source, calls.web_page);
  await addDemos();
  const link = await readLink();
  readSharedFiles();
  calls.web_begin();
  calls.web_motion(!matchMedia("(prefers-reduced-motion: reduce)").matches);
  // A page without answers shares its history with the page in which its author typed them.
  for (const line of textsIn(stored(HISTORY))) if ($("demos").firstChild || !/^(#|say )/.test(line)) callWith(line, calls.web_add_history);
  showLegend();
  preventFocusZoom();
  fitScreen();
  listen();
  importReleasedWork();
  adoptEarlierId();
  act(() => resumeTab() || openLink(link, openStart));
  document.documentElement.dataset.ms = Math.round(performance.now());
}

main().catch((error) => fail("The page could not start: " + error.message));
