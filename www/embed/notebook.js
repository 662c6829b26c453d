// The widget for notebooks, which anywidget loads: the element <bivouac-scene>, controlled by
// Python. Python sends the text of embed.html once, because a notebook has no address to load it
// from.

import './element.js';

/** @import { BivouacScene } from './element.js' */

/** @typedef {{ get: (name: string) => any, set: (name: string, value: unknown) => void,
 *   save_changes: () => void, send: (content: unknown) => void,
 *   on: (event: string, listener: (content: any) => void) => void,
 *   off: (event: string, listener: (content: any) => void) => void }} Model */

/** The capabilities of the Python class that are attributes of the element. */
const ATTRIBUTES = ['controls', 'view', 'theme', 'lang', 'width', 'height'];

/** @type {Promise<string> | null} */
let page = null;

/** @param {Model} model @returns {Promise<string>} the text of embed.html */
function pageFrom(model) {
  page ??= new Promise((resolve) => {
    /** @param {{ page?: string }} message */
    const listener = (message) => {
      if (message.page === undefined) return;
      model.off('msg:custom', listener);
      resolve(message.page);
    };
    model.on('msg:custom', listener);
    model.send('page');
  });
  return page;
}

/** @param {{ model: Model, el: HTMLElement }} context @returns {Promise<() => void>} */
async function render({ model, el }) {
  const scene = /** @type {BivouacScene} */ (document.createElement('bivouac-scene'));
  scene.page = await pageFrom(model);
  scene.setAttribute('scenario', model.get('scenario'));
  for (const name of ATTRIBUTES) {
    const value = model.get(name);
    if (value !== null) scene.setAttribute(name, String(value));
  }
  // Python has answered, so the scene can replace its picture. The saved notebook keeps that.
  const style = document.createElement('style');
  style.textContent = `img.${CSS.escape(model.get('_picture_class'))} { display: none }`;
  el.append(style, scene);
  return follow(scene, model);
}

/** Sends the state of the frame to Python, and changes by Python to the frame.
 * @param {BivouacScene} scene @param {Model} model @returns {() => void} stop */
function follow(scene, model) {
  /** @type {Record<string, (value: any) => Promise<unknown>>} */
  const commands = {
    scenario: (scenario) => scene.load(scenario),
    t: (t) => scene.seek(t),
    selection: (node) => scene.select(node),
    playing: (playing) => (playing ? scene.play() : scene.pause()),
  };
  /** The last state of the frame. If Python sets the same value, no command is needed.
   * @type {any} */
  let lastState = { scenario: model.get('scenario'), t: 0, selection: null, playing: false };
  scene.addEventListener('bivouac-state', (event) => {
    lastState = /** @type {CustomEvent} */ (event).detail;
    for (const name of Object.keys(commands)) model.set(name, lastState[name]);
    model.save_changes();
  });
  const ends = Object.entries(commands).map(([name, command]) => {
    const listener = () => {
      const value = model.get(name);
      // Python checks a scenario before it sends it. The frame itself shows other errors.
      if (value !== lastState[name]) command(value).catch(() => {});
    };
    listener();
    model.on(`change:${name}`, listener);
    return () => model.off(`change:${name}`, listener);
  });
  return () => ends.forEach((end) => end());
}

export default { render };
