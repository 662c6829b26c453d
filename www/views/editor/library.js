// The programs to begin with. Their texts are loaded when one of them is opened.

import { strings } from '../../language/strings.js';
import list from '../../programs/library.json';

const TEXTS = /** @type {Record<string, () => Promise<string>>} */ (
  import.meta.glob('../../programs/*.py', { query: '?raw', import: 'default' }));

/** Each program with settings with which it works, and settings with which it fails. */
export const LIBRARY = list.map(({ file, holds, opens = holds, breaks }) => ({ file, opens, breaks,
  name: strings.program.names[file] ?? strings.capital(file.replaceAll('-', ' ')) }));

/** @param {string} file @returns {Promise<string>} */
export const programText = (file) => TEXTS[`../../programs/${file}.py`]();
