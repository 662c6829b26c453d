// Lists the folders of the repository.

import { readdirSync } from 'node:fs';

/**
 * The names in a folder, without hidden files such as the `.DS_Store` of macOS.
 * @param {URL | string} folder
 */
export const namesIn = (folder) => readdirSync(folder).filter((name) => !name.startsWith('.'));
