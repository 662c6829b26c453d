// A page that contains the embed and attacks it in every way a page can. It writes the results into
// its own title, as JSON, where the test reads them.

const SCENARIO = 'v=1&alg=om&n=4&t=2&rule=flat&tie=first';
const BRIEF = { ns: 'bivouac', v: 1 };
const wait = (/** @type {number} */ ms) =>
  new Promise((go) => {
    setTimeout(go, ms);
  });

/** @template T @param {() => T} find @returns {Promise<T>} what is found, once it is there */
async function found(find) {
  while (!find()) await wait(50);
  return find();
}

/** @param {string} query @returns {HTMLIFrameElement} */
function frameWith(query) {
  const frame = document.createElement('iframe');
  frame.width = '720';
  frame.height = '480';
  frame.src = `../embed.html?${query}#${SCENARIO}`;
  document.body.append(frame);
  return frame;
}

/** @param {HTMLIFrameElement} frame @returns {Promise<void>} when it says that it is ready */
function ready(frame) {
  return new Promise((resolve) => {
    addEventListener('message', ({ source, data }) => {
      if (source === frame.contentWindow && data.type === 'ready') resolve();
    });
  });
}

/** @param {HTMLIFrameElement} frame @returns {{ port: MessagePort, heard: any[] }} */
function connect(frame) {
  const { port1, port2 } = new MessageChannel();
  /** @type {any[]} */
  const heard = [];
  port1.onmessage = ({ data }) => heard.push(data);
  frame.contentWindow?.postMessage({ ...BRIEF, type: 'hello', nonce: 'n' }, '*', [port2]);
  return { port: port1, heard };
}

/** Sends messages before the embed is connected. @param {Window} target */
function sendInvalidMessages(target) {
  const { port1, port2 } = new MessageChannel();
  const strange = [
    null,
    7,
    '<img src=x onerror=alert(1)>',
    [],
    { ns: 'bivouac' },
    { ...BRIEF, type: 'hello' },
    { ...BRIEF, type: 'load', id: 1, scenario: 'v=1&alg=om&n=9' },
    JSON.parse('{"__proto__":{"type":"hello"},"constructor":1}'),
    new Map([['type', 'hello']]),
  ];
  for (const data of strange) target.postMessage(data, '*');
  target.postMessage({ ...BRIEF, type: 'hello', nonce: 'two' }, '*', [port1, port2]);
  target.postMessage({ ...BRIEF, type: 'hello', nonce: 'x'.repeat(1e6) }, '*', [
    new MessageChannel().port1,
  ]);
}

/** Sends invalid messages on the embed's port. @param {MessagePort} port @param {any[]} heard */
async function misusePort(port, heard) {
  /** @type {any} */
  const circle = {};
  circle.circle = circle;
  const strange = [
    null,
    'play',
    circle,
    new ArrayBuffer(1e6),
    { ...BRIEF, type: 'eval', id: 1 },
    { ...BRIEF, type: 'load', id: 2, scenario: 'a'.repeat(1e6) },
    { ...BRIEF, type: 'load', id: 3, scenario: { toString: 1 } },
    { ...BRIEF, type: 'setTheme', id: 4, theme: '<style>*{display:none}</style>' },
    { ...BRIEF, type: 'setLang', id: 5, lang: '"><script>' },
    { ...BRIEF, type: 'seek', id: 6, t: -1 },
    { ...BRIEF, type: 'speed', id: 7, speed: 1e9 },
    { ...BRIEF, type: 'getSnapshot', id: 8, form: 'html' },
    { ...BRIEF, type: 'constructor', id: 9 },
    { ...BRIEF, type: '__proto__', id: 10 },
    JSON.parse('{"ns":"bivouac","v":1,"type":"play","id":11,"__proto__":{"x":1}}'),
  ];
  for (const data of strange) port.postMessage(data);
  await found(() => heard.some(({ id }) => id === 11));
  const flooded = () => heard.some(({ problem }) => problem?.code === 'E_RATE');
  while (!flooded()) {
    for (let i = 0; i < 500; i++) port.postMessage({ ...BRIEF, type: 'getState', id: 100 });
    await wait(50);
  }
}

/** Asks for the run's result until there is one. There is none before the run has ended, and after
 * too many messages the embed does not answer for a second.
 * @param {MessagePort} port @param {any[]} heard @param {number} id @returns {Promise<any>} */
async function result(port, heard, id) {
  const answer = () => heard.find((one) => one.id === id && one.ok)?.value;
  while (!answer()) {
    port.postMessage({ ...BRIEF, type: 'getResult', id });
    await wait(200);
  }
  return answer();
}

const ours = frameWith('controls=basic');
const foreign = frameWith('origin=https://example.org');
await Promise.all([ready(ours), ready(foreign)]);
sendInvalidMessages(/** @type {Window} */ (ours.contentWindow));
const { port, heard } = connect(ours);
const second = connect(ours);
const refused = connect(foreign);
await result(port, heard, 101);
await misusePort(port, heard);
const { digest } = await result(port, heard, 102);
const replies = heard.filter(({ type }) => type === 'reply');
document.title = JSON.stringify({
  digest,
  greeted: heard.filter(({ type }) => type === 'hello').map(({ nonce }) => nonce),
  second: second.heard.length,
  refused: refused.heard.length,
  carriedOut: replies.filter(({ id, ok }) => ok && id < 100).map(({ id }) => id),
  flooded: replies.some(({ problem }) => problem?.code === 'E_RATE'),
});

export {};
