// What cards and messages show, from the states and the fields that a program recorded. It knows no
// algorithm, only the names of fields that docs/programs.md lists.

import { groupBy } from '../../../trace/binary-search.js';
import { fieldsOf, programKindOf, shortText } from '../../../trace/fields.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { fieldHistory, itemsOf, statesAt } from '../../../trace/node-state.js';
import { isCustom } from '../../../trace/run.js';
import { valueName } from '../../../trace/votes.js';

/** @import { Trace } from '../../../trace/decode.js' */
/** @import { Data, Field, Tagged } from '../../../trace/fields.js' */
/** @import { Scene } from '../scene.js' */

/** @typedef {ReturnType<typeof entryOf>} LogEntry */
/** @typedef {ReturnType<typeof cardOf>} Card */

/** The usual names of an epoch: the number that grows with each new leader. */
const EPOCHS = ['term', 'view', 'ballot'];
/** The usual names of the role of a leader. */
const LEADERS = ['leader', 'primary', 'coordinator'];
/** These fields have their own place on a card. */
const PLACED = ['role', 'value', 'log', 'committed'];
/** Epochs take the colours of these values in turn. */
const HUES = 'abcdeg';

/** @param {number | null} epoch @returns {string} the value whose colour it has */
export const hueOf = (epoch) =>
  epoch === null || epoch < 1 ? 'u' : HUES[(epoch - 1) % HUES.length];

/** @param {Field[]} fields @returns {number | null} */
const epochIn = (fields) =>
  /** @type {number | undefined} */ (
    fields.find(([name, data]) => EPOCHS.includes(name) && Number.isInteger(data))?.[1]
  ) ?? null;

/** @param {Trace} trace @param {Data | undefined} data
 * @returns {string | null} the data if it is the letter of a value */
const letterIn = ({ header }, data) =>
  typeof data === 'string' && data.length === 1 && header.values.includes(data) ? data : null;

/** An entry is a command, or a tuple or an object that ends in one and may begin with an epoch.
 * @param {Data} data */
function entryOf(data) {
  const parts = /** @type {Tagged | null} */ (data)?.record?.map(([, one]) => one) ?? itemsOf(data);
  const command = parts.at(-1) ?? null;
  return {
    epoch: parts.length > 1 && Number.isInteger(parts[0]) ? Number(parts[0]) : null,
    command: command === null ? '' : shortText(command),
  };
}

/** @param {LogEntry} entry @returns {string} */
export const entryText = ({ epoch, command }) => `${epoch ?? ''} ${command}`.trim();

/** What all cards of a run have in common, so that nothing on them moves. */
export const formatOf = memoizeWeak((/** @type {Trace} */ trace) => {
  const history = fieldHistory(trace);
  const others = [...history.keys()].filter((name) => !PLACED.includes(name));
  const first = statesAt(trace, 0, 0)[0]?.fields ?? new Map();
  const starts = (history.get('role') ?? []).slice(0, trace.header.n).map(({ json }) => json);
  const [usual = []] = [...groupBy(starts, String).values()].sort((a, b) => b.length - a.length);
  const longestLog = history
    .get('log')
    ?.map(({ json }) => json)
    .reduce((a, b) => (b.length > a.length ? b : a));
  const entries = itemsOf(JSON.parse(longestLog ?? '[]')).map(entryOf);
  return {
    /** The fields that get a line, the epoch first. */
    names: others.sort((a, b) => Number(EPOCHS.includes(b)) - Number(EPOCHS.includes(a))),
    epochName: others.find((name) => EPOCHS.includes(name)),
    /** How many of them the nodes have from the start. */
    early: others.filter((name) => first.has(name)).length,
    hasRole: history.has('role'),
    /** The role in which most nodes start. All others stand out. */
    usualRole: usual.length > 0 ? shortText(JSON.parse(usual[0])) : '',
    /** With logs, colours stand for epochs. Otherwise they stand for values. */
    hasLog: history.has('log'),
    hasFoot: history.has('log') || (history.has('value') && !isCustom(trace)),
    entryLength: entries.reduce((most, entry) => Math.max(most, entryText(entry).length), 0),
    kinds: trace.header.message_kinds
      .filter((kind) => kind.name && !kind.class)
      .map(({ name }) => name),
  };
});

/** @param {Scene} scene @param {number} id a node */
export function cardOf({ trace, index, t }, id) {
  const { names, usualRole, hasLog } = formatOf(trace);
  const { fields = new Map(), timers = [] } = statesAt(trace, t, id)[0] ?? {};
  const role = fields.has('role') ? shortText(fields.get('role')) : '';
  const decision = index.decision(t, id);
  const value = valueName(trace.header, decision ?? index.valueHeld(t, id));
  const [timer] = timers;
  return {
    role,
    isLeader: LEADERS.includes(role.toLowerCase()),
    standsOut: role !== '' && role !== usualRole,
    hue: hasLog ? hueOf(epochIn([...fields])) : 'u',
    lines: names.map((name) => ({
      name,
      text: fields.has(name) ? shortText(fields.get(name)) : '',
      value: hasLog ? null : letterIn(trace, fields.get(name)),
      isEpoch: EPOCHS.includes(name),
    })),
    value: decision !== null || (fields.has('value') && !isCustom(trace)) ? value : null,
    hasDecided: decision !== null,
    log: itemsOf(fields.get('log') ?? []).map(entryOf),
    committed: Number(fields.get('committed')) || 0,
    /** The next timer, and the share of its time that is left. */
    timer: timer && {
      name: timer.name,
      left: Math.max(0, timer.due - t) / Math.max(1, timer.due - timer.since),
    },
  };
}

/** @param {Trace} trace @param {number} id a message */
export function contentOf(trace, id) {
  const { hasLog, kinds } = formatOf(trace);
  const fields = fieldsOf(trace, id);
  const [kind, epoch] = [programKindOf(trace, id), epochIn(fields)];
  const value = valueName(trace.header, trace.messages.value[id]) ?? 'u';
  const answers = fields.filter(([, data]) => typeof data === 'boolean');
  const entries = hasLog ? fields.find(([name]) => name === 'entries')?.[1] : null;
  return {
    /** Its position among the kinds of the run; -1 if it has no kind. */
    kind: kinds.indexOf(kind),
    epoch,
    hue: hasLog && epoch !== null ? hueOf(epoch) : value,
    /** Yes or no, if exactly one field is a Boolean. */
    answer: answers.length === 1 ? Boolean(answers[0][1]) : null,
    entries: itemsOf(entries ?? []).map(entryOf),
  };
}
