// The meaning of a row of the trace as plain facts, from which each language makes a sentence.

import { printedByRow } from './printed.js';
import { absent } from '../trace/decode.js';
import { clipped, fieldsOf, fieldsText, programKindOf } from '../trace/fields.js';
import { valueName } from '../trace/votes.js';
import { netFacts } from './network-facts.js';

/** @import { Run } from '../trace/run.js' */

/**
 * @typedef {object} Facts
 * @property {string} kind the name of the kind: send, depart, arrive, ...
 * @property {number} t
 * @property {number} node the node of the event
 * @property {number | null} peer the receiver or the sender
 * @property {number | null} message
 * @property {number | null} value the value that is sent or decided
 * @property {number | null} held the value that an honest sender would have sent
 * @property {string | null} letter the name of the value
 * @property {string | null} heldLetter
 * @property {number} round
 * @property {boolean} [withoutRounds] whether the run has no rounds
 * @property {number} phase the phase of the round, 0 without a message
 * @property {number | null} about among peers, whose value the message passes on
 * @property {boolean} lie
 * @property {number[]} [side] the nodes that a partition separates from all others
 * @property {string} [payload] the fields, the timer or the command that an intervention names
 * @property {number[]} path the nodes that passed the value on, the sender last; empty without a
 *   message
 * @property {number[]} signers who signed the message, in the order of signing
 * @property {string} messageKind the kind that a program gave to the message
 * @property {string} fields the fields of the message, such as about=2
 * @property {import('../pkg/types.js').Printed[]} [printed] what programs printed with this event
 */

/** The most characters of fields in a sentence. */
const FIELDS_MAX = 200;

/** @param {any} column @param {number} at @returns {number | null} */
function present(column, at) {
  const value = column[at];
  return value === absent(column) ? null : value;
}

/**
 * @param {Run} run
 * @param {number} row
 * @param {boolean} [hideTraitors] for a reader who must not know who the traitors are
 * @returns {Facts}
 */
export function factsOf(run, row, hideTraitors = false) {
  const facts = plainFacts(run, row, hideTraitors);
  return run.index.network ? netFacts(run, row, facts) : facts;
}

/** @param {Run} run @param {number} row @param {boolean} hideTraitors @returns {Facts} */
function plainFacts(run, row, hideTraitors) {
  const { trace, index } = run;
  const { header, rows } = trace;
  const message = present(rows.message, row);
  const value = present(rows.value, row);
  const held = message === null ? null : present(trace.messages.held, message);
  const kind = header.kinds[rows.kind[row]];
  return {
    kind,
    t: rows.time[row],
    node: rows.node[row],
    peer: present(rows.peer, row),
    message,
    value,
    held,
    ...index.interventions.detail(row),
    letter: valueName(header, value),
    heldLetter: valueName(header, held),
    round: (kind === 'decide' && index.votes?.decidedIn(rows.node[row])) || rows.round[row],
    withoutRounds: index.votes?.hasRounds === false,
    phase: message === null ? 0 : trace.messages.phase[message],
    about: message === null ? null : (index.votes?.about(message) ?? null),
    lie: !hideTraitors && message !== null && index.isLie(message),
    path: message === null ? [] : index.path(message),
    signers: message === null ? [] : index.signers(message),
    messageKind: message === null ? '' : programKindOf(trace, message),
    fields: message === null ? '' : clipped(fieldsText(fieldsOf(trace, message)), FIELDS_MAX),
    printed: hideTraitors ? undefined : printedByRow(run).get(row),
  };
}
