// What the predicates of remarks can ask about a moment of a run. All answers come from the record
// that the CLI prints, and none from the page.

/** @import { Message, RunRecord } from '../../claims/record.js' */

/** @typedef {ReturnType<typeof momentOf>} Moment */
/**
 * `now` is the first or the last moment at which the remark is shown. `then` is always the last,
 * for remarks about what happens meanwhile.
 * @typedef {{ now: Moment, then: Moment, end: Moment, worlds: Moment[] }} Context
 */
/** @typedef {Record<string, (context: Context) => unknown>} Predicates by the English remark */

/**
 * @param {RunRecord} record
 * @param {number} tick
 */
export function momentOf(record, tick) {
  /** @type {(valueOf: (node: number) => unknown) => string} one item for each node, or a dash */
  const byNode = (valueOf) => record.nodes.map((node) => valueOf(node) ?? '-').join('');
  /** @type {(node: number, ...kinds: string[]) => import('../../claims/record.js').Event[]} */
  const eventsAt = (node, ...kinds) =>
    record.upTo(tick, ...kinds).filter((event) => event.node === node);
  /** @type {(like: Partial<Message>) => Message[]} */
  const sent = (like) =>
    record.messages.filter(
      (/** @type {any} */ message) =>
        message.departed <= tick &&
        Object.entries(like).every(([key, value]) => `${message[key]}` === `${value}`),
    );
  return {
    record,
    tick,
    byNode,
    eventsAt,
    /** The messages that have left so far, and have these properties. */
    sent,
    /** @type {typeof sent} those of them that have arrived */
    heard: (like) => sent({ ...like, outcome: 'arrive' }).filter(({ ended }) => ended <= tick),
    /** @type {(node: number, name: string) => any} */
    field: (node, name) => record.field(tick, node, name),
    /** @type {(...kinds: string[]) => string} the value of each node's last such event */
    values: (...kinds) => byNode((node) => eventsAt(node, ...kinds).at(-1)?.value),
    /** The ids of the crashed nodes, as in `34`. */
    crashed: () => record.nodes.filter((node) => record.isCrashed(tick, node)).join(''),
    /** The ids of the Byzantine nodes, as in `06`. */
    liars: () => record.nodes.filter((node) => record.isByzantine(tick, node)).join(''),
    /** @type {(node: number) => number[]} */
    neighbours: (node) =>
      record.edges?.flatMap(([a, b]) => (a === node ? b : b === node ? a : [])) ??
      record.nodes.filter((other) => other !== node),
  };
}

/**
 * Messages as sender, receiver and value, sorted: `01a 02b`.
 * @param {Message[]} messages
 */
export const brief = (messages) =>
  messages
    .map(({ from, to, value }) => `${from}${to}${value ?? ''}`)
    .sort()
    .join(' ');

/**
 * The values of messages, sorted: `aar`.
 * @param {{ value: string }[]} messages
 */
export const tally = (messages) =>
  messages
    .map(({ value }) => value)
    .sort()
    .join('');

/**
 * @param {Iterable<unknown>} items
 * @param {unknown} wanted
 */
export const count = (items, wanted) => [...items].filter((item) => item === wanted).length;
