// The page: it shows the cells of the engine as text, and hands it keys, clicks and lines.  Users' text enters the page as textContent alone.
"use strict";

const $ = (id) => document.getElementById(id);
const source = "<!doctype html>\n" + document.documentElement.outerHTML; // before anything is changed: the next page is made of it
const lesson = $("lesson").textContent;
const dark = matchMedia("(prefers-color-scheme: dark)");
const place = "etcdscope " + location.pathname, SOLUTIONS = "etcdscope solutions";
const looks = document.head.appendChild(document.createElement("style"));
let engine, calls, columns, rows, cell, shown = [], theme = "", history = [], at = 0, timer = 0, saving = 0, lastWords = "";

// ---- what is kept in the browser: the work of this page, as a lesson

function kept(name) {
  try { return JSON.parse(localStorage.getItem(name)); } catch { return null; }
}
function keep(name, value) {
  try { localStorage.setItem(name, JSON.stringify(value)); } catch { warnOnce(); }
}
let warned = false;
function warnOnce() {
  if (warned || !history.length) return; // who has only stepped loses nothing
  warned = true;
  engine.put("This browser does not keep your work: `save work.scope` downloads it.");
  act(calls.web_notice);
}
function keepWork() {
  clearTimeout(saving);
  saving = 0;
  if (calls && !calls.web_is_busy()) keep(place, { lesson, work: engine.get(calls.web_lesson()) });
}

// ---- drawing

const pen = document.createElement("canvas").getContext("2d");
const widths = new Map();

// Has the character the width of its cell?  One that comes from another font has not, and gets a box.
function fits(character) {
  if (!widths.has(character)) widths.set(character, Math.abs(pen.measureText(character).width - cell.w) < 0.02 * cell.w);
  return widths.get(character);
}

function box(text, wide) {
  const i = document.createElement("i");
  i.textContent = text;
  if (wide) i.className = "wide";
  return i;
}

function spanOf(run) {
  const span = document.createElement("span"), names = ["s" + run.style + (run.attr & 8 ? "r" : "")];
  if (run.attr & 1) names.push("bold");
  if (run.attr & 2) names.push("dim");
  if (run.attr & 4) names.push("line");
  span.className = names.join(" ");
  if (run.wide) span.append(box(run.text, true));
  else for (const part of run.text.split(/([^\x20-\x7e]\p{M}*)/u))
    if (part) span.append(/^[\x20-\x7e]/.test(part) || fits(part) ? part : box(part, false));
  span.normalize(); // one piece of text is laid out faster than one a character
  return span;
}

const CELL_WIDTH_EM = 0.603, CELL_HEIGHT_EM = 1.2;

// The font size in pixels for the fullest layout that stays legible in w x h pixels.
function fontSize(w, h) {
  const fitting = (columns, rows) => Math.min(w / (columns * CELL_WIDTH_EM), Math.floor(h / rows) / CELL_HEIGHT_EM);
  if (fitting(120, 40) >= 14) return fitting(120, 40);
  if (fitting(80, 24) >= 11) return Math.min(15, fitting(80, 24));
  return Math.max(10, Math.min(14, fitting(53, 24)));
}

function fitScreen() {
  const stage = $("stage"), w = stage.clientWidth, h = stage.clientHeight, size = fontSize(w, h);
  stage.style.fontSize = size + "px";
  stage.style.setProperty("--row", Math.round(size * CELL_HEIGHT_EM) + "px");
  const probe = document.createElement("span");
  probe.textContent = "0".repeat(100);
  $("screen").replaceChildren(probe);
  const r = probe.getBoundingClientRect();
  cell = { w: r.width / 100, h: parseFloat(getComputedStyle(stage).lineHeight) };
  pen.font = getComputedStyle(stage).font;
  widths.clear();
  columns = Math.max(20, Math.floor(w / cell.w + 0.01));
  rows = Math.max(5, Math.floor(h / cell.h));
  shown = [];
  $("screen").replaceChildren(...Array.from({ length: rows }, () => document.createElement("div")));
}

function draw() {
  const cells = engine.cellsOf(columns, rows), size = columns * 12, lines = $("screen").children;
  for (let y = 0; y < rows; y++) {
    const now = cells.subarray(y * size, (y + 1) * size), before = shown[y];
    if (before && now.every((byte, i) => byte === before[i])) continue;
    shown[y] = now.slice();
    lines[y].replaceChildren(...runsOf(cells, y, columns).map(spanOf));
  }
}

// The input field lies over the text that the program draws there; what the program adds to it stays in sight behind it.
function placeLine() {
  const line = $("line"), column = calls.web_line_column();
  line.hidden = column < 0;
  if (column < 0) return;
  const text = engine.get(calls.web_line_text());
  if (line.value !== text) line.value = text;
  line.type = calls.web_line_is_secret() ? "password" : "text";
  line.style.left = column * cell.w + "px";
  line.style.top = calls.web_line_row() * cell.h + "px";
  line.style.height = cell.h + "px";
  line.style.width = Math.min(columns - column, [...text].length + 1) * cell.w + "px";
  if (document.activeElement !== line) line.focus({ preventScroll: true });
}

function download(name, data) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([data]));
  link.download = name.replace(/^.*\//, "");
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60000);
}

function offerFiles() {
  for (let name; (name = engine.get(calls.web_file_name())); calls.web_file_taken()) {
    const exercise = name.match(/^\/\.\/solutions\/(.*)/)?.[1]; // see files.c
    if (exercise) keep(SOLUTIONS, { ...kept(SOLUTIONS), [exercise]: engine.get(calls.web_file()) });
    else download(name, new Uint8Array(calls.memory.buffer, calls.web_file(), calls.web_file_size()).slice());
  }
}

// A command button's tooltip is the command that it runs.
function showButtons(busy) {
  $("stop").hidden = !busy;
  $("play").textContent = calls.web_is_playing() ? "Pause" : "Play";
  $("answer").hidden = !calls.web_has_answer();
  $("close").hidden = !calls.web_can_close();
  $("to-lesson").hidden = !calls.web_left_lesson();
  $("next-demo").hidden = !calls.web_has_next_demo();
  for (const button of document.querySelectorAll("[data-labels]")) button.textContent = button.dataset.labels.split("|")[calls.web_in_exercise()];
  for (const button of $("commands").children) {
    engine.put(button.name);
    button.title = engine.get(calls.web_button_command());
    button.disabled = !button.title;
  }
}

function showLegend() {
  for (const entry of engine.get(calls.web_legend()).trimEnd().split("\n")) {
    const [style, text, meaning] = entry.split("\t");
    $("legend").appendChild(document.createElement("dt")).append(Object.assign(document.createElement("span"), { className: "s" + style, textContent: text }));
    $("legend").appendChild(document.createElement("dd")).append(meaning);
  }
}

// After whatever was done.
function show() {
  const styles = engine.get(calls.web_styles()), busy = calls.web_is_busy();
  if (styles !== theme) looks.textContent = theme = styles;
  draw();
  placeLine();
  offerFiles();
  showButtons(busy);
  const words = engine.get(calls.web_words()).trim();
  if (words && words !== lastWords && !busy) $("words").textContent = words;
  lastWords = words;
  clearTimeout(timer);
  const due = calls.web_due();
  if (busy) timer = setTimeout(() => act(calls.web_go_on), 0);
  else if (due >= 0) timer = setTimeout(() => act(calls.web_play), due);
  if (!busy && !saving) saving = setTimeout(() => (calls.web_is_moving() ? (saving = 0) : keepWork()), 300);
}

function act(what) {
  try {
    what();
    show();
  } catch (error) {
    fail("The program has stopped: " + (lastWords || error.message) + "\nYour commands are kept. Reload the page to continue, or discard them.");
  }
}

function fail(text) {
  clearTimeout(timer);
  document.body.className = "broken";
  $("words").textContent = text;
  $("anew").hidden = false;
  calls = null;
}

// ---- keys

function press(name) {
  engine.put(name);
  act(calls.web_key);
}

function stop() {
  calls.web_stop();
  act(() => {});
}

function run() {
  const text = $("line").value;
  if (text && !calls.web_line_is_secret()) {
    history = [...history.filter((line) => line !== text), text].slice(-1000);
    keep("etcdscope history", history);
  }
  at = history.length;
  act(calls.web_line_enter);
}

function edited() {
  const line = $("line");
  engine.put(line.value);
  calls.web_line_edit(new TextEncoder().encode(line.value.slice(0, line.selectionStart)).length);
}

function recall(by) {
  if (at + by < 0 || at + by > history.length) return;
  at += by;
  $("line").value = history[at] ?? "";
  act(edited);
}

function complete() {
  return $("line").value !== "" && calls.web_line_complete();
}

function keyInLine(event) {
  if (event.key === "Enter") run();
  else if (event.key === "Tab" && !event.shiftKey) {
    if (!complete()) return; // then it is the browser's, and leads to the buttons
    act(() => {});
  } else if (event.key === "ArrowUp" || event.key === "ArrowDown") recall(event.key === "ArrowUp" ? -1 : 1);
  else {
    engine.put(event.key);
    if (!calls.web_means()) return; // text
    press(event.key);
  }
  event.preventDefault();
}

function onKey(event) {
  if (!calls || event.isComposing) return;
  const busy = calls.web_is_busy(), selected = !getSelection().isCollapsed;
  if (busy && (event.key === "Escape" || (event.ctrlKey && event.key === "c" && !selected))) {
    stop();
    event.preventDefault();
  }
  if (busy || event.ctrlKey || event.altKey || event.metaKey) return;
  if (event.target === $("line")) return keyInLine(event);
  if (scrollY > $("stage").clientHeight / 2) return; // the keys scroll the explanation
  if (event.key === "Tab" || (event.target.tagName === "BUTTON" && (event.key === "Enter" || event.key === " "))) return;
  engine.put(event.key);
  if (!calls.web_means()) return;
  press(event.key);
  event.preventDefault();
}

// Several lines are understood as a whole, or refused; then they are typed one after the other.
function onPaste(event) {
  const text = event.clipboardData.getData("text");
  if (!/[\r\n]/.test(text)) return;
  event.preventDefault();
  engine.put(text.replace(/\r\n?/g, "\n"));
  const lines = engine.get(calls.web_paste()).split("\n");
  const next = () => {
    if (calls.web_is_busy()) return setTimeout(next, 20);
    if (lines.length === 1 && !lines[0]) return act(() => {});
    const line = $("line");
    line.value = line.value + lines.shift();
    edited();
    if (!lines.length) return act(() => {});
    run();
    next();
  };
  next();
}

// ---- mouse and touch

function cellAt(event) {
  const r = $("screen").getBoundingClientRect();
  return [Math.floor((event.clientX - r.left) / cell.w), Math.floor((event.clientY - r.top) / cell.h)];
}

function onClick(event) {
  if (!calls || !getSelection().isCollapsed || calls.web_is_busy()) return;
  const [x, y] = cellAt(event);
  act(() => calls.web_click(x, y));
}

// ESC closes one of these at a time: the line, an overlay, details, the zoom, the focus.
function closeAll() {
  const LAYERS = 5;
  for (let i = 0; i < LAYERS && calls?.web_can_close(); i++) press("Escape");
}

// After a pointer's click the button gives up the focus, so that SPACE steps instead of pressing it again.
function onButton(event) {
  const button = event.currentTarget;
  if (!calls || calls.web_is_busy()) return;
  if (event.detail) button.blur();
  if (button.dataset.key === "Escape") return closeAll();
  if (button.dataset.key) return press(button.dataset.key);
  engine.put(button.title);
  act(calls.web_execute);
}

// The wheel scrolls an open pane or overlay, and otherwise the page.
function onWheel(event) {
  if (!calls || event.ctrlKey || calls.web_is_busy() || !event.deltaY || !calls.web_can_close()) return;
  event.preventDefault();
  const [x, y] = cellAt(event);
  act(() => calls.web_wheel(x, y, event.deltaY > 0 ? 1 : 0));
}

function listen() {
  addEventListener("keydown", onKey);
  addEventListener("resize", () => calls && (fitScreen(), act(() => {})));
  addEventListener("pagehide", () => calls && keepWork());
  $("screen").addEventListener("click", onClick);
  $("screen").addEventListener("wheel", onWheel, { passive: false });
  $("line").addEventListener("input", () => act(edited));
  $("line").addEventListener("paste", onPaste);
  dark.addEventListener("change", () => act(() => calls.web_dark(dark.matches)));
  for (const button of document.querySelectorAll("[data-key], #commands button")) button.addEventListener("click", onButton);
  $("to-legend").addEventListener("click", () => $("legend").parentNode.scrollIntoView());
  $("stop").addEventListener("click", stop);
  $("anew").addEventListener("click", () => {
    calls = null;
    try { localStorage.removeItem(place); } catch { /* nothing was kept */ }
    location.reload();
  });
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

// A page that was exported without answers has no demos.
async function addDemos() {
  const packed = $("demos").textContent;
  $("menu").hidden = !packed;
  if (!packed) return;
  for (const [name, text] of JSON.parse(new TextDecoder().decode(await gunzip(packed)))) {
    engine.put(name + "\0" + text);
    calls.web_add_demo();
  }
}

function begin() {
  const before = kept(place), back = before && before.lesson === lesson && before.work;
  const start = back || (lesson === "null" ? "" : lesson);
  engine.put(start);
  if (!calls.web_begin(dark.matches ? 1 : 0) && back) download("work.json", back); // what does not run again is not thrown away
  calls.web_motion(matchMedia("(prefers-reduced-motion: reduce)").matches ? 0 : 1);
  $("anew").hidden = !back;
}

async function main() {
  if (typeof DecompressionStream === "undefined" || typeof WebAssembly === "undefined")
    return fail("This browser is too old: the page needs Chrome 97, Firefox 113, Safari 16.4 or later.");
  engine = await startEngine(await unpack(), (text) => (lastWords = text));
  calls = engine.calls;
  history = kept("etcdscope history") ?? [];
  at = history.length;
  await addDemos();
  for (const [name, text] of Object.entries(kept(SOLUTIONS) ?? {})) {
    engine.put(name + "\0" + text);
    calls.web_add_solution();
  }
  showLegend();
  fitScreen();
  listen();
  act(begin);
  document.documentElement.dataset.ms = Math.round(performance.now());
  setTimeout(() => { engine.put(source); calls.web_page(); }, 500);
}

main().catch((error) => fail("The page could not start: " + error.message));
