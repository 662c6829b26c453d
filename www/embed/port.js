// The frame's end of the connection. It announces that it is ready. Its parent connects once, and
// then sends commands and receives events through a port.

import { isCommand, isHandshake } from '../pkg/messages.js';
import { strings } from '../i18n/strings.js';
import { BYTES_MAX, counter, PER_SECOND, weigh } from './limits.js';

/** @import { Command, Event as FrameEvent, Problem } from '../pkg/messages.js' */

/** @typedef {{ ok: boolean, value: unknown, problem: Problem | null }} Answer */
/** @typedef {FrameEvent extends infer T ? T extends any ? Omit<T, 'ns' | 'v'> : never
 *   : never} News an event without the header that all messages have */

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
const KEPT_MAX = 20;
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
 * @param {MessagePort} port @param {PortOptions} options @param {(news: News) => void} tell
 */
function listen(port, { execute }, tell) {
  const count = counter(() => performance.now());

  /** @param {number | null} id @param {Problem} problem */
  function refuse(id, problem) {
    if (id === null) tell({ type: 'error', problem });
    else tell({ type: 'reply', id, ok: false, value: null, problem });
  }

  port.onmessage = ({ data }) => {
    const seen = count();
    if (seen > PER_SECOND) {
      // Too many messages get one answer a second.
      if (seen === PER_SECOND + 1) {
        refuse(idOf(data), problemOf('E_RATE', strings.embedFrame.tooMany(PER_SECOND)));
      }
      return;
    }
    if (weigh(data, BYTES_MAX) > BYTES_MAX) {
      refuse(idOf(data), problemOf('E_LONG', strings.embedFrame.tooLong(BYTES_MAX)));
    } else if (isCommand(data)) {
      const { id } = data;
      execute(data).then((answer) => tell({ type: 'reply', id, ...answer }));
    } else {
      refuse(idOf(data), problemOf('E_MESSAGE', strings.embedFrame.unsound));
    }
  };
}

/**
 * @param {Window} scope the frame's own
 * @param {PortOptions} options
 * @returns {{ tell: (news: News) => void, announce: (engine: number | null, features: string[]) =>
 * void }} `tell` sends an event; `announce` says that the frame is ready, with the major version of
 * Bivouac and the names of its commands
 */
export function openPort(scope, options) {
  const { parent } = scope;
  /** @type {MessagePort | null} */
  let port = null;
  /** @type {News[]} */
  let kept = [];

  /** @param {News} news */
  function tell(news) {
    if (port) port.postMessage({ ...HEADER, ...news });
    else if (news.type !== 'state' && kept.length < KEPT_MAX) kept.push(news);
  }

  /** @param {MessagePort} given @param {string} nonce */
  function take(given, nonce) {
    port = given;
    listen(port, options, tell);
    tell({ type: 'hello', nonce });
    for (const news of kept) tell(news);
    kept = [];
  }

  /** @param {number | null} engine @param {string[]} features @param {number} [times] */
  function announce(engine, features, times = READY_TIMES) {
    if (port || times === 0) return;
    parent.postMessage({ ...HEADER, type: 'ready', versions: [1], engine, features }, '*');
    options.setTimer(() => announce(engine, features, times - 1), READY_MS);
  }

  if (parent === scope) return { tell() {}, announce() {} };
  scope.addEventListener('message', ({ source, origin, data, ports }) => {
    if (source !== parent || (options.origin && origin !== options.origin)) return;
    if (data === 'slide:start' || data === 'slide:stop') options.slide(data === 'slide:start');
    if (port || ports.length !== 1 || weigh(data, BYTES_MAX) > BYTES_MAX) return;
    if (isHandshake(data) && data.type === 'hello') take(ports[0], data.nonce);
  });
  return { tell, announce };
}
