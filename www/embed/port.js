// The frame's end of the connection. It announces that it is ready. Its parent connects once, and
// then sends commands and receives events through a port. Messages that are too large or too many
// are not read.

import { LINK_MAX } from '../store/link.js';
import { t } from '../i18n/index.js';
import { isCommand, isHandshake } from '../pkg/messages.js';

/** @import { Command, Event as FrameEvent, Problem } from '../pkg/messages.js' */

/** Enough for a command with the longest scenario. */
export const BYTES_MAX = LINK_MAX + 1024;
export const PER_SECOND = 50;
const DEPTH_MAX = 8;

/**
 * Estimates the size of a message as text, in bytes. It stops counting when the size is above
 * `limit`. Anything but plain data counts as infinite.
 * @param {unknown} value @param {number} limit @param {number} [depth]
 * @returns {number}
 */
export function estimateSize(value, limit, depth = 0) {
  if (typeof value === 'string') return value.length + 2;
  if (typeof value !== 'object' || value === null) return typeof value === 'bigint' ? Infinity : 8;
  const plain = Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;
  if (!plain || depth >= DEPTH_MAX) return Infinity;
  let sum = 2;
  for (const key in value) {
    if (sum > limit) return sum;
    sum += key.length + 4 + estimateSize(Reflect.get(value, key), limit - sum, depth + 1);
  }
  return sum;
}

/**
 * @param {() => number} now in milliseconds
 * @returns {() => number} adds one, and returns the count of the present second
 */
export function rateCounter(now) {
  let begins = -Infinity;
  let count = 0;
  return () => {
    if (now() - begins >= 1000) {
      begins = now();
      count = 0;
    }
    return ++count;
  };
}

/** @typedef {{ ok: boolean, value: unknown, problem: Problem | null }} Answer */
/** @typedef {FrameEvent extends infer T ? T extends any ? Omit<T, 'ns' | 'v'> : never
 *   : never} EventBody an event without the header that all messages have */

/**
 * @typedef {object} PortOptions
 * @property {string | undefined} origin the only page that may send commands; undefined: any page
 * @property {(command: Command) => Promise<Answer>} execute
 * @property {(shown: boolean) => void} slide a slide with this frame begins or ends
 * @property {(task: () => void, ms: number) => unknown} setTimer
 */

const READY_MS = 500;
const READY_TIMES = 10;
/** How many events are kept until the parent connects. */
const QUEUE_MAX = 20;
const HEADER = { ns: /** @type {const} */ ('bivouac'), v: /** @type {const} */ (1) };

/** @param {string} code @param {string} message @returns {Problem} */
export const problemOf = (code, message) => ({ code, message, key: null, estimate: null });

/** @param {unknown} data @returns {number | null} the id of the command, if it has one */
function idOf(data) {
  const id = typeof data === 'object' && data !== null ? Reflect.get(data, 'id') : null;
  return Number.isSafeInteger(id) ? id : null;
}

/**
 * Checks the messages on the port before it executes them.
 * @param {MessagePort} port @param {PortOptions} options @param {(event: EventBody) => void} emit
 */
function listen(port, { execute }, emit) {
  const count = rateCounter(() => performance.now());

  /** @param {number | null} id @param {Problem} problem */
  function refuse(id, problem) {
    if (id === null) emit({ type: 'error', problem });
    else emit({ type: 'reply', id, ok: false, value: null, problem });
  }

  port.onmessage = ({ data }) => {
    const seen = count();
    if (seen > PER_SECOND) {
      // Too many messages get one answer a second.
      if (seen === PER_SECOND + 1) {
        refuse(idOf(data), problemOf('E_RATE', t('frame-too-many', { max: PER_SECOND })));
      }
      return;
    }
    if (estimateSize(data, BYTES_MAX) > BYTES_MAX) {
      refuse(idOf(data), problemOf('E_LONG', t('frame-too-long', { max: BYTES_MAX })));
    } else if (isCommand(data)) {
      const { id } = data;
      execute(data).then((answer) => emit({ type: 'reply', id, ...answer }));
    } else {
      refuse(idOf(data), problemOf('E_MESSAGE', t('frame-bad-command')));
    }
  };
}

/**
 * @param {Window} scope the frame's own
 * @param {PortOptions} options
 * @returns {{ emit: (event: EventBody) => void,
 *   announce: (engine: number | null, features: string[]) => void }} `announce` says that the
 *   frame is ready, with the major version of Bivouac and the names of its commands
 */
export function openPort(scope, options) {
  const { parent } = scope;
  /** @type {MessagePort | null} */
  let port = null;
  /** @type {EventBody[]} */
  let queued = [];

  /** @param {EventBody} event */
  function emit(event) {
    if (port) port.postMessage({ ...HEADER, ...event });
    else if (event.type !== 'state' && queued.length < QUEUE_MAX) queued.push(event);
  }

  /** @param {MessagePort} given @param {string} nonce */
  function connect(given, nonce) {
    port = given;
    listen(port, options, emit);
    emit({ type: 'hello', nonce });
    for (const event of queued) emit(event);
    queued = [];
  }

  /** @param {number | null} engine @param {string[]} features @param {number} [times] */
  function announce(engine, features, times = READY_TIMES) {
    if (port || times === 0) return;
    parent.postMessage({ ...HEADER, type: 'ready', versions: [1], engine, features }, '*');
    options.setTimer(() => announce(engine, features, times - 1), READY_MS);
  }

  if (parent === scope) return { emit() {}, announce() {} };
  scope.addEventListener('message', ({ source, origin, data, ports }) => {
    if (source !== parent || (options.origin && origin !== options.origin)) return;
    if (data === 'slide:start' || data === 'slide:stop') options.slide(data === 'slide:start');
    if (port || ports.length !== 1 || estimateSize(data, BYTES_MAX) > BYTES_MAX) return;
    if (isHandshake(data) && data.type === 'hello') connect(ports[0], data.nonce);
  });
  return { emit, announce };
}
