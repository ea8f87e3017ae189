// Keeps the work of each lesson in the browser.
//
// A record is {id, work, time, key, linked, course}: `id` names the lesson, and `work` is the session (session/interactive/lesson.h).
// Once something has been typed, a record has a key of its own in the storage.  Only a tab that has read its newest commands overwrites it.
// Any other tab, and whatever starts the lesson again, makes a new record.
const WORK = "etcdscope work ", IMPORTED = "etcdscope imported";
const LAST = "etcdscope last " + location.pathname; // the record that this page reopens
const TAB = "etcdscope tab " + location.pathname; // in sessionStorage: the record that a reload restores, and the shell variables
const LAST_CHARACTERS_MAX = 100000; // a larger lesson without work is not reopened, to leave room for work
const ownLesson = $("lesson").textContent === "null" ? null : $("lesson").textContent;
let ownId = ownLesson && "page " + hash(ownLesson.replace(/^\{"format": \d+, ("typed": \d+, )?/, "{")); // but see adoptEarlierId

let current = { id: "free" }; // null while another lesson is being opened
let knownCommands = null; // as `current` had them when it was opened or last stored
let leftId = null;

// Two rounds of FNV-1a.
function hash(text) {
  const round = (seed) => [...text].reduce((h, c) => Math.imul(h ^ c.codePointAt(0), 16777619), seed) >>> 0;
  return round(2166136261).toString(36) + round(text.length).toString(36);
}

const commandsOf = (work) => JSON.stringify(work.branches);
// The engine names an exercise that `new` has closed "free play", so the title stays the one that the lesson was opened with.
const readWork = (text) => ({ ...JSON.parse(text), ...(current?.work && { title: current.work.title }) });

const openWork = () => readWork(engine.get(calls.web_lesson(true)));

// What a link contains.  A typed lesson has a title of its own.
function linkedWork() {
  const text = engine.get(calls.web_lesson(false)), work = JSON.parse(text);
  return work.title === "free play" ? readWork(text) : work;
}

const isRecord = (value) => isText(value?.id) && isObject(value.work) && isText(value.key ?? "");

// null: it is missing or damaged.
function storedRecord(key) {
  const record = stored(key);
  return isRecord(record) ? record : null;
}

// The newest first.
function records() {
  return storedKeys(WORK).map(storedRecord).filter(Boolean).sort((a, b) => b.time - a.time);
}

// ---- storing

function storeRecord(work, hasTyped) {
  const before = current.key && storedRecord(current.key), isChanged = commandsOf(work) !== knownCommands;
  const isOurs = before && commandsOf(before.work) === knownCommands;
  const isMoved = JSON.stringify(work) !== JSON.stringify(current.work);
  current = { ...current, work, time: isMoved || isChanged ? Date.now() : current.time };
  if (!isOurs && isChanged && (hasTyped || current.key)) current.key = WORK + crypto.getRandomValues(new Uint32Array(2)).join("-");
  if (current.key && (isChanged || (isOurs && isMoved))) store(current.key, current);
  knownCommands = commandsOf(work);
}

// Makes the next visit open this record.  A page that has its own lesson reopens only that.
function storeLast(place) {
  const last = JSON.stringify(place.key ? { key: place.key } : place);
  try {
    if (!ownId || place.id === ownId) localStorage.setItem(LAST, last.length > LAST_CHARACTERS_MAX ? "{}" : last);
  } catch { /* only the position is lost */ }
}

function keepWork() {
  current.course = calls.web_follows_course();
  storeRecord(openWork(), calls.web_has_typed());
  // The start page returns unless there is work.  A run of whatif has no typed command, but is a branch other than the first.
  const place = current.id === "free" && !current.key && !current.work.here ? {} : current;
  storeLast(place);
  try {
    sessionStorage.setItem(TAB, JSON.stringify({ ...place, hash: location.hash, page: ownId, variables: engine.get(calls.web_variables()) }));
  } catch { /* only the position is lost */ }
}

// A command may open several lessons, of which only the last is ever shown.  outbox.h lists the states.
function leaveLesson(text, state) {
  if (!current) return;
  // The next lesson may have brought another version of this exercise, which the engine knows by the same name.
  const work = readWork(text);
  storeRecord({ ...work, exercise: current.work?.exercise ?? work.exercise }, state !== "untouched");
  if (current.key) storeLast(current);
  leftId = state === "closed" ? null : current.id;
  current = null;
}

// ---- a lesson that has been exported again

const scriptOf = (work) => atob(work.branches[0].script);
const COMMENTARY = /^(#(?!\?)|say )/m;
// The lines of a lesson's script.  Those that are neither a command nor a question are empty.
const outlineOf = (work) => scriptOf(work).split("\n").map((line) => COMMENTARY.test(line) ? "" : line.trim());
// `save` names the etcd version, and so does the engine in the work of an earlier release.
const withoutVersion = (line) => line.replace(/^set etcd \S+$| --etcd=\S+/, "");
const stepsOf = (work) => outlineOf(work).map(withoutVersion).filter(Boolean).join("\n");
const hasSameOutline = (a, b) => outlineOf(a).join("\n") === outlineOf(b).join("\n");
// Whether a step with a question has an answer or narration, which --no-answers removes.
const hasAnswers = (work) => scriptOf(work).split(/^#\? ?/m).slice(1).some((step) => /^\S/.test(step) && COMMENTARY.test(step));

// Whether this page has only a script, and the record was begun in a page with the same title, commands and questions.
// Free play is no such script: what is typed extends it.  Work that would keep its text must not show or hide the answers.
function hasOwnSteps({ id, work }) {
  const own = JSON.parse(ownLesson);
  if (!id.startsWith("page ") || own.title === "free play") return false;
  if (own.exercise || own.branches.length > 1 || own.branches[0].annotations) return false;
  try {
    if (work.title !== own.title || stepsOf(work) !== stepsOf(own)) return false;
    return hasSameOutline(work, own) || hasAnswers(work) === hasAnswers(own);
  } catch { return false; } // the record is damaged
}

// The hash covers the narration and the opening position, which a new export may change.
function adoptEarlierId() {
  if (!ownLesson) return;
  const all = records();
  if (!all.some((record) => record.id === ownId)) ownId = all.find(hasOwnSteps)?.id ?? ownId;
}

// Work on the page's lesson gets today's narration and answers, unless added or removed lines would move its positions.
function withTodaysText({ id, work }) {
  if (id !== ownId || !hasOwnSteps({ id, work })) return work;
  const own = JSON.parse(ownLesson), [main, ...others] = work.branches;
  if (!hasSameOutline(work, own)) return work;
  return { ...work, branches: [{ ...main, script: own.branches[0].script }, ...others] };
}

// ---- opening

// The command with which the engine begins an attempt, such as "exercise swap"; undefined in other work.
const exerciseOf = (work) => work.exercise && scriptOf(work).match(/^exercise \S+/m)?.[0];

const ownExercise = () => ownLesson && JSON.parse(ownLesson).exercise;
const namesOwnExercise = (work) => Boolean(ownExercise()) && exerciseOf(work) === exerciseOf(JSON.parse(ownLesson));

// Whether the open exercise is another version of the page's own, or came with another exported page.  Its rules may be outdated.
function hasForeignExercise() {
  const open = openWork(), script = open.exercise?.script;
  if (!script || script === ownExercise()?.script || current.id.startsWith("exercise ")) return false;
  return namesOwnExercise(open) || records().some(({ id, work }) => id.startsWith("page ") && work.exercise?.script === script);
}

const protectSolutions = () => calls.web_protect_solutions(current.linked || hasForeignExercise());

function adopt(record) {
  current = { ...record };
  if (!current.key) current.work = openWork();
  knownCommands = commandsOf(current.work);
  protectSolutions();
}

// Whether the record was begun in this page, or in a page with another version of its exercise.
function isOwnAttempt({ id, work }) {
  try { return id.startsWith("page ") && namesOwnExercise(work); } catch { return false; } // the engine reports the damage
}

const precedesCorrection = (record) => isOwnAttempt(record) && record.work.exercise.script !== ownExercise().script;

// The page's own exercise and the built-in ones are opened with today's rules, which are those that --grade checks.
function withTodaysExercise({ id, work }) {
  if (isOwnAttempt({ id, work })) return { ...work, exercise: { ...ownExercise(), format: JSON.parse(ownLesson).format } };
  return id.startsWith("exercise ") && $("demos").firstChild ? { ...work, exercise: undefined } : work;
}

// Returns the error, or "".  What does not open whole is not overwritten.
function openRecord(record, limitSeconds = 0) {
  const ok = callWith(JSON.stringify(withTodaysExercise({ ...record, work: withTodaysText(record) })), calls.web_open_lesson, limitSeconds);
  const error = ok ? "" : engine.get(calls.web_error());
  emptyOutbox();
  if (ok) {
    adopt(record);
    calls.web_follow_course(record.course);
  } else if (!current) adopt({ id: "partial", linked: record.linked });
  return error;
}

const whereToSolve = () => namesOwnExercise(openWork()) ? "Choose this page's lesson under My work." : "Solve the exercise in its own page.";
const howToLeave = (work) => `If a command is no longer allowed, type \`${exerciseOf(work)}\` to leave this attempt.`;

function restore(record) {
  const error = openRecord(record);
  if (error) notice("Your work cannot be opened, and stays under My work: " + error);
  else if (hasForeignExercise()) notice("This attempt has the rules of another or an older page. " + whereToSolve());
  else if (precedesCorrection(record)) notice("The exercise has been corrected since this attempt. " + howToLeave(record.work));
  // An attempt that was begun in this very page replaces nothing: a solution that fails here may be for a newer version.
  if (!error && record.key) calls.web_keep_solution(isOwnAttempt(record) && record.id !== ownId);
  return !error;
}

// Restores the user's work on a lesson that is asked for by name.  An exercise is shown even if `new` has closed it.
function reopen(record) {
  if (!restore(record)) return false;
  if (record.key) calls.web_return_to_exercise();
  return true;
}

function isOwnExercise(text) {
  const script = ownExercise()?.script;
  return isText(script) && new TextDecoder().decode(Uint8Array.from(atob(script), (c) => c.charCodeAt(0))) === text;
}

function idOfOpenLesson() {
  const identity = engine.get(calls.web_lesson_identity());
  if (isOwnExercise(identity)) return ownId;
  return /^exercise \S+$/.test(identity) ? identity : "script " + hash(identity);
}

function mentionEarlierAttempt(id) {
  if (records().some((record) => record.id === id)) notice("This is a new attempt. Your earlier one is under My work.");
}

// After a command has opened a lesson.  Opening the same one twice starts it again.
function enterLesson() {
  const id = idOfOpenLesson(), course = calls.web_follows_course(), isUntouched = calls.web_lesson_is_untouched();
  const earlier = id !== leftId && isUntouched && records().find((record) => record.id === id && !record.linked);
  adopt({ id });
  if (isUntouched && !earlier) mentionEarlierAttempt(id);
  if (!earlier || !reopen({ ...earlier, course })) return;
  if (earlier.work.exercise) return notice("Your earlier work is back. Open the exercise again to start over.");
  if (earlier.work.branches.length === 1) return notice("Your earlier work is back. Open the lesson again to start over.");
  calls.web_go_to_step(0);
  notice("Your earlier commands are branches of this lesson: `branches` lists them.");
}

const openOwnLesson = () => reopen(records().find((record) => record.id === ownId) ?? { id: ownId, work: JSON.parse(ownLesson) });

// The ownId of the page that stored the tab.  Releases up to 1.0.2 name it only as the id of an open lesson.
function pageOf(tab) {
  if (tab.page !== undefined) return tab.page;
  return isText(tab.id) && tab.id.startsWith("page ") ? tab.id : ownId;
}

// Only a reload returns to where the tab was: an address that is opened again shows what it names.
// So does a reload after the page has been exported again with another lesson.
function resumeTab() {
  let tab = null;
  try { tab = JSON.parse(sessionStorage.getItem(TAB)); } catch { /* the storage is blocked */ }
  if (!tab || tab.hash !== location.hash || performance.getEntriesByType("navigation")[0]?.type === "navigate") return false;
  if (pageOf(tab) !== ownId) return false;
  const { variables, ...record } = tab; // a record also goes to localStorage
  if (isRecord(record)) restore(record);
  else if (ownLesson) restore({ id: ownId, work: JSON.parse(ownLesson) });
  if (isText(variables)) callWith(variables, calls.web_restore_variables);
  return true;
}

function openStart() {
  const last = stored(LAST), record = isText(last?.key) ? stored(last.key) : last;
  if (isRecord(record) && !ownId) restore(record);
  else if (isRecord(record) && record.id === ownId) reopen(record);
  else if (ownLesson) openOwnLesson();
}

function startOver() {
  if (calls) keepWork();
  calls = null;
  try { sessionStorage.setItem(TAB, JSON.stringify({ hash: "" })); } catch { /* then nothing is restored anyway */ }
  history.replaceState(null, "", location.href.split("#")[0]);
  location.reload();
}

const FILE_BYTES_MAX = 4 << 20;

// Returns a file as text if it is valid UTF-16 with a byte order mark, or else as it is.  The program reads or rejects those bytes.
async function withoutUtf16(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const encoding = { "255,254": "utf-16le", "254,255": "utf-16be" }[bytes.subarray(0, 2)];
  try { return encoding ? new TextDecoder(encoding, { fatal: true }).decode(bytes) : bytes; } catch { return bytes; }
}

// The file can then also be named in commands, as in `source FILE`.
async function openFile(file) {
  if (file.size > FILE_BYTES_MAX) return act(() => notice(`${file.name} is too large: expected a script of at most 4 MiB`));
  const data = await withoutUtf16(file).then((content) => new Blob([file.name, "\0", content]).arrayBuffer()).catch(() => null);
  if (!data) return act(() => notice(`cannot read ${file.name}: expected a script or an exercise`));
  stopIfBusy();
  act(() => {
    callWith(new Uint8Array(data), calls.web_add_file);
    calls.web_protect_solutions(hasForeignExercise()); // its rules would judge the file's solutions
    if (!callWith(file.name, calls.web_open_file)) notice(engine.get(calls.web_error()));
    protectSolutions();
  });
}

// ---- releases up to 0.4 kept one {lesson, work} for each page, under its path

function idOfReleased(lessonText, work) {
  const lesson = JSON.parse(lessonText);
  if (lesson && scriptOf(work).startsWith(scriptOf(lesson))) return "page " + hash(lessonText);
  return exerciseOf(work) ?? "released";
}

// The old values stay, for pages of those releases.
function importReleasedWork() {
  for (const oldKey of storedKeys("etcdscope /")) {
    const digest = hash(storedText(oldKey)), imported = textsIn(stored(IMPORTED)), key = WORK + digest;
    if (imported.includes(digest)) continue;
    try {
      const old = stored(oldKey), work = JSON.parse(old.work);
      store(key, { key, work, time: Date.now(), id: idOfReleased(old.lesson, work) });
    } catch { continue; } // not a value of ours
    if (refused.has(key)) continue;
    store("etcdscope last " + oldKey.slice("etcdscope ".length), { key });
    store(IMPORTED, [...imported, digest]);
  }
}

// ---- the dialog

function showDialog(title, ...content) {
  $("dialog-title").textContent = title;
  $("dialog-content").replaceChildren(...content);
  if (!$("dialog").open) $("dialog").showModal();
}

const element = (tag, properties, ...children) => {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children);
  return made;
};

function entry(text, open, ...more) {
  const onclick = () => ($("dialog").close(), act(open));
  return element("p", {}, element("button", { onclick }, text), ...more);
}

function entryOf(record) {
  const text = `${record.work.name || record.work.title || "Free play"}, ${new Date(record.time).toLocaleString()}`;
  const onclick = () => confirm(`Delete "${text}"?`) && (unstore(record.key), showWork());
  return entry(text, () => restore(record), element("button", { onclick, disabled: record.key === current.key }, "Delete"));
}

function showWork() {
  if (calls.web_is_busy()) return;
  keepWork();
  const own = ownLesson ? [entry("This page's lesson: " + JSON.parse(ownLesson).title, openOwnLesson)] : [];
  showDialog("My work", ...own, entry(ownLesson ? "Start this page's lesson again" : "Start a new cluster", startOver), ...records().map(entryOf));
}
