// The browser's storage, with values in JSON.  What it refuses stays in memory until the page is closed, and a banner says so.
const SOLUTIONS = "etcdscope solutions", SETTINGS = "etcdscope settings", HISTORY = "etcdscope history";
const refused = new Map(), lastRead = new Map();

function storedText(key) {
  try { return refused.get(key) ?? localStorage.getItem(key); } catch { return null; }
}

// null: there is no such value.
function stored(key) {
  try { return JSON.parse(storedText(key)); } catch { return null; }
}

function store(key, value) {
  const text = JSON.stringify(value);
  try {
    localStorage.setItem(key, text);
    refused.delete(key);
  } catch {
    refused.set(key, text);
  }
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
