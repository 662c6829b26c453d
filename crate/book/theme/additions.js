// Adds to mdBook's pages: a link back to Bivouac, and a live frame for each link to a run that
// stands alone in its paragraph. It also fixes two gaps in mdBook's keyboard and screen reader support.

const site = new URL(`${path_to_root}../index.html`, location.href).href;

const back = document.createElement('a');
Object.assign(back, { href: site, className: 'open-bivouac', textContent: 'Open Bivouac' });
document.querySelector('.right-buttons').append(back);

for (const link of document.querySelectorAll('main a')) {
  if (!link.href.startsWith(site)) continue;
  // A run opens in another tab, so that the reader can follow the guide's instructions beside it.
  link.target = '_blank';
  const paragraph = link.closest('main > p');
  if (paragraph?.textContent !== link.textContent) continue;
  const frame = Object.assign(document.createElement('iframe'), {
    loading: 'lazy',
    src: link.href.replace('#', '#controls=basic&lang=en&'),
    title: link.textContent,
    allow: 'fullscreen',
  });
  const caption = document.createElement('figcaption');
  const figure = Object.assign(document.createElement('figure'), { className: 'run' });
  paragraph.replaceWith(figure);
  caption.append(link);
  figure.append(frame, caption);
}

document.querySelector('#mdbook-sidebar-toggle').role = 'button';
// Wide code and tables scroll sideways, which works with the keyboard only if they can have the focus.
for (const box of document.querySelectorAll('pre > code, .table-wrapper')) box.tabIndex = 0;
