// Works out what the stage shows of a Python program: the card that displays each node's state, and
// the label of each message. This module knows no particular algorithm, only the conventional field
// names that docs/programs.md lists, such as `role`, `term` and `log`.

import { greatest, group, max, range, sort } from 'd3-array';
import { valueStyle } from '../../draw/values.js';
import { nonClientCount } from '../../trace/client-commands.js';
import { readMessageFields, compactDataText } from '../../trace/fields.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { fieldHistory, asArray, maxFieldsSetAtOnce, stateAt } from '../../trace/node-state.js';
import { sentValue, valueName } from '../../trace/votes.js';
import { countValues } from '../../views/stage/dots/tally.js';

/** @import { Trace } from '../../trace/decode.js' */
/** @import { Data, Field, Tagged } from '../../trace/fields.js' */
/** @import { Scene } from '../../views/stage/scene.js' */

/** @typedef {ReturnType<typeof parseLogEntry>} LogEntry */
/** @typedef {ReturnType<typeof buildCard>} Card */
/** @typedef {ReturnType<typeof summarizeTally>} Tally */
/**
 * @typedef {string | boolean | null | undefined} Answer what one node has answered to another that
 *   collects votes: a value, yes or no, null for an answer without content, or undefined for no
 *   answer yet
 */

/**
 * The field names under which programs usually keep their epoch, the number that grows with each
 * new leader.
 */
const EPOCH_FIELDS = ['term', 'view', 'ballot'];
/** The values of a node's field `role` that mark the node as a leader. */
const LEADER_ROLES = ['leader', 'primary', 'coordinator'];
/**
 * The fields of a node's state that have their own place on the node's card. Other fields are
 * listed as ordinary lines of name and value.
 */
const SPECIAL_FIELDS = ['role', 'value', 'log', 'committed', 'quorum'];
/**
 * The maximum number of tallies on a node's card. A tally is a field that collects answers from
 * other nodes, such as votes.
 */
export const TALLIES_MAX = 2;
/**
 * The maximum length of a timer's name on a card. A longer one would overlap the field beside it.
 */
const TIMER_NAME_MAX = 9;
/**
 * The letters of the values whose colours are borrowed for successive epochs (terms, views or
 * ballots).
 */
const EPOCH_HUES = 'abcdeg';

/**
 * Chooses the colour for an epoch (a term, view or ballot number).
 * @param {number | null} epoch
 * @returns {string} a letter, such as `a` for the colour of value A; `u` (neutral) if there is no
 *   epoch yet
 */
export const epochHue = (epoch) =>
  epoch === null || epoch < 1 ? 'u' : EPOCH_HUES[(epoch - 1) % EPOCH_HUES.length];

/**
 * @param {Field[]} fields
 * @returns {number | null}
 */
const findEpoch = (fields) =>
  /** @type {number | undefined} */ (
    fields.find(([name, data]) => EPOCH_FIELDS.includes(name) && Number.isInteger(data))?.[1]
  ) ?? null;

/**
 * Returns `data` if it names one of the run's values, such as `a`, and otherwise null.
 * @param {Trace} trace
 * @param {Data | undefined} data
 * @returns {string | null}
 */
const asValueLetter = ({ header }, data) =>
  typeof data === 'string' && data.length === 1 && header.values.includes(data) ? data : null;

/**
 * Parses a log entry. An entry is a plain command, a tuple or an object. In a tuple or object, the
 * last item is the command, and the first may be the epoch.
 * @param {Data} data
 */
export function parseLogEntry(data) {
  const parts =
    /** @type {Tagged | null} */ (data)?.record?.map(([, value]) => value) ?? asArray(data);
  const command = parts.at(-1) ?? null;
  return {
    epoch: parts.length > 1 && Number.isInteger(parts[0]) ? Number(parts[0]) : null,
    command: command === null ? '' : compactDataText(command),
  };
}

/**
 * A log entry as text: its epoch and its command, such as "2 x".
 * @param {LogEntry} entry
 * @returns {string}
 */
export const entryText = ({ epoch, command }) => `${epoch ?? ''} ${command}`.trim();

/**
 * Tries to read a field of a node's state as a tally, a record of other nodes' answers such as
 * votes. A tally is a dictionary from node ids to answers or, if the program has a field `quorum`,
 * a set of node ids.
 * @param {Trace} trace
 * @param {Data} data
 * @returns {Map<Data, Data> | null} null if the field is not a tally
 */
function parseAnswers(trace, data) {
  const { set, dict } = /** @type {Tagged | null} */ (data) ?? {};
  /** @type {[Data, Data][] | undefined} */
  const pairs = fieldHistory(trace).has('quorum') && set ? set.map((node) => [node, true]) : dict;
  const isTally = pairs?.every(
    ([node, answer]) =>
      Number.isInteger(node) &&
      Number(node) >= 0 &&
      Number(node) < nonClientCount(trace.header) &&
      (answer === null || typeof answer === 'boolean' || asValueLetter(trace, answer)),
  );
  return isTally ? new Map(pairs) : null;
}

/**
 * Summarizes a field in which a node collects other nodes' answers, such as votes. If the answers
 * name different values, `count` includes only the most common one, because different values do not
 * add up to a quorum.
 * @param {Trace} trace
 * @param {Map<string, Data>} fields
 * @param {string} name
 */
function summarizeTally(trace, fields, name) {
  const answerByNode = parseAnswers(trace, fields.get(name) ?? null);
  const answers = range(nonClientCount(trace.header)).map(
    (node) => /** @type {Answer} */ (answerByNode?.get(node)),
  );
  const values = countValues(answers.filter((answer) => typeof answer === 'string'));
  const others = answers.filter((answer) => answer === true || answer === null).length;
  const count = others + Math.max(0, ...values.map(([, times]) => times));
  const quorum = Number.isInteger(fields.get('quorum')) ? Number(fields.get('quorum')) : null;
  return { name, answers, values, count, quorum, entry: logEntryInFieldName(name, fields) };
}

/**
 * A field that counts answers can name a log entry, as in `copies of entry 3`. Returns the colour
 * and status of that entry, or null if the name refers to none.
 * @param {string} name
 * @param {Map<string, Data>} fields
 */
function logEntryInFieldName(name, fields) {
  const index = Number(/entry[ _](\d+)$/.exec(name)?.[1]);
  const data = asArray(fields.get('log') ?? [])[index - 1];
  if (data === undefined) return null;
  const { epoch } = parseLogEntry(data);
  const epochName = EPOCH_FIELDS.find(
    (field) => epoch !== null && Number(fields.get(field)) > epoch,
  );
  return {
    hue: epochHue(epoch),
    isCommitted: index <= Number(fields.get('committed')),
    /**
     * If the entry is from an earlier epoch than the node's current one, the entry's epoch as text,
     * such as "term 1".
     */
    earlier: epochName && `${epochName} ${epoch}`,
  };
}

/**
 * Formats a field of a node's state as one line of the node's card. If the program has epochs
 * (terms, views or ballots), a pair such as `(3, 'a')` is read as an epoch and a value.
 * @param {Trace} trace
 * @param {string} name
 * @param {Data | undefined} data
 */
function formatFieldLine(trace, name, data) {
  const { hasLog, epochName } = cardFormat(trace);
  const [epoch, second, ...rest] = asArray(data ?? null);
  const isPair = epochName !== undefined && Number.isInteger(epoch) && rest.length === 0;
  const value = hasLog ? null : asValueLetter(trace, isPair ? (second ?? data) : data);
  const letter = value && valueStyle(value).letter + (isPair ? `, ${epochName} ${epoch}` : '');
  const text = letter ?? (data === undefined ? '' : compactDataText(data));
  return { name, text, value, isEpoch: EPOCH_FIELDS.includes(name) };
}

/**
 * Determines which fields the node cards of a run show, and in which form. The result is derived
 * from the whole run, so that the cards' layout does not change during playback.
 */
export const cardFormat = memoizeWeak((/** @type {Trace} */ trace) => {
  const history = fieldHistory(trace);
  const ordinaryFields = [...history.keys()].filter((name) => !SPECIAL_FIELDS.includes(name));
  const tallies = ordinaryFields.filter((name) =>
    history.get(name)?.every(({ json }) => parseAnswers(trace, JSON.parse(json))),
  );
  const others = ordinaryFields.filter((name) => !tallies.includes(name));
  const isList = (/** @type {string} */ name) => history.get(name)?.[0].json[0] === '[';
  const initialRoles = (history.get('role') ?? [])
    .slice(0, nonClientCount(trace.header))
    .map(({ json }) => json);
  const commonestRoles = greatest(group(initialRoles, String).values(), ({ length }) => length);
  const longestLog = greatest(history.get('log') ?? [], ({ json }) => json.length);
  const entries = asArray(JSON.parse(longestLog?.json ?? '[]')).map(parseLogEntry);
  return {
    /**
     * The names of the fields that a card lists as ordinary lines, starting with the term, view or
     * ballot. Lists come last, where the lines are longest.
     */
    names: sort(others, (name) => !EPOCH_FIELDS.includes(name), isList),
    epochName: others.find((name) => EPOCH_FIELDS.includes(name)),
    /**
     * The fields in `names` that a card reserves space for. Lists that no node has
     * at the start, such as a leader's bookkeeping, are left out.
     */
    reservedNames: others.filter((name) => history.get(name)?.[0].tick === 0 || !isList(name)),
    tallies,
    /**
     * How many tallies (fields that collect other nodes' answers, such as votes) each card reserves
     * space for.
     */
    tallySlots: Math.min(TALLIES_MAX, maxFieldsSetAtOnce(trace, tallies)),
    /** The name of a timer that is too long for the cards, and is shown in the legend instead. */
    longTimer: range(trace.header.n)
      .map((id) => stateAt(trace, 0, id)?.timers[0]?.name ?? '')
      .find((name) => name.length > TIMER_NAME_MAX),
    hasLists: others.some(isList),
    hasQuorum: history.has('quorum'),
    hasRole: history.has('role'),
    /** The role in which most nodes start. Other roles are emphasized. */
    usualRole: commonestRoles ? compactDataText(JSON.parse(commonestRoles[0])) : '',
    /**
     * True if the nodes have a field `log`. Colours then represent terms, views or ballots;
     * otherwise they represent values.
     */
    hasLog: history.has('log'),
    hasFooter:
      history.has('log') || (history.has('value') && trace.header.settings.problem !== 'custom'),
    entryLength: max(entries, (entry) => entryText(entry).length) ?? 0,
  };
});

/**
 * Returns what a node's card shows at the tick `now`: its role, fields, collected votes, value, log
 * and next timer.
 * @param {Pick<Scene, 'trace' | 'index' | 'now'>} scene
 * @param {number} id
 */
export function buildCard({ trace, index, now }, id) {
  const { names, usualRole, hasLog, tallies, tallySlots } = cardFormat(trace);
  const { fields = new Map(), timers = [] } = stateAt(trace, now, id) ?? {};
  const role = fields.has('role') ? compactDataText(fields.get('role')) : '';
  const decision = index.decision(now, id);
  const value = valueName(trace.header, decision ?? index.votes.heldValue(now, id));
  const epoch = findEpoch([...fields]);
  const [timer] = timers;
  return {
    fields,
    role,
    isLeader: LEADER_ROLES.includes(role.toLowerCase()),
    epoch,
    hasSpecialRole: role !== '' && role !== usualRole,
    hue: hasLog ? epochHue(epoch) : 'u',
    lines: names.map((name) => formatFieldLine(trace, name, fields.get(name))),
    tallies: tallies
      .filter((name) => fields.has(name))
      .slice(0, tallySlots)
      .map((name) => summarizeTally(trace, fields, name)),
    value:
      decision !== null || (fields.has('value') && trace.header.settings.problem !== 'custom')
        ? value
        : null,
    hasDecided: decision !== null,
    log: asArray(fields.get('log') ?? []).map(parseLogEntry),
    committed: Number(fields.get('committed')) || 0,
    /** The next timer, and the fraction of its duration that remains. */
    timer: timer && {
      name: timer.name,
      left: Math.max(0, timer.due - now) / Math.max(1, timer.due - timer.since),
    },
  };
}

/**
 * If a message's field is a proof, that is, a list of signed messages that all have the same value,
 * returns that value. Otherwise returns null.
 * @param {Trace} trace
 * @param {Field} field
 */
function provenValue(trace, [, data]) {
  const [value, ...others] = asArray(data).map((item) => {
    const itemFields = new Map(/** @type {Tagged | null} */ (item)?.record);
    return itemFields.has('signers') ? asValueLetter(trace, itemFields.get('value')) : null;
  });
  return value && others.every((other) => other === value) ? value : null;
}

/**
 * Detects a field such as `accepted_ballot`, which says that a message's value comes from an
 * earlier epoch.
 * @param {Field[]} fields
 * @returns {{name: string, epoch: number} | null}
 */
function findEarlierEpoch(fields) {
  for (const [field, data] of fields) {
    const [, name, kind] = /^(.+)_(.+)$/.exec(field) ?? [];
    if (
      EPOCH_FIELDS.includes(kind) &&
      Number.isInteger(data) &&
      Number(data) < (findEpoch(fields) ?? 0)
    )
      return { name, epoch: Number(data) };
  }
  return null;
}

/**
 * What a message's label shows: its epoch, value, colour, yes-or-no answer and log entries.
 * @param {Trace} trace
 * @param {number} id
 */
export function messageContent(trace, id) {
  const { hasLog } = cardFormat(trace);
  const fields = readMessageFields(trace, id);
  const epoch = findEpoch(fields);
  const proven = fields.map((field) => provenValue(trace, field)).find(Boolean) ?? null;
  const value = sentValue(trace, id) ?? 'u';
  const shownValue = value === 'u' ? proven : value;
  const answers = fields.filter(([, data]) => typeof data === 'boolean');
  const entries = hasLog ? fields.find(([name]) => name === 'entries')?.[1] : null;
  return {
    epoch,
    proven,
    earlier: hasLog || value === 'u' ? null : findEarlierEpoch(fields),
    value: shownValue,
    hue: hasLog && epoch !== null ? epochHue(epoch) : (shownValue ?? 'u'),
    /** Yes or no, if exactly one field is a Boolean. */
    answer: answers.length === 1 ? Boolean(answers[0][1]) : null,
    entries: asArray(entries ?? []).map(parseLogEntry),
  };
}
