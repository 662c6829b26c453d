// Gives the picture for link previews an absolute URL, because chat programs ignore a relative one.

import manifest from '../../package.json' with { type: 'json' };

/**
 * @param {string} html the built page
 * @param {string} site the URL of the site's folder. A local one leaves the page as it is
 */
export const withAbsolutePreview = (html, site) =>
  ['127.0.0.1', 'localhost'].includes(new URL(site).hostname)
    ? html
    : html.replace(/(?<=property="og:image" content=")[^"]*/, (path) => new URL(path, site).href);

/**
 * Uses the site that `cargo xtask links` has stored in package.json.
 * @type {import('vite').Plugin}
 */
export const linkPreview = {
  name: 'bivouac-link-preview',
  // Only now has the picture got its final name.
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      const page = bundle['index.html'];
      if (page.type === 'asset')
        page.source = withAbsolutePreview(String(page.source), manifest.homepage);
    },
  },
};
