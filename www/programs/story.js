// Builds the Story of a Python program's run. Bivouac cannot know what the program's messages mean,
// so the Story covers only lies, decisions, client commands, and changes to conventional fields
// such as `role` (see docs/programs.md).

import { group, range } from 'd3-array';
import { t } from '../i18n/index.js';
import { commandHistory, nonClientCount } from '../trace/client-commands.js';
import { truncate, compactDataText } from '../trace/fields.js';
import { fieldHistory } from '../trace/node-state.js';
import { earlierFirst } from '../trace/time.js';
import { joinSentences } from '../ui/events.js';
import { nodePhraseFor, nodePhrase } from '../ui/names.js';
import { valueText } from '../ui/values.js';
import {
  agreementText,
  decidedText,
  decisionEntries,
  honestDecisions,
  inputsText,
  lieEntries,
} from '../views/story/decisions.js';
import { firstAfterEachFault, participantsText, defineStory } from '../views/story/entries.js';
import { buildCard, cardFormat } from './cards/content.js';
import { committedCount, isReplicatedLog } from './cards/logs.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Command } from '../trace/client-commands.js' */
/** @import { Data } from '../trace/fields.js' */
/** @import { Entry } from '../views/story/entries.js' */

/** @typedef {{ tick: number, node: number, value: Data }} Change */

/** The summary of a replicated log names at most this many leaders. */
const NAMED_LEADERS_MAX = 2;
/**
 * For each kind of state change (a new term, a new role, a commit), the Story reports this many at
 * the start of the run, and this many again after each fault.
 */
const REPORTED_CHANGES_MAX = 2;
/** If a violation involves client commands, the Story reports at most this many of them. */
const REPORTED_COMMANDS_MAX = 6;
/** Roles, operations and results are truncated to this many characters. */
const TEXT_LENGTH_MAX = 32;

/** The story of a program's run; cached per run. */
export const story = defineStory((run) => ({
  startText: startText(run),
  entries: [
    ...lieEntries(run, run.index.lies),
    ...roleEntries(run),
    ...commitEntries(run),
    ...commandEntries(run),
    ...decisionEntries(run, honestDecisions(run)),
  ],
  endText: endText(run),
}));

/** @param {Run} run */
function endText(run) {
  const history = commandHistory(run);
  const count = history.filter(({ answeredAt }) => answeredAt < Infinity).length;
  if (history.length > 0) return t('story-command.end', { count, all: history.length });
  if (isReplicatedLog(run.trace)) return logText(run);
  return agreementText(run) || decidedText(run, honestDecisions(run));
}

/** @param {Run} run */
function startText(run) {
  const { settings, inputs, clients } = run.trace.header;
  if (clients > 0)
    return joinSentences(participantsText(run), t('story-clients', { count: clients }));
  if (settings.problem === 'custom' || isReplicatedLog(run.trace)) return participantsText(run);
  if (settings.problem !== 'generals') return inputsText(run);
  return joinSentences(
    t('story-sender', { value: valueText(run.trace.header, inputs[0]) }),
    participantsText(run),
  );
}

/**
 * The changes of a field in all nodes, excluding each node's initial value.
 * @param {Run} run
 * @param {string} name
 * @returns {Change[]}
 */
function fieldChanges({ trace }, name) {
  /** @type {string[]} */
  const lastValues = [];
  return (fieldHistory(trace).get(name) ?? []).flatMap(({ tick, node, json }) => {
    const before = lastValues[node] ?? json;
    lastValues[node] = json;
    return before === json ? [] : { tick, node, value: JSON.parse(json) };
  });
}

/**
 * The changes that set a field to a new maximum across all nodes.
 * @param {Run} run
 * @param {string} name
 */
function newMaxima(run, name) {
  let highest = 0;
  return fieldChanges(run, name).filter(({ value }) => {
    const isHigher = Number(value) > highest;
    if (isHigher) highest = Number(value);
    return isHigher;
  });
}

/**
 * A node's term, view or ballot at a tick, such as "term 2"; `none` if it has none.
 * @param {Run} run
 * @param {number} now
 * @param {number} node
 */
function epochText({ trace, index }, now, node) {
  const { epoch } = buildCard({ trace, index, now }, node);
  return epoch === null ? 'none' : `${cardFormat(trace).epochName} ${epoch}`;
}

/**
 * Story entries for when a node takes a special role, or is the first to reach a term, view or
 * ballot.
 * @param {Run} run
 * @returns {Entry[]}
 */
function roleEntries(run) {
  const { trace } = run;
  const { epochName = '', usualRole } = cardFormat(trace);
  const roles = fieldChanges(run, 'role').filter(
    ({ value }) => compactDataText(value) !== usualRole,
  );
  const roleChangeKeys = new Set(roles.map(({ tick, node }) => `${tick} ${node}`));
  const epochs = newMaxima(run, epochName).filter(
    (change) => !roleChangeKeys.has(`${change.tick} ${change.node}`),
  );
  /**
   * @param {string} id
   * @returns {(change: Change) => Entry}
   */
  const entryBuilder =
    (id) =>
    ({ tick, node, value }) => {
      const text = t(id, {
        node: nodePhrase(trace.header, node),
        role: truncate(compactDataText(value), TEXT_LENGTH_MAX),
        epoch: epochText(run, tick, node),
      });
      return { tick, text };
    };
  const byRole = group(roles, ({ value }) => compactDataText(value));
  return [
    ...firstAfterEachFault(run, epochs, REPORTED_CHANGES_MAX, entryBuilder('story-state.epoch')),
    ...[...byRole.values()].flatMap((changes) =>
      firstAfterEachFault(run, changes, REPORTED_CHANGES_MAX, entryBuilder('story-state.role')),
    ),
  ];
}

/**
 * Story entries for when a node is the first to commit a log entry.
 * @param {Run} run
 * @returns {Entry[]}
 */
function commitEntries(run) {
  const commits = newMaxima(run, 'committed');
  return firstAfterEachFault(run, commits, REPORTED_CHANGES_MAX, ({ tick, node, value }) => ({
    tick,
    text: t('story-state.commit', {
      node: nodePhrase(run.trace.header, node),
      index: Number(value),
    }),
  }));
}

/**
 * Returns Story entries for client commands: the request and the answer of each command that is
 * involved in a violation, or, without such a violation, the first few answers.
 * @param {Run} run
 * @returns {Entry[]}
 */
function commandEntries(run) {
  const name = nodePhraseFor(run.trace.header);
  /**
   * @param {'requested' | 'answered'} moment
   * @returns {(command: Command) => Entry}
   */
  const entryAt = (moment) => (command) => ({
    tick: command[`${moment}At`],
    node: command.client,
    text: t(`story-command.${moment}`, {
      client: name(command.client),
      node: name(command.answeredBy ?? 0),
      operation: truncate(command.operation, TEXT_LENGTH_MAX),
      result: truncate(command.result, TEXT_LENGTH_MAX),
    }),
  });
  const answers = (/** @type {Command[]} */ commands) =>
    commands.filter(({ answeredAt }) => answeredAt < Infinity).map(entryAt('answered'));
  const history = commandHistory(run);
  const violatingCommands = history
    .filter(({ violatedAt }) => violatedAt < Infinity)
    .slice(-REPORTED_COMMANDS_MAX);
  if (violatingCommands.length > 0)
    return [...violatingCommands.map(entryAt('requested')), ...answers(violatingCommands)];
  const all = answers(history).sort(earlierFirst);
  return firstAfterEachFault(run, all, REPORTED_CHANGES_MAX, (entry) => entry);
}

/**
 * Summarizes a replicated log at the end of the run: who is leader, how many nodes the leader can
 * reach, and how many entries are committed.
 * @param {Run} run
 */
function logText(run) {
  const { trace, index } = run;
  const tick = trace.header.ticks;
  const n = nonClientCount(trace.header);
  const runningNodes = range(n).filter((id) => !index.faults.isCrashed(tick, id));
  const leaders = runningNodes
    .filter((id) => buildCard({ trace, index, now: tick }, id).isLeader)
    .slice(0, NAMED_LEADERS_MAX)
    .map((id) => {
      const count = runningNodes.filter((other) => !index.faults.isCut(tick, id, other)).length;
      return t('story-leader', {
        node: nodePhrase(trace.header, id),
        epoch: epochText(run, tick, id),
        reach: count === n ? 'all' : 2 * count > n ? 'majority' : 'minority',
        count,
        n,
      });
    });
  return joinSentences(...leaders, t('story-log', { count: committedCount(run, tick) }));
}
