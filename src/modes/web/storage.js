// The browser's storage, with values in JSON.  What it refuses stays in memory until the page is closed, and a banner says so.
const SOLUTIONS = "etcdscope solutions", SETTINGS = "etcdscope settings", HISTORY = "etcdscope history";
const refused = new Map(), lastRead = new Map();

// Stored values may be damaged, so each is read through a function that checks its shape.
function parseOrNull(text) {
  try { return JSON.parse(text); } catch { return null; }
}
const isText = (value) => typeof value === "string";
const isObject = (value) => typeof value === "object" && value !== null && !Array.isArray(value);
const textsIn = (value) => (Array.isArray(value) ? value.filter(isText) : []);
const fieldsIn = (value) => Object.fromEntries(Object.entries(isObject(value) ? value : {}).filter(([, text]) => isText(text)));

function browserText(key) {
  try { return localStorage.getItem(key); } catch { return null; }
}

const HISTORY_LINES_MAX = 1000;
const settingsIn = (value) => fieldsIn(parseOrNull(value));

// All tabs add to these values, so an addition is merged with what the browser has by then.  Any other value replaces the browser's.
const MERGES = {
  [SOLUTIONS]: (old, added) => ({ ...fieldsIn(old), ...added }),
  [SETTINGS]: (old, added) => JSON.stringify({ ...settingsIn(old), ...settingsIn(added) }),
  [HISTORY]: (old, added) => [...textsIn(old).filter((line) => !added.includes(line)), ...added].slice(-HISTORY_LINES_MAX),
};
const merged = (key, oldText, added) => JSON.stringify(MERGES[key]?.(parseOrNull(oldText), added) ?? added);

const storedText = (key) => (refused.has(key) ? merged(key, browserText(key), JSON.parse(refused.get(key))) : browserText(key));

// null: there is no such value.
const stored = (key) => parseOrNull(storedText(key));

function store(key, value) {
  refused.set(key, merged(key, refused.get(key), value));
  try {
    localStorage.setItem(key, storedText(key));
    refused.delete(key);
  } catch { /* it stays in memory */ }
  showRefusal();
}

function unstore(key) {
  refused.delete(key);
  try { localStorage.removeItem(key); } catch { /* it was only in memory */ }
  for (const [other, text] of [...refused]) store(other, JSON.parse(text)); // there may be room now
  showRefusal();
}

function storedKeys(prefix) {
  let keys = [...refused.keys()];
  try { keys = keys.concat(Object.keys(localStorage)); } catch { /* the storage is blocked */ }
  return [...new Set(keys)].filter((key) => key.startsWith(prefix));
}

// Since the last call for this key.
function hasChanged(key) {
  const before = lastRead.get(key);
  return lastRead.set(key, storedText(key)).get(key) !== before;
}

function showRefusal() {
  document.getElementById("refused").hidden = !refused.size;
}
