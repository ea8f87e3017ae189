// Addresses that open a lesson: #demo=8&step=5, and #session=DATA with a lesson in gzip and base64url.
// With #course, the page's own lesson continues in the order of the course (site.sh).
// A lesson only drives the simulation, so it writes no file, and it gets a record of its own (work.js).
const LINK_CHARACTERS_MAX = 32000, LINK_BYTES_MAX = 1 << 20, LINK_SECONDS_MAX = 10;

// Stops reading past the limit.
async function expand(data) {
  const bytes = Uint8Array.from(atob(data.replaceAll("-", "+").replaceAll("_", "/")), (c) => c.charCodeAt(0));
  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip")).getReader(), parts = [];
  for (let size = 0, part; !(part = await reader.read()).done; parts.push(part.value))
    if ((size += part.value.length) > LINK_BYTES_MAX) return null;
  return new Blob(parts).text();
}

async function readSession(data) {
  const tooLarge = { error: `it is too large: expected at most ${LINK_CHARACTERS_MAX} characters, which hold at most 1 MiB` };
  if (data.length > LINK_CHARACTERS_MAX) return tooLarge;
  try {
    const text = await expand(data);
    return text === null ? tooLarge : { work: { ...JSON.parse(text) }, id: "link " + hash(data) };
  } catch {
    return { error: "it is damaged or cut short. Ask for it again." };
  }
}

// Returns {demo, step}, {work, id}, {course} or {error}; null if the address names nothing.
async function readLink() {
  if (location.hash.length < 2) return null;
  if (location.hash === "#course") return { course: true };
  const fields = new URLSearchParams(location.hash.slice(1)), demo = fields.get("demo"), step = fields.get("step");
  if (fields.has("session")) return readSession(fields.get("session"));
  if (!demo || demo.length > 100 || !/^\d{1,6}$/.test(step ?? "0")) return { error: "expected an address that ends like #demo=8&step=5" };
  return { demo, step };
}

// Returns the error, or "".
function openDemo({ demo, step }) {
  if (!callWith(demo, calls.web_open_demo)) return engine.get(calls.web_error());
  emptyOutbox();
  leftId = null;
  enterLesson();
  if (step !== null && !calls.web_go_to_step(Number(step))) notice("The link's step cannot be opened: " + engine.get(calls.web_error()));
  return "";
}

// Returns the error, or "".
function openSession(link) {
  const error = openRecord({ ...link, linked: true }, LINK_SECONDS_MAX);
  if (!error) mentionEarlierAttempt(link.id);
  return error;
}

function openLink(link, otherwise = () => {}) {
  if (!link) return otherwise();
  if (link.course) {
    otherwise();
    return calls.web_follow_course(true);
  }
  const error = link.error ?? (link.work ? openSession(link) : openDemo(link));
  if (!error) return;
  otherwise();
  notice("The link cannot be opened: " + error);
}

async function followAddress() {
  const link = await readLink();
  if (link) stopIfBusy();
  act(() => openLink(link));
}

async function copyLink() {
  if (calls.web_is_busy()) return;
  const text = JSON.stringify(linkedWork()), hasAttempt = calls.web_has_attempt(), loss = engine.get(calls.web_link_loss());
  const packed = await new Response(new Blob([text]).stream().pipeThrough(new CompressionStream("gzip"))).arrayBuffer();
  const data = btoa(Array.from(new Uint8Array(packed), (byte) => String.fromCharCode(byte)).join("")).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  if (data.length > LINK_CHARACTERS_MAX || text.length > LINK_BYTES_MAX) return act(() => notice("The session is too large for a link: `save FILE` downloads it."));
  const address = location.href.split("#")[0] + "#session=" + data;
  const warnings = (loss && ` ${loss}.`) + (hasAttempt ? " It contains your attempt." : "") + (calls.web_has_password() ? " It contains a password." : "") +
    (location.protocol === "file:" ? " Others append its part from # to the address of their own copy." : "");
  try {
    await navigator.clipboard.writeText(address);
    act(() => notice("The link is copied." + warnings));
  } catch {
    showDialog("Copy this link", element("textarea", { value: address, readOnly: true, ariaLabel: "Link" }), warnings);
    $("dialog").querySelector("textarea").select();
  }
}
