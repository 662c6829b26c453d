// The games “Find the traitor” and “Be the traitor”.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { drawText } from '../markdown/draw.js';
import { fullName } from '../ui/names.js';
import { orderLabel, orderNumber } from '../ui/values.js';
import { pendingMessages } from '../store/fault-schedule.js';
import { subjectOf } from '../ui/fault-menus.js';
import { answerButton, outcome } from './templates.js';
import { listOf, withParams } from '../trace/scenario.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */
/** @import { State } from '../store/state.js' */
/** @import { MessageGroup, PendingMessage } from '../store/fault-schedule.js' */
/** @import { Accusation } from './parse.js' */
/** @import { LessonControl } from './control.js' */

// Writes the games “Find the traitor” and “Be the traitor” as texts of lessons. The same number
// always gives the same game. So the date gives everybody the same puzzle of the day.

/** @param {'accuse' | 'lies'} game @param {string} run @param {string} [attributes] of its task
 * @param {string} [note] about this run */
const gameText = (game, run, attributes = '', note = '') => `# ${t(`game-${game}`)}

${t(`game-${game}.hook`)}

## ${t(`game-${game}.heading`)}

::run{scenario="${run}"}

${note} ${t(`game-${game}.text`)}

:::${game}${attributes}
${t(`game-${game}.task`)}

---

${t(`game-${game}.reached`)}
:::
`;

const GENERALS = 'v=1&alg=om&messengers=each';

/** Find the traitor. @param {number} number @returns {string} */
export function accuseText(number) {
  const n = 4 + (number % 3);
  const traitor = Math.floor(number / 3) % n;
  const order = number % 2 === 0 ? 'a' : 'r';
  const run = withParams(GENERALS, { n, m: 1, bad: [traitor], adv: 'random', order, seed: number });
  return gameText('accuse', run);
}

/** Be the traitor. If nobody passes the order on, a lying commander alone can make the others
 * disagree. Otherwise it needs a second traitor. @param {number} number @returns {string} */
export function liesText(number) {
  const n = 4 + (number % 4);
  const helper = Math.floor(number / 4) % n;
  const traitors = helper === 0 ? { m: 0, bad: [0] } : { m: 1, bad: [0, helper] };
  const run = withParams(GENERALS, { n, ...traitors, adv: 'honest' });
  const note = t(helper === 0 ? 'game-lies.no-relay' : 'game-lies.two-traitors');
  return gameText('lies', run, '{against="agreement"}', note);
}

/** The puzzle of the day. @param {Date} date @returns {string} */
export function textOfDay(date) {
  const number = (date.getFullYear() * 100 + date.getMonth() + 1) * 100 + date.getDate();
  return (number % 2 === 0 ? accuseText : liesText)(number);
}

/** @param {Crypto} crypto @returns {number} */
export const randomNumber = (crypto) => crypto.getRandomValues(new Uint32Array(1))[0];

// Which choices of traitors fit what the messages of a run show. A loyal general passes on what it
// heard, and a loyal commander sends its order. So whoever sent something else, or nothing, is a
// traitor; a traitor who did what a loyal general does cannot be told from one.

/** @typedef {{ fits: boolean, fitting: number, all: number }} AccusationCheck  how many choices of
 *   as many traitors fit, of how many */

/** @param {number} n @param {number} k @returns {number} how many ways to choose k of n */
function choose(n, k) {
  let ways = 1;
  for (let i = 1; i <= k; i += 1) ways = (ways * (n - k + i)) / i;
  return k < 0 || k > n ? 0 : Math.round(ways);
}

/** @param {Pick<Run, 'trace' | 'index'>} run @returns {Set<number>} who did not do as a loyal
 *   general does */
function exposed({ trace: { header, messages }, index }) {
  const silent = header.outcomes.indexOf('withheld');
  const found = new Set(Array.from(index.lies, (id) => messages.from[id]));
  messages.outcome.forEach((outcome, id) => {
    if (outcome === silent) found.add(messages.from[id]);
  });
  return found;
}

/** @param {Pick<Run, 'trace' | 'index'>} run @param {readonly number[]} accused
 * @returns {AccusationCheck} */
export function checkAccusation(run, accused) {
  const { n, bad } = run.trace.header;
  const liars = exposed(run);
  return {
    fits: accused.length === bad.length && [...liars].every((id) => accused.includes(id)),
    fitting: choose(n - liars.size, bad.length - liars.size),
    all: choose(n, bad.length),
  };
}

// The game “Find the traitor”: the roles are hidden, and the reader watches the run and chooses the
// traitors. Then the page says how many choices fit the messages, and who the traitors were.

/** The generals who are accused now. @param {Record<string, string>} settings */
const accusedIn = ({ accused = '' }) => listOf(accused).map(Number);

/** @param {Accusation} accusation @param {Store} store */
export function accusePart(accusation, store) {
  const state = store.state();
  const run = state.phase === 'ready' ? store.run() : null;
  if (!run || !state.lesson) return nothing;
  const { phase, settings } = state.lesson;
  const accused = accusedIn(settings);
  const isOver = phase === 'done';
  const toggle = (/** @type {number} */ node) => {
    const others = accused.filter((one) => one !== node);
    const next = others.length < accused.length ? others : [...others, node];
    store.dispatch({ type: 'lesson', change: { settings: { accused: next.join('.') } } });
  };
  const end = () => store.dispatch({ type: 'lesson', change: { phase: 'done' } });
  const suspects = Array.from({ length: state.n }, (_, node) => {
    const button = { value: node, isChosen: accused.includes(node), disabled: isOver };
    return answerButton(fullName(state, node), button, () => toggle(node));
  });
  const result = isOver ? reveal(accusation, checkAccusation(run, accused), state) : nothing;
  const submit = html`<div><button class="primary" data-action="accuse" @click=${end}
    ?disabled=${accused.length !== state.bad.length}>${t('game-accuse-submit')}</button></div>`;
  return html`<div class="lesson-question">${drawText(accusation.text)}</div>
    <p>${t('game-accuse-count', { count: state.bad.length })}</p>
    <ul class="answers suspects">${suspects}</ul>
    ${isOver ? nothing : submit}
    <div role="status">${result}</div>`;
}

/** @param {Accusation} accusation @param {AccusationCheck} check @param {State} state */
function reveal({ reached }, { fits, fitting, all }, state) {
  const names = state.bad.map((node) => fullName(state, node)).join(', ');
  const body = html`<p>${t('game-accuse-fitting', { fitting, all })}
    ${t('game-accuse-were', { names })}</p>${drawText(reached)}`;
  return outcome(fits, t(fits ? 'game-accuse-fits' : 'game-accuse-does-not-fit'), body);
}

// The game “Be the traitor”: each message of the traitors is a button that makes it a lie, or true
// again.

/** @param {Store} store @param {LessonControl} control
 * @returns {(state: State) => unknown} the messages, and how many lies there are */
export function createLies(store, control) {
  /** The buttons stay while the next run is computed. @type {Run | null} */
  let run = null;

  /** @param {string[]} lies @param {PendingMessage} message */
  function flip(lies, { target, says, scripted }) {
    const others = lies.filter((lie) => lie !== `${target}-${says}`);
    const next = scripted ? others : [...lies, `${target}-${says === 'a' ? 'r' : 'a'}`];
    control.change({ say: next.join('.') });
  }

  /** @param {Run} now @param {string[]} lies @param {MessageGroup} group */
  function messages(now, lies, group) {
    const name = (/** @type {number} */ node) => fullName(store.state(), node);
    const buttons = group.lines.map((line) => {
      const label = html`<span>${name(line.to)}</span> ${orderLabel(orderNumber(line.says))}`;
      return answerButton(label, { value: line.target, isChosen: line.scripted }, () =>
        flip(lies, line),
      );
    });
    return html`<fieldset class="lie-form">
      <legend>${name(group.path[group.path.length - 1])} · ${subjectOf(now, group)}</legend>
      <ul class="answers">${buttons}</ul></fieldset>`;
  }

  return (state) => {
    run = (state.phase === 'ready' ? store.run() : null) ?? run;
    if (!run || !state.lesson) return nothing;
    const now = run;
    const { settings, answer } = state.lesson;
    const lies = listOf(settings.say);
    const groups = now.trace.header.bad.flatMap((node) => pendingMessages(now, node, 0));
    return html`<div class="lies">${groups.map((group) => messages(now, lies, group))}</div>
      <p class="small" data-figure="lies">${t('game-lies-count', { lies: lies.length })}
        ${answer && t('game-lies-fewest', { fewest: answer })}</p>`;
  };
}
