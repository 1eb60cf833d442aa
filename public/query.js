// Blogs write `&` by its number, `&#` and 038, and a browser takes what follows the `#` for a fragment. Here the address gets
// its query back, before anything reads it. A part of first.js and widget.js, and of the scripts of the lessons and the checker.
if (location.search && /^#0*38;/.test(location.hash)) {
  history.replaceState(history.state, "", (location.search + location.hash).replace(/&?#0*38;/g, "&"));
}
