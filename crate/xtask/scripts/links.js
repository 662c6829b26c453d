// Points the links to runs in the README and the guides at another address:
// node crate/xtask/scripts/links.js ADDRESS, in the root of the repository. `homepage` in
// package.json remembers the address, so that the next call and the build recognise these links.

import { readFileSync, readdirSync, writeFileSync } from 'node:fs';

/**
 * @param {string} text
 * @returns {string | null} the address of the site's folder, which ends with a slash
 */
function siteAddress(text) {
  if (!/^https?:\/\/[^?#()\s]+$/.test(text) || !URL.canParse(text)) return null;
  const address = new URL(text).href.replace(/\/(index\.html)?$/, '');
  return address.endsWith('.html') ? null : `${address}/`;
}

/**
 * Makes each picture of the README a link to its run, whose reference has the name of the picture's
 * file. At a local address the pictures are no links, because most readers would get an error.
 * @param {string} readme
 * @param {string} address
 */
function withPictureLinks(readme, address) {
  const isLocal = ['127.0.0.1', 'localhost'].includes(new URL(address).hostname);
  return readme.replace(
    /^\[?(!\[.*\]\(docs\/pictures\/(\w+)\.\w+\)).*$/gm,
    isLocal ? '$1' : '[$1][$2]',
  );
}

const given = process.argv[2];
const address = siteAddress(given);
if (!address) {
  console.error(`"${given}" is not the address of a folder, such as https://example.org/bivouac/`);
  process.exit(1);
}

const manifest = JSON.parse(readFileSync('package.json', 'utf8'));
const guides = readdirSync('docs', { recursive: true, encoding: 'utf8' }).filter((name) =>
  name.endsWith('.md'),
);
let count = 0;
for (const path of ['README.md', ...guides.map((name) => `docs/${name}`)]) {
  let text = readFileSync(path, 'utf8');
  // Only the targets of Markdown links change, not an address that the prose mentions.
  for (const opening of ['](', ']: ']) {
    const parts = text.split(opening + manifest.homepage);
    count += parts.length - 1;
    text = parts.join(opening + address);
  }
  writeFileSync(path, path === 'README.md' ? withPictureLinks(text, address) : text);
}
writeFileSync('package.json', `${JSON.stringify({ ...manifest, homepage: address }, null, 2)}\n`);
console.log(`${count} links now lead to ${address}`);
