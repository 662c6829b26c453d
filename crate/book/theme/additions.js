// Adds to mdBook's pages: a link back to Bivouac, and a live frame for each link to a run that
// stands alone in its paragraph. It also improves mdBook's search, and fixes two gaps in its keyboard
// and screen reader support.

const site = new URL(`${path_to_root}../index.html`, location.href).href;

const back = document.createElement('a');
Object.assign(back, { href: site, className: 'open-bivouac', textContent: 'Open Bivouac' });
document.querySelector('.right-buttons').append(back);

/**
 * Returns the URL of a link's frame. The link's own parameters take precedence over the frame's.
 * @param {HTMLAnchorElement} link
 */
function frameAddress({ search, hash }) {
  // With `slide=off`, the frame keeps the keys after a click. In the guide, → opens the next page.
  const defaults = new URLSearchParams({ controls: 'basic', lang: 'en', slide: 'off' });
  for (const key of new URLSearchParams(search).keys()) defaults.delete(key);
  return `${site}?${defaults}${search.replace('?', '&')}${hash}`;
}

for (const link of document.querySelectorAll('main a')) {
  if (!link.href.startsWith(site)) continue;
  // A run opens in another tab, so that the reader can follow the guide's instructions beside it.
  link.target = '_blank';
  const paragraph = link.closest('main > p');
  if (paragraph?.textContent !== link.textContent) continue;
  const frame = Object.assign(document.createElement('iframe'), {
    loading: 'lazy',
    src: frameAddress(link),
    title: link.textContent,
    allow: 'fullscreen',
    onload: () => frame.classList.add('loaded'),
  });
  const caption = document.createElement('figcaption');
  const figure = Object.assign(document.createElement('figure'), { className: 'run' });
  paragraph.replaceWith(figure);
  caption.append(link);
  figure.append(frame, caption);
}

/**
 * Converts a word to American spelling, so that a search finds both spellings. It does not matter if
 * the result is no real word, because the index and the search terms are converted alike.
 * @param {string} word
 */
const toAmerican = (word) =>
  word.replace(/(?<=\w{3})our/g, 'or').replace(/(?<=\w{3}[iy])s(?=e|ing|ation)/g, 'z');

// mdBook's index splits words only at spaces and hyphens, so it cannot find `wake_in` in
// `me.wake_in(ms)`. When the search is first opened, we index its texts again.
elasticlunr.tokenizer.setSeperator(/[^\p{L}\d_]+/u);
elasticlunr.Pipeline.registerFunction(toAmerican, 'toAmerican');
elasticlunr.Index.load = ({ fields, documentStore }) => {
  const index = elasticlunr();
  index.pipeline.before(elasticlunr.stemmer, toAmerican);
  for (const field of fields) index.addField(field);
  for (const section of Object.values(documentStore.docs)) index.addDoc(section);
  return index;
};

document.querySelector('#mdbook-sidebar-toggle').role = 'button';
// Wide code and tables scroll sideways, which works with the keyboard only if they can have the focus.
for (const box of document.querySelectorAll('pre > code, .table-wrapper')) box.tabIndex = 0;
