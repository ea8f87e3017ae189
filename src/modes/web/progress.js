// Marks on the site's index what this browser has done (site.sh).  A lesson's item names the field that says so: of the stored
// solutions for an exercise, and else of the settings (session/interactive/course.h).
function showProgress() {
  const solutions = fieldsIn(stored(SOLUTIONS)), settings = settingsIn(stored(SETTINGS));
  for (const item of document.querySelectorAll("li")) {
    const { exercise, setting } = item.dataset, isDone = exercise ? Object.hasOwn(solutions, exercise) : Object.hasOwn(settings, setting);
    item.classList.toggle("done", isDone);
    item.querySelector("b").textContent = isDone ? " \u2713 done" : "";
  }
  const all = document.querySelectorAll("ol li").length, open = document.querySelectorAll("ol li:not(.done) a");
  const status = document.getElementById("progress");
  status.textContent = `${all - open.length} of ${all} lessons are done. `;
  if (open.length) status.append("Next: ", open[0].cloneNode(true));
}

for (const type of ["pageshow", "storage"]) addEventListener(type, showProgress);
