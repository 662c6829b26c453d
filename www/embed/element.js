// The element <bivouac-scene>: a frame with embed.html in it. Its methods send commands to the
// frame and return promises. This is a plain script that works without the rest of the site.

import { isEvent, isHandshake, parameters } from '../pkg/messages.js';

/** @import { Command, Event as FrameEvent, Problem, Result, Status } from '../pkg/messages.js' */

const HEADER = { ns: 'bivouac', v: 1 };
const SANDBOX = 'allow-scripts allow-popups allow-downloads';
const ALLOW = 'fullscreen; clipboard-write';
/** How long a frame may take to start. */
const START_MS = 30_000;
const ANSWER_MS = 30_000;
const SIZE = { width: 720, height: 480 };
/** Attributes that become commands. If any other attribute changes, the frame starts again. */
const LIVE = /** @type {const} */ ({
  scenario: { type: 'load', field: 'scenario' },
  theme: { type: 'setTheme', field: 'theme' },
  lang: { type: 'setLang', field: 'lang' },
  speed: { type: 'speed', field: 'speed' },
});
/** embed.html lies in the folder above this script's own. */
const HOME = new URL(
  '../embed.html',
  /** @type {HTMLScriptElement | null} */ (document.currentScript)?.src || document.baseURI,
).href;

/** Why a command was not carried out. */
class BivouacError extends Error {
  /** @param {Problem} problem */
  constructor({ code, message, key, estimate }) {
    super(message);
    this.name = 'BivouacError';
    Object.assign(this, { code, key, estimate });
  }
}

/** @param {string} code @param {string} message */
const errorOf = (code, message) => new BivouacError({ code, message, key: null, estimate: null });

/** Adds a meta element with the parameters to a page that has no address.
 * @param {string} page @param {string} request */
function withRequest(page, request) {
  const content = request.replaceAll('&', '&amp;').replaceAll('"', '&quot;');
  return page.replace('</title>', () => `</title><meta name="bivouac" content="${content}">`);
}

/** @typedef {{ resolve: (value: any) => void, reject: (reason: Error) => void,
 *   timer: any }} PendingCommand */

/** The connection to a frame: sends commands and receives answers and events. */
class Connection {
  /** @type {Map<number, PendingCommand>} */
  #pending = new Map();
  #last = 0;
  #port;

  /** @param {MessagePort} port @param {(frameEvent: FrameEvent) => void} onEvent */
  constructor(port, onEvent) {
    this.#port = port;
    port.onmessage = ({ data }) => {
      if (!isEvent(data)) return;
      if (data.type === 'reply') this.#settle(data);
      else onEvent(data);
    };
  }

  /** @param {string} type @param {object} fields @returns {Promise<any>} */
  ask(type, fields) {
    const id = ++this.#last;
    return new Promise((resolve, reject) => {
      const late = () =>
        this.#settle({
          id,
          ok: false,
          value: null,
          problem: {
            code: 'E_SILENT',
            message: 'The frame did not answer within 30 s.',
            key: null,
            estimate: null,
          },
        });
      this.#pending.set(id, { resolve, reject, timer: setTimeout(late, ANSWER_MS) });
      this.#port.postMessage({ ...HEADER, type, id, ...fields });
    });
  }

  /** @param {Pick<Extract<FrameEvent, { type: 'reply' }>, 'id' | 'ok' | 'value'
   * | 'problem'>} reply */
  #settle({ id, ok, value, problem }) {
    const asked = this.#pending.get(id);
    if (!asked) return;
    this.#pending.delete(id);
    clearTimeout(asked.timer);
    if (ok || !problem) asked.resolve(value);
    else asked.reject(new BivouacError(problem));
  }

  close() {
    this.#port.close();
    for (const id of [...this.#pending.keys()]) {
      this.#settle({
        id,
        ok: false,
        value: null,
        problem: { code: 'E_GONE', message: 'The frame is gone.', key: null, estimate: null },
      });
    }
  }
}

export class BivouacScene extends HTMLElement {
  static observedAttributes = [
    'scenario',
    'auto-height',
    'width',
    'height',
    'title',
    'src',
    ...Object.keys(parameters),
  ];

  /** The text of embed.html, for pages that have no address to load it from.
   * @type {string | null} */
  page = null;
  /** @type {HTMLIFrameElement | null} */
  #frame = null;
  /** @type {Connection | null} */
  #connection = null;
  /** @type {Promise<Connection>} */
  #connected;
  /** @type {(connection: Connection) => void} */
  #setConnected = () => {};
  #isBuildPlanned = false;
  /** @type {(event: MessageEvent) => void} */
  #onMessage = (event) => this.#connect(event);

  constructor() {
    super();
    this.#connected = this.#nextConnection();
  }

  connectedCallback() {
    window.addEventListener('message', this.#onMessage);
    this.#build();
  }

  disconnectedCallback() {
    window.removeEventListener('message', this.#onMessage);
    this.#disconnect();
    this.#frame?.remove();
    this.#frame = null;
  }

  /** @param {string} name @param {string | null} before @param {string | null} value */
  attributeChangedCallback(name, before, value) {
    if (!this.#frame || before === value) return;
    const live =
      Object.hasOwn(LIVE, name) && value !== null && this.#connection
        ? LIVE[/** @type {keyof typeof LIVE} */ (name)]
        : null;
    if (live) {
      const given = name === 'speed' ? Number(value) : value;
      this.#ask(live.type, { [live.field]: given }).catch(() => {});
    } else if (['width', 'height', 'title'].includes(name)) {
      this.#applySize();
    } else if (!this.#isBuildPlanned) {
      this.#isBuildPlanned = true;
      queueMicrotask(() => {
        this.#isBuildPlanned = false;
        if (this.isConnected) this.#build();
      });
    }
  }

  /** @param {string} scenario @param {number} [at] a tick @returns {Promise<Status>} */
  load(scenario, at) {
    return this.#ask('load', at === undefined ? { scenario } : { scenario, at });
  }
  /** @param {Result[]} results as in the event `lesson` @returns {Promise<null>} */
  restore(results) {
    return this.#ask('restore', { results });
  }
  /** @returns {Promise<Status>} */
  play() {
    return this.#ask('play');
  }
  /** @returns {Promise<Status>} */
  pause() {
    return this.#ask('pause');
  }
  /** @param {1 | -1} [by] @returns {Promise<Status>} */
  step(by = 1) {
    return this.#ask('step', { by });
  }
  /** @param {number} t a tick @returns {Promise<Status>} */
  seek(t) {
    return this.#ask('seek', { t });
  }
  /** @param {number | null} node its id @returns {Promise<Status>} */
  select(node) {
    return this.#ask('select', { node });
  }
  /** @returns {Promise<Status>} */
  reset() {
    return this.#ask('reset');
  }
  /** @param {number} speed @returns {Promise<Status>} */
  setSpeed(speed) {
    return this.#ask('speed', { speed });
  }
  /** @returns {Promise<Status>} */
  getState() {
    return this.#ask('getState');
  }
  getResult() {
    return this.#ask('getResult');
  }
  /** @param {'svg' | 'csv' | 'json'} form @returns {Promise<string>} */
  getSnapshot(form) {
    return this.#ask('getSnapshot', { form });
  }
  /** @param {string} theme @returns {Promise<null>} */
  setTheme(theme) {
    return this.#ask('setTheme', { theme });
  }
  /** @param {string} lang @returns {Promise<null>} */
  setLang(lang) {
    return this.#ask('setLang', { lang });
  }

  /** @param {Command['type']} type @param {object} [fields] @returns {Promise<any>} */
  async #ask(type, fields = {}) {
    return (await this.#connected).ask(type, fields);
  }

  /** @returns {Promise<Connection>} the next one; it fails if the frame does not start in time */
  #nextConnection() {
    /** @type {Promise<Connection>} */
    const taken = new Promise((resolve, reject) => {
      const late = () => reject(errorOf('E_SILENT', 'The frame did not start within 30 s.'));
      const timer = setTimeout(late, START_MS);
      this.#setConnected = (connection) => {
        clearTimeout(timer);
        resolve(connection);
      };
    });
    taken.catch(() => {});
    return taken;
  }

  #disconnect() {
    if (!this.#connection) return;
    this.#connection.close();
    this.#connection = null;
    this.#connected = this.#nextConnection();
  }

  /** Creates the frame, or replaces it. */
  #build() {
    this.#disconnect();
    this.#frame?.remove();
    const frame = document.createElement('iframe');
    frame.setAttribute('sandbox', SANDBOX);
    frame.allow = ALLOW;
    frame.loading = 'lazy';
    frame.style.setProperty('border', '0');
    frame.style.setProperty('display', 'block');
    frame.style.setProperty('max-width', '100%');
    this.style.setProperty('display', 'block');
    const { href, search, hash } = this.#address();
    if (this.page === null) frame.src = href;
    else frame.srcdoc = withRequest(this.page, search.slice(1) + hash);
    this.#frame = frame;
    this.#applySize();
    this.append(frame);
  }

  #applySize() {
    if (!this.#frame) return;
    const { width, height } = SIZE;
    this.#frame.title = this.title || 'Bivouac';
    this.#frame.width = this.getAttribute('width') ?? String(width);
    this.#frame.height = this.getAttribute('height') ?? String(height);
  }

  /** @returns {URL} the address of embed.html with the attributes as parameters */
  #address() {
    const address = new URL(this.getAttribute('src') ?? HOME, document.baseURI);
    for (const name of Object.keys(parameters)) {
      const value = this.getAttribute(name);
      if (value !== null) address.searchParams.set(name, value);
    }
    if (this.hasAttribute('auto-height')) address.searchParams.set('resize', 'auto');
    // A page that is a local file or in a sandbox has no origin.
    if (location.protocol.startsWith('http')) address.searchParams.set('origin', location.origin);
    const scenario = this.getAttribute('scenario');
    return scenario === null ? address : new URL(`#${scenario}`, address);
  }

  /** Offers a connection when the frame is ready. A busy frame says so several times and takes only
   * the first offer, so a connection counts when the frame answers on it.
   * @param {MessageEvent} event */
  #connect({ source, data }) {
    if (!this.#frame || source !== this.#frame.contentWindow) return;
    if (!isHandshake(data) || data.type !== 'ready' || !data.versions.includes(1)) return;
    const { port1, port2 } = new MessageChannel();
    const nonce = String(crypto.getRandomValues(new Uint32Array(1))[0]);
    const connection = new Connection(port1, (frameEvent) => {
      if (source === this.#frame?.contentWindow) this.#onEvent(frameEvent, nonce, connection);
    });
    this.#frame.contentWindow?.postMessage({ ...HEADER, type: 'hello', nonce }, '*', [port2]);
    this.#engine = data.engine;
  }

  /** @type {number | null} */
  #engine = null;

  /** @param {FrameEvent} frameEvent @param {string} nonce @param {Connection} connection */
  #onEvent(frameEvent, nonce, connection) {
    const { ns, v, type, ...detail } = /** @type {any} */ (frameEvent);
    if (type === 'hello') {
      if (detail.nonce !== nonce) return;
      this.#disconnect();
      this.#connection = connection;
      this.#setConnected(connection);
      this.#emit('ready', { engine: this.#engine });
      return;
    }
    if (type === 'resize' && this.hasAttribute('auto-height') && this.#frame) {
      this.#frame.height = String(detail.height);
    }
    this.#emit(type, detail.state ?? detail.outcome ?? detail.lesson ?? detail.problem ?? detail);
  }

  /** @param {string} type @param {unknown} detail */
  #emit(type, detail) {
    this.dispatchEvent(new CustomEvent(`bivouac-${type}`, { bubbles: true, detail }));
  }
}

if (!customElements.get('bivouac-scene')) customElements.define('bivouac-scene', BivouacScene);
