// Files as Windows and word processors save them, and as people type them. Each is read like a plain
// file, or refused with its real cause. tests/core/cli/saved_files.rs does the same for the CLI.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { t } from '../../www/i18n/index.js';
import { parseFirstLine } from '../../www/programs/first-line.js';
import { refusalText } from '../../www/ui/cost.js';
import { readFile } from '../../www/ui/open-file.js';
import { parse } from './support/core.js';

/** A name, a kind, and a text with an ä in its last line. */
const FILES = [
  ['a.py', 'python', 'x = 1\n# Zählen'],
  ['a.md', 'lesson', '# Title\n\nZählen'],
  ['a.toml', 'assignment', "title = 'Zählen'"],
  ['a.bivouac', 'scenario', 'n=4&title=Zählen'],
  ['a.csv', 'edges', 'Ann,Bob\nBob,Bärbel'],
];

/**
 * @param {string} name
 * @param {string | Buffer} content
 */
const read = (name, content) => readFile(new File([/** @type {BlobPart} */ (content)], name));

test('every file may be in UTF-16, and have the extension that Notepad adds', async () => {
  for (const [name, kind, text] of FILES) {
    const marked = `\uFEFF${text.replaceAll('\n', '\r\n')}`;
    const utf16 = () => Buffer.from(marked, 'utf16le');
    for (const bytes of [marked, utf16(), utf16().swap16()])
      for (const saved of [name, `${name}.txt`, `${name}.TXT`])
        assert.deepEqual(await read(saved, bytes), { kind, text }, saved);
  }
});

test('a file that is not Unicode text is refused with its cause', async () => {
  for (const [name, kind, text] of FILES) {
    for (const bytes of ['PK\x03\x04\x14\0', `{\\rtf1\\ansi ${text}}`])
      await assert.rejects(read(name, bytes), /not plain text/);
    // The core reports the encoding of an edge list.
    if (kind === 'edges') continue;
    const cause = RegExp(
      `Line \\W?${text.split('\n').length}\\W? is not valid UTF-8.*Windows-1252`,
    );
    await assert.rejects(read(name, Buffer.from(text, 'latin1')), cause);
    assert.equal((await read(name, `${text}\uFFFD`)).kind, kind);
  }
});

test('a program or an assignment without its extension is not taken for an edge list', async () => {
  const program = '# Sheet 2\ndef start(me):\n    pass\n';
  assert.equal((await read('a.txt', program)).kind, 'python');
  assert.equal((await read('a', `start = '''\n${program}'''\n[[case]]\n`)).kind, 'assignment');
  assert.equal((await read('a.txt', 'abc def\ndef ghi\n')).kind, 'edges');
});

test('a picture, or a link among other text, is not taken for an edge list', async () => {
  const refusal = (key, name) => ({ message: t(key, { name }) });
  const svg = '<svg xmlns="http://www.w3.org/2000/svg"><text>a b</text></svg>';
  for (const name of ['a.svg', 'a.txt'])
    for (const text of [svg, `<?xml version="1.0"?>\n${svg}\n`])
      await assert.rejects(read(name, text), refusal('file-picture', name));
  assert.equal((await read('a.md', `# Title\n${svg}`)).kind, 'lesson');
  for (const end of ['#v=2&alg=om&n=4', '#view=events&v=2&z=S8xJ', '#lesson=generals']) {
    const link = `https://example.org/${end}`;
    for (const text of [`Hello Ann\n${link}`, `See ${link}`, `# Sheet 2\n${end}\nBest wishes`])
      await assert.rejects(read('a.txt', text), refusal('file-has-link', 'a.txt'), text);
    assert.equal((await read('a.txt', link)).kind, 'scenario');
    assert.equal((await read('a.txt', `# From ${link}\n0 1`)).kind, 'edges');
  }
  assert.equal((await read('a.csv', 'watch?v=1&t=2,watch?v=2&t=3')).kind, 'edges');
});

test('the settings of a program may be anywhere in its opening comments', async () => {
  const line = "# bivouac: n=3 values=['yes', 'no way'] f=1";
  const settings = { n: '3', values: "['yes', 'no way']", f: '1' };
  const comments = ['', '#!/usr/bin/env python3', '', '  # Sheet 2'];
  for (let above = 0; above <= comments.length; above++) {
    const lines = [...comments.toSpliced(above, 0, line), 'x = 1'];
    const { text } = await read('a.py', lines.join('\n'));
    assert.deepEqual(parseFirstLine(text), settings, text);
    assert.deepEqual(text.split('\n').toSorted(), lines.toSorted());
    assert.ok(text.endsWith('\nx = 1'), text);
  }
  for (const text of [`x = 1\n${line}\n`, '# Only\n# comments'])
    assert.equal((await read('a.py', text)).text, text);
});

test('a run that is refused for its estimate names the limit for estimates', () => {
  const preview = parse('v=2&alg=lottery&n=500&graph=complete&client=honest&payments=2000');
  assert.match(refusalText(preview), /10,000,000/);
});
