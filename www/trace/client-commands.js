// Provides queries about the clients of a run and the commands that they sent, such as `put x 1`.

import { dataText, compactDataText } from './fields.js';
import { memoizeWeak } from './memoize.js';
import { tickOf } from './time.js';

/** @import { Header } from '../pkg/types.js' */
/** @import { Data, Tagged } from './fields.js' */
/** @import { Run } from './run.js' */

/**
 * @typedef {object} Command
 * @property {number} client
 * @property {string} operation such as `put x kqz`
 * @property {number} requestedAt the tick of the request
 * @property {number} answeredAt the tick of the answer; Infinity if the command is never answered
 * @property {number | null} answeredBy
 * @property {string} result
 * @property {number} violatedAt the tick of the first violation that involves this command;
 *   Infinity if there is none
 */

/**
 * The number of nodes that are not clients. Clients have the highest ids.
 * @param {Pick<Header, 'n' | 'clients'>} header
 */
export const nonClientCount = ({ n, clients }) => n - clients;

/**
 * Whether a node is a client.
 * @param {Pick<Header, 'n' | 'clients'>} header
 * @param {number} node
 */
export const isClient = (header, node) => node >= nonClientCount(header);

/** @param {Data} operation */
function operationText(operation) {
  const parts = /** @type {Tagged | null} */ (operation)?.tuple ?? [operation];
  return parts.map(compactDataText).join(' ');
}

/**
 * Returns all client commands of a run, in the order in which they were requested.
 * @type {(run: Run) => Command[]}
 */
export const commandHistory = memoizeWeak(({ report: { history = [], violations } }) =>
  history.map((command, index) => {
    const violation = violations.find(({ commands }) => commands?.includes(index));
    return {
      client: command.client,
      operation: operationText(/** @type {Data} */ (command.operation)),
      requestedAt: tickOf({ ms: command.requested_ms }),
      answeredAt: tickOf({ ms: command.answered_ms ?? Infinity }),
      answeredBy: command.answered_by,
      result: compactDataText(/** @type {Data} */ (command.result)) || dataText(''),
      violatedAt: tickOf(violation ?? { ms: Infinity }),
    };
  }),
);

/**
 * The commands that a client has requested up to a tick.
 * @param {Run} run
 * @param {number} client
 * @param {number} tick
 */
export const commandsUpTo = (run, client, tick) =>
  commandHistory(run).filter((command) => command.client === client && command.requestedAt <= tick);

/**
 * Formats the answer that a client has received to a command by the given tick.
 * @param {Command} command
 * @param {number} tick
 * @returns {string} such as `→ None`, or `→ ?` if the command is unanswered at the tick
 */
export const resultText = ({ answeredAt, result }, tick) =>
  `→ ${answeredAt <= tick ? result : '?'}`;

/**
 * A client command with its result at a tick, such as `get x → None`.
 * @param {Command} command
 * @param {number} tick
 * @returns {string}
 */
export const commandText = (command, tick) => `${command.operation} ${resultText(command, tick)}`;
