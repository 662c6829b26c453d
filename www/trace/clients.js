// The clients of a run, and the history of their commands.

import { dataText, shortText } from './fields.js';
import { memoizeWeak } from './memoize.js';
import { tickOf } from './time.js';

/** @import { Header } from '../pkg/types.js' */
/** @import { Data, Tagged } from './fields.js' */
/** @import { Run } from './run.js' */

/**
 * @typedef {object} Command
 * @property {number} client
 * @property {string} operation such as `put x kqz`
 * @property {number} requested a tick
 * @property {number} answered a tick; infinite if the command stays open
 * @property {number | null} answeredBy
 * @property {string} result
 * @property {number} violated the tick from which a violation names it; infinite if none does
 */

/**
 * How many nodes are no clients. Clients have the last ids.
 * @param {Pick<Header, 'n' | 'clients'>} header
 */
export const withoutClients = ({ n, clients }) => n - clients;

/**
 * @param {Pick<Header, 'n' | 'clients'>} header
 * @param {number} node
 */
export const isClient = (header, node) => node >= withoutClients(header);

/** @param {Data} operation */
function operationText(operation) {
  const parts = /** @type {Tagged | null} */ (operation)?.tuple ?? [operation];
  return parts.map(shortText).join(' ');
}

/** @type {(run: Run) => Command[]} in the order of their requests */
export const historyOf = memoizeWeak(({ report: { history = [], violations } }) =>
  history.map((command, index) => {
    const violation = violations.find(({ commands }) => commands?.includes(index));
    return {
      client: command.client,
      operation: operationText(/** @type {Data} */ (command.operation)),
      requested: tickOf({ ms: command.requested_ms }),
      answered: tickOf({ ms: command.answered_ms ?? Infinity }),
      answeredBy: command.answered_by,
      result: shortText(/** @type {Data} */ (command.result)) || dataText(''),
      violated: tickOf(violation ?? { ms: Infinity }),
    };
  }),
);

/**
 * The commands that a client has requested up to a tick.
 * @param {Run} run
 * @param {number} client
 * @param {number} tick
 */
export const commandsOf = (run, client, tick) =>
  historyOf(run).filter((command) => command.client === client && command.requested <= tick);

/**
 * @param {Command} command
 * @param {number} tick
 * @returns {string} such as `→ None`, or `→ ?` while it is open
 */
export const resultText = ({ answered, result }, tick) => `→ ${answered <= tick ? result : '?'}`;

/**
 * @param {Command} command
 * @param {number} tick
 * @returns {string} such as `get x → None`
 */
export const commandText = (command, tick) => `${command.operation} ${resultText(command, tick)}`;
