// The sentences about a run of generals, and about its events.

import { t } from '../../i18n/index.js';
import { upperBound } from '../../trace/binary-search.js';
import { eventText } from '../../ui/events.js';
import { nodeNamesOf } from '../../ui/names.js';
import { markedValue } from '../../ui/values.js';
import { recentMessage } from '../../views/narration/narrate.js';
import { COMMANDER, isOral } from './orders.js';

/** @import { Run } from '../../trace/run.js' */

/** A general that crashes is no traitor. @param {Run} run */
const start = ({ trace: { header, messages } }) =>
  t('narration-generals', { n: header.n, faulty: header.byzantine.length, all: messages.length });

/** @type {import('../../views/narration/narrate.js').Narration} */
export const narration = {
  start,

  during(run, tick) {
    const event = recentMessage(run, tick) ?? upperBound(run.trace.events.time, tick) - 1;
    return event < 0 ? start(run) : eventText(run, event);
  },

  end(run) {
    const { header } = run.trace;
    const { decisions, verdict } = run.report;
    const loyal = decisions.filter(
      (_, node) => node !== COMMANDER && !header.faulty.includes(node),
    );
    if (loyal.length === 0) return t('ending-generals.nobody');
    // Only in OM(m) does validity mean obedience.
    const validity = isOral(run) ? verdict.validity : 'other';
    const isAgreed = verdict.agreement === 'held' && verdict.termination === 'held';
    if (!isAgreed || validity === 'violated') return '';
    return t('ending-generals', { value: markedValue(header, loyal[0]), validity });
  },
};

/** A report is quoted with all who have passed it on.
 * @type {NonNullable<import('../../store/family.js').Family['event']>} */
export function event({ trace: { header }, index }, { node, message, letter, lie }) {
  const sources = message === null ? [] : index.path(message).slice(0, -1);
  const names = sources.map(nodeNamesOf(header).name);
  const value = markedValue(header, letter);
  const claim = names.reduce(
    (said, source) =>
      t(said ? 'event-claim.nested' : 'event-claim', { node: source, claim: said, value }),
    '',
  );
  return {
    variants: [
      lie && (sources.length > 0 ? 'false-relay' : 'false-order'),
      sources.length > 0 && 'relay',
      node === COMMANDER && 'commander',
    ],
    args: { source: names.at(-1), claim },
    hasFields: !header.program,
  };
}
