// node typed-lessons.js PROGRAM.wasm: see typed-lessons.sh.  The program runs without a browser.
"use strict";
const fs = require("fs"), assert = require("assert");
const { startEngine, runsOf } = require("../../../src/modes/web/engine.js");
const wasm = fs.readFileSync(process.argv[2]);

const without = (lines, dropped, unmarked) => lines.filter((line) => !line.startsWith(dropped)).map((line) => line.replace(unmarked, ""));
const lessons = fs.readFileSync("tests/e2e/cli/typed-lessons.txt", "utf8").split("\n=== ").slice(1).map((text) => {
  const [name, ...lines] = text.trim().split("\n");
  return { name, typed: without(lines, "saved: ", /^typed: /), saved: without(lines, "typed: ", /^saved: /) };
});
const written = (script) => script.split("\n").filter((line) => !/^($|\||set etcd |# recorded by )/.test(line));
const scriptOf = (work) => atob(JSON.parse(work).branches[0].script);

async function newPage({ work, files = {}, columns = 120, rows = 40 } = {}) {
  const engine = await startEngine(wasm, (text) => process.stderr.write(text)), { calls, put, get } = engine;
  const call = (name, text) => (put(text), calls[name](0));
  call("web_page", '<title></title><script id="lesson">null</script>');
  for (const [name, text] of Object.entries(files)) call("web_add_file", name + "\0" + text);
  calls.web_begin();
  if (work) assert.ok(call("web_open_lesson", work), get(calls.web_error()));

  function screen() {
    const cells = engine.cellsOf(columns, rows);
    return Array.from({ length: rows }, (_, y) => runsOf(cells, y, columns).map((run) => run.text).join("").trimEnd()).join("\n");
  }

  function act(name, text) {
    screen();
    call(name, text);
    while (calls.web_is_busy()) calls.web_go_on();
  }
  const type = (...lines) => lines.forEach((line) => act("web_paste", line + "\n"));

  // Returns the file that the command downloads.
  function download(command) {
    let file = null;
    type(command);
    for (let kind; (kind = get(calls.web_outbox_kind())); calls.web_outbox_next()) if (kind === "download") file = get(calls.web_outbox_text());
    assert.ok(file, screen());
    return file;
  }
  const exported = (words) => download("export " + words).match(/id="lesson">([^<]*)/)[1];
  return { type, screen, download, exported, press: (button) => act("web_press", button), button: (name) => get(call("web_button", name)),
    stored: () => get(calls.web_lesson(1)), link: () => get(calls.web_lesson(0)), loss: () => get(calls.web_link_loss()) };
}

// Each question is on the screen before its step, and the step's last command after it.
async function stepThrough(work, saved, hasAnswers) {
  const student = await newPage({ work }), steps = saved.join("\n").split(/^#\? ?/m).slice(1).map((step) => step.trimEnd().split("\n"));
  assert.strictEqual(/SECRET/.test(scriptOf(work)), hasAnswers && saved.some((line) => /SECRET/.test(line)));
  assert.match(student.screen(), new RegExp(`step 0 of ${steps.length}`));
  for (const [question, ...lines] of steps) {
    assert.ok(student.screen().includes(question), `${question}\n${student.screen()}`);
    student.press("next");
    const command = lines.findLast((line) => !line.startsWith("#")), shown = command.startsWith("whatif") ? "WHAT IF" : command;
    assert.ok(student.screen().includes(shown), `${shown}\n${student.screen()}`);
    if (shown === "WHAT IF") student.press("close");
  }
}

async function typedLessonEqualsItsFile({ name, typed, saved }) {
  const teacher = await newPage();
  teacher.type(...typed);
  const file = teacher.download(`save ${name}.scope`), reader = await newPage({ files: { [name + ".scope"]: file } });
  assert.deepStrictEqual(written(file), saved);
  reader.type(`demo ./${name}.scope`);
  const reloaded = await newPage({ work: teacher.stored() });
  for (const flag of ["", " --no-answers"]) {
    const page = teacher.exported(`${name}.html --force${flag}`);
    assert.strictEqual(page, reader.exported(`${name}.html --force${flag}`));
    assert.strictEqual(page, reloaded.exported(`${name}.html --force${flag}`));
    await stepThrough(page, saved, !flag);
  }
  assert.deepStrictEqual(written(scriptOf(teacher.link())), saved.map((line) => line.replace(/^#\?$/, "#? ")));
  const title = saved[0].match(/^# (.*)/)?.[1], stored = JSON.parse(teacher.stored());
  assert.deepStrictEqual([stored.title, stored.name, JSON.parse(teacher.link()).title], ["free play", title, title ?? "lesson.scope"]);
}

async function questionsExtendAnOpenedLesson() {
  const teacher = await newPage({ files: { "first.scope": "# Title\n#? One?\nput a 1\n" } });
  const saved = ["# Title", "#? One?", "put a 1", "#? Two?", "#= SECRET", "put b 1", "#? Three?", "leader"];
  teacher.type("demo ./first.scope", "goto end", "#? Two?", "show store", "#= SECRET", "put b 1", "#? Three?", "leader");
  for (const page of [teacher, await newPage({ work: teacher.stored() })]) {
    assert.deepStrictEqual(written(page.download("save more.scope")), saved);
    await stepThrough(page.exported("more.html --no-answers"), saved, false);
    await stepThrough(page.link(), saved, true);
  }
}

async function aLostQuestionIsNamedAfterAReload() {
  const before = await newPage();
  before.type("#? One?", "put a 1", "#? Two?", "put b 1", "#? Three?", "put c 1", "back 2", "put b 2");
  const teacher = await newPage({ work: before.stored() });
  assert.strictEqual(teacher.loss(), "It lacks `#? Three?`, to which `branch main` returns");
  teacher.type("export a.html");
  assert.match(teacher.screen(), /this branch lacks `#\? Three\?`/);
  teacher.type("#? Three, reworded?", "put c 1");
  assert.strictEqual(teacher.loss(), "");
}

async function questionsAfterAnExerciseAreNotDroppedSilently() {
  const teacher = await newPage({ files: { "swap.scope": fs.readFileSync("demos/exercises/03-swap.scope", "utf8") } });
  teacher.type("demo ./swap.scope", "new", "#? One?", "put a 1", "export a.html --no-answers");
  assert.match(teacher.screen(), /this branch begins with an exercise/);
  assert.match(teacher.loss(), /^It lacks your questions/);
  const edited = teacher.download("save a.scope").replace(/^[^]*?^new/m, "new");
  const author = await newPage({ files: { "a.scope": edited } });
  author.type("demo ./a.scope");
  await stepThrough(author.exported("a.html --no-answers"), ["#? One?", "put a 1"], false);
}

// Release 40329507 stored this work, and saved that script.
async function storedWorkOfARelease() {
  const stored = "tests/golden/released/40329507/page-looks";
  const teacher = await newPage({ work: fs.readFileSync(stored + ".json", "utf8") });
  assert.deepStrictEqual(written(teacher.download("save s.scope")), written(fs.readFileSync(stored + ".scope", "utf8")));
}

async function buttonsScrollOnlyALongText() {
  const files = { "l.scope": "#? One?\nput a 1\n#? Two?\nput b 1\n#? Three?\nput c 1\n" };
  for (const [button, step] of [["next", 2], ["back", 0], ["event", 2]])
    for (const [look, fits] of [["why S2", true], ["help all", false]]) {
      const phone = await newPage({ files, columns: 48, rows: 30 });
      phone.type("demo ./l.scope", "goto 1", look);
      assert.match(phone.screen(), /ESC closes/);
      phone.press(button);
      assert.strictEqual(/ESC closes/.test(phone.screen()), !fits, phone.screen());
      if (fits) assert.match(phone.screen(), new RegExp(`step ${step}|${step}/3`));
    }
}

async function aSolvedPredictionHasNoSubmit() {
  const exercise = "# Mine\n#! exercise mine predict\n#? Which revision?\n#= 2. It is the first put.\nput a 1\n#! goal A put\n#!   probe show counters -> * revision $ANSWER events *\n";
  const student = await newPage({ files: { "mine.scope": exercise } });
  student.type("demo ./mine.scope");
  assert.match(student.button("submit"), /^Submit/, student.screen());
  student.type("2");
  assert.match(student.screen(), /To hand in all: press Hand in/);
  assert.strictEqual(student.button("submit"), "");
}

(async () => {
  const checks = [questionsExtendAnOpenedLesson, aLostQuestionIsNamedAfterAReload, questionsAfterAnExerciseAreNotDroppedSilently,
    storedWorkOfARelease, buttonsScrollOnlyALongText, aSolvedPredictionHasNoSubmit];
  for (const [name, check] of [...lessons.map((lesson) => [lesson.name, () => typedLessonEqualsItsFile(lesson)]), ...checks.map((each) => [each.name, each])])
    await check().catch((error) => {
      console.log(`${name}: ${error.stack}`);
      process.exitCode = 1;
    });
})();
