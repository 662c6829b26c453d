// Lets the core convert the drafts that version 1 has stored: their scenario, and the settings in
// the first line of their program.

import { FIRST_LINE } from '../../store/fault-model.js';
import { DEFAULT_SCENARIO } from '../../store/library.js';
import { decodeValue, encodeValue, isEditable } from '../../trace/scenario.js';

/** @import { Documents, Draft } from '../../platform/documents.js' */
/** @import { Client } from '../../worker/client.js' */

/**
 * @param {Draft} draft
 * @param {Pick<Client, 'parse'>} client
 * @returns {Promise<Draft>}
 */
async function converted(draft, client) {
  // The rest of a draft may have errors, and then the core would not keep it.
  const py = `${FIRST_LINE.exec(draft.text)?.[0] ?? ''}\ndef start(me):\n    pass\n`;
  const [{ valid }, ofLine] = await Promise.all(
    [draft.base, `v=1&alg=program&n=1&py=${encodeValue(py)}`].map((text) => client.parse(text)),
  );
  const line = FIRST_LINE.exec(decodeValue(ofLine.valid?.values.py ?? ''))?.[0];
  return {
    ...draft,
    text: draft.text.replace(FIRST_LINE, (old) => line ?? old),
    base: valid?.has_program ? valid.scenario : DEFAULT_SCENARIO,
  };
}

/**
 * The worker answers in order, so this is done before a run that is opened afterwards looks for
 * its draft. If the worker is broken, the drafts wait for the next visit.
 * @param {Documents} documents
 * @param {Pick<Client, 'parse'>} client
 */
export function convertOldDrafts(documents, client) {
  const old = documents.drafts().filter(({ base }) => !isEditable(base));
  return Promise.allSettled(
    old.map(async (draft) => documents.write('python', draft.id, await converted(draft, client))),
  );
}
