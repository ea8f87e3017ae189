// Shows the engine's cells as text, with the input field, the buttons and the live region.  Users' text enters the page as textContent alone.
const $ = (id) => document.getElementById(id);
const source = "<!doctype html>\n" + document.documentElement.outerHTML; // before anything is changed: the next page is made of it
const dark = matchMedia("(prefers-color-scheme: dark)");
const looks = document.head.appendChild(document.createElement("style"));
const zoom = { factor: 1 };
let engine, calls, columns, rows, cell, shown = [], lastWords = "", heardRows = new Set();

// Calls a function of web.h that reads a text.
function callWith(text, call, ...numbers) {
  engine.put(text);
  return call(...numbers);
}

const notice = (text) => callWith(text, calls.web_notice);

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

const fitting = (w, h, columns, rows) => Math.min(w / (columns * CELL_WIDTH_EM), Math.floor(h / rows) / CELL_HEIGHT_EM);

// The font size in pixels for the fullest layout that stays legible in w x h pixels.
function fontSize(w, h) {
  if (fitting(w, h, 120, 40) >= 14) return fitting(w, h, 120, 40);
  if (fitting(w, h, 80, 24) >= 11) return Math.min(15, fitting(w, h, 80, 24));
  return Math.max(10, Math.min(14, fitting(w, h, 53, 24)));
}

// The browser's zoom changes the pixel ratio of a window whose real width stays.  Fitting the text again would undo it.
function followZoom() {
  const ratio = devicePixelRatio, pixels = innerWidth * ratio;
  if (Math.abs(pixels - zoom.pixels) < 4) zoom.factor *= ratio / zoom.ratio;
  Object.assign(zoom, { ratio, pixels });
  return zoom.factor;
}

function fitScreen() {
  const stage = $("stage"), w = stage.clientWidth, h = stage.clientHeight, factor = followZoom();
  const size = Math.max(fontSize(w, h), Math.min(fontSize(w * factor, h * factor), fitting(w, h, 80, 24)));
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
  const styles = engine.get(calls.web_styles(dark.matches));
  if (styles !== looks.textContent) looks.textContent = styles;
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
  document.body.classList.toggle("typing", column >= 0);
  if (column < 0) return;
  const text = engine.get(calls.web_line_text());
  line.style.left = column * cell.w + "px";
  line.style.top = calls.web_line_row() * cell.h + "px";
  line.style.height = cell.h + "px";
  line.style.width = Math.min(columns - column, [...text].length + 1) * cell.w + "px";
  if (document.activeElement !== line && !$("dialog").open) line.focus({ preventScroll: true });
  if (line.value === text) return;
  line.value = text;
  line.selectionStart = line.selectionEnd = new TextDecoder().decode(new TextEncoder().encode(text).subarray(0, calls.web_line_cursor())).length;
}

// A button's tooltip is its command (buttons.c).  A page that was exported without answers has no demos.
function showButtons() {
  $("stop").hidden = !calls.web_is_busy();
  for (const button of document.querySelectorAll("nav [name]")) {
    const [label, command] = engine.get(callWith(button.name, calls.web_button)).split("\t");
    button.hidden = !label || (button.name === "menu" && !$("demos").firstChild);
    button.disabled = !command;
    button.title = command ?? "";
    if (button.textContent !== label) button.textContent = label;
  }
}

function showLegend() {
  for (const entry of engine.get(calls.web_legend()).trimEnd().split("\n")) {
    const [style, text, meaning] = entry.split("\t");
    $("legend").appendChild(document.createElement("dt")).append(Object.assign(document.createElement("span"), { className: "s" + style, textContent: text }));
    $("legend").appendChild(document.createElement("dd")).append(meaning);
  }
}

// The live region gets the program's sentences.  What fills the screen has none, so it gets the new rows of that.
function announce() {
  if (calls.web_is_busy()) return;
  const words = engine.get(calls.web_words()).trim(), news = words === lastWords ? "" : words;
  lastWords = words;
  let newRows = [];
  if (!calls.web_is_moving()) {
    const rowsNow = new Set([...$("screen").children].map((row) => row.textContent.replace(/[\s\u2500-\u259f]+/g, " ").trim()));
    if (calls.web_is_covered()) newRows = [...rowsNow].filter((row) => row && !heardRows.has(row));
    heardRows = rowsNow;
  }
  if (news || newRows.length) $("words").textContent = [news, ...newRows].join("\n");
}
