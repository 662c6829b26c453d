// Packs the files of a release beside its wheel: node crate/xtask/scripts/release.js WHEEL PLATFORM.
// The site is that in dist/, and the command is that in the wheel. The same files give the same
// bytes on every machine.

import { createHash } from 'node:crypto';
import { copyFileSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { unzipSync, zipSync } from 'fflate';

const ROOT = join(import.meta.dirname, '../../..');
const [WHEEL, PLATFORM] = process.argv.slice(2);
const FOLDER = dirname(WHEEL);
/** The earliest date that a zip can hold. All files have it, so that the bytes do not depend on the
 * day. */
const MADE = new Date(1980, 0, 1);
/** In a zip's entry: the file was made on Unix, and has these permissions. */
const UNIX = 3;
const mode = (/** @type {number} */ bits) => ({ os: UNIX, attrs: (0o100000 | bits) << 16 });

/** @type {{ version: string }} */
const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));

/**
 * @param {string} name
 * @param {Record<string, Uint8Array>} files by their name in the archive
 */
function zip(name, files, bits = 0o644) {
  const entries = Object.keys(files)
    .sort()
    .map((key) => [key, [files[key], { level: 9, mtime: MADE, ...mode(bits) }]]);
  writeFileSync(join(FOLDER, name), zipSync(Object.fromEntries(entries)));
}

/**
 * Every file below a folder, by its path from there.
 * @param {string} folder
 */
function below(folder) {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true });
  const paths = entries
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(
    paths.map((path) => [relative(folder, path).replaceAll('\\', '/'), readFileSync(path)]),
  );
}

/** The changelog's section on this version, or else the one on unreleased changes. */
function notes() {
  const parts = readFileSync(join(ROOT, 'CHANGELOG.md'), 'utf8').split(/^## /m).slice(1);
  const part = parts.find((text) => text.startsWith(version)) ?? parts[0];
  return `# Bivouac ${version}\n${part.slice(part.indexOf('\n'))}`;
}

/**
 * @param {string} name of a file in the folder
 * @returns {string} its line, as of sha256sum
 */
function checksum(name) {
  const hash = createHash('sha256').update(readFileSync(join(FOLDER, name)));
  return `${hash.digest('hex')}  ${name}\n`;
}

const command = Object.fromEntries(
  Object.entries(unzipSync(readFileSync(WHEEL)))
    .filter(([path]) => /\/scripts\/bivouac(\.exe)?$|\/LICENSES\.txt$/.test(path))
    .map(([path, bytes]) => [basename(path), bytes]),
);
zip(`bivouac-site-${version}.zip`, below(join(ROOT, 'dist')));
zip(`bivouac-${version}-${PLATFORM}.zip`, command, 0o755);
copyFileSync(join(ROOT, 'dist/embed.html'), join(FOLDER, 'embed.html'));
const sums = readdirSync(FOLDER).sort().map(checksum).join('');
writeFileSync(join(FOLDER, 'SHA256SUMS'), sums);
writeFileSync(join(FOLDER, 'NOTES.md'), notes());
console.log(`${sums}The files of the release are in ${FOLDER}`);
