// The search of the guides: lists the sections that contain every word. The build writes the
// sections into a script, because a page that is a local file may not load data.

/** @typedef {{ href: string, of: string, title: string, text: string }} Section */

(() => {
  /** How much of a section is shown before and after the first word. */
  const [BEFORE, AFTER] = [60, 140];
  /** @type {Section[]} */
  const sections = Reflect.get(window, 'SECTIONS');
  const input = /** @type {HTMLInputElement} */ (document.getElementById('search'));
  const found = /** @type {HTMLElement} */ (document.getElementById('found'));
  const article = /** @type {HTMLElement} */ (document.querySelector('article'));

  /** @param {Section} section @param {string} word */
  function item({ href, of, title, text }, word) {
    const link = document.createElement('a');
    link.href = href;
    link.textContent = title === of ? of : `${of}: ${title}`;
    const start = Math.max(text.toLowerCase().indexOf(word) - BEFORE, 0);
    const passage = document.createElement('p');
    passage.textContent = `…${text.slice(start, start + BEFORE + AFTER)}…`;
    const entry = document.createElement('li');
    entry.append(link, passage);
    return entry;
  }

  function search() {
    const words = input.value.toLowerCase().split(/\s+/).filter(Boolean);
    const hits = sections.filter(({ text }) =>
      words.every((word) => text.toLowerCase().includes(word)),
    );
    found.replaceChildren(...hits.map((section) => item(section, words[0])));
    if (hits.length === 0) found.textContent = 'No section has all these words.';
    found.hidden = words.length === 0;
    article.hidden = !found.hidden;
  }

  input.addEventListener('input', search);
  // A link to a section of the page that is open shows the page again.
  found.addEventListener('click', () => {
    input.value = '';
    search();
  });
})();
