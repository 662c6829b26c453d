// Converts the user's saved programs (drafts) from the format of Bivouac's version 1. The core
// converts each draft's scenario, and the settings in its `# bivouac:` line.

import { FIRST_LINE } from '../checker/fault-model.js';
import { DEFAULT_SCENARIO } from '../library.js';
import { decodeValue, encodeValue, isEditable } from '../../trace/scenario.js';

/** @import { Documents } from '../../platform/documents.js' */
/** @import { Draft } from './storage.js' */
/** @import { Client } from '../../worker/client.js' */

/**
 * @param {Draft} draft
 * @param {Pick<Client, 'parse'>} client
 * @returns {Promise<Draft>}
 */
async function convertDraft(draft, client) {
  // Let the core convert the `# bivouac:` line together with a trivial program, because it would
  // reject the user's own program if that has errors.
  const py = `${FIRST_LINE.exec(draft.text)?.[0] ?? ''}\ndef start(me):\n    pass\n`;
  const [{ parsed }, linePreview] = await Promise.all(
    [draft.base, `v=1&alg=program&n=1&py=${encodeValue(py)}`].map((text) => client.parse(text)),
  );
  const line = FIRST_LINE.exec(decodeValue(linePreview.parsed?.values.py ?? ''))?.[0];
  return {
    ...draft,
    text: draft.text.replace(FIRST_LINE, (oldLine) => line ?? oldLine),
    base: parsed?.has_program ? parsed.scenario : DEFAULT_SCENARIO,
  };
}

/**
 * Converts the programs that the user saved with version 1, and saves them again. If the worker is
 * broken, they are left for the next visit.
 * @param {Draft[]} drafts
 * @param {Documents} documents
 * @param {Pick<Client, 'parse'>} client
 */
export function convertOldDrafts(drafts, documents, client) {
  const oldDrafts = drafts.filter(({ base }) => !isEditable(base));
  return Promise.allSettled(
    oldDrafts.map(async (draft) =>
      documents.write('python', draft.id, await convertDraft(draft, client)),
    ),
  );
}
