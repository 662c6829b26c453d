// The verdicts on agreement, validity and termination up to the playhead, and a line of key
// figures.

import { html } from 'lit';
import { plainText } from '../../ui/colored-text.js';
import { renderOnChange } from '../../ui/template.js';
import * as icons from '../../ui/icons.js';
import { failureText } from '../../ui/program-failure.js';
import { startSentence } from '../../ui/vote-sentences.js';
import { networkVerdictsAt, seenAt } from '../../explain/network-verdicts.js';
import { strings } from '../../language/strings.js';
import { verdictsAt } from '../../explain/verdicts.js';

/** @import { Store, Run } from '../../app/store.js' */
/** @import { State } from '../../app/state.js' */
/** @import { Valid } from '../../pkg/types.js' */

/** How long the confirmation of a copy is shown. */
const COPIED_MS = 2500;

const TONE = /** @type {const} */ ({
  held: 'held', reached: 'held', violated: 'violated', capped: 'violated',
  vacuous: 'vacuous', undecided: 'undecided',
});

/** @param {string} name @param {keyof typeof TONE} verdict @param {string} text
 * @param {string} help */
function verdictItem(name, verdict, text, help) {
  const tone = TONE[verdict];
  return html`<li class="verdict-item verdict-${tone}" data-verdict-name=${name}
    data-verdict=${verdict} title=${help}>
    ${icons.verdict[tone]}<span>${text}</span><span class="unseen"> ${help}</span></li>`;
}

/** A verdict speaks of the loyal alone, so it would tell who they are. @param {string} name */
function hiddenVerdict(name) {
  const { undecided } = /** @type {any} */ (strings)[name];
  return verdictItem(name, 'undecided', undecided, strings.verdictHidden);
}

/** @param {State} state @param {Run | null} run */
export function verdicts(state, run) {
  const valid = state.preview?.valid;
  if (run && !run.report.verdict) {
    return html`<ul class="verdicts" aria-label=${strings.verdicts}>${
      verdictItem('error', 'violated', strings.program.noVerdict, failureText(run))}</ul>`;
  }
  if (valid?.traits.payments) return networkVerdicts(state, run);
  if (state.hideTraitors) {
    return html`<ul class="verdicts" aria-label=${strings.verdicts}>${
      ['agreement', 'validity', 'termination'].map(hiddenVerdict)}</ul>`;
  }
  const { agreement, validity, termination } = /** @type {any} */ (run ? verdictsAt(run, state.t)
    : { agreement: 'undecided', validity: 'undecided', termination: 'undecided' });
  const peers = valid?.traits.votes ?? false;
  const texts = /** @type {any} */ (strings);
  const { votes } = texts;
  const help = peers ? votes.verdictHelp[valid?.algorithm ?? ''] : texts.verdictHelp;
  const validityHelp = valid?.traits.editable ? votes.promiseHelp[valid.values.promise]
    : help.validity;
  const exception = valid?.traits.observer ? votes.byObserver
    : peers && valid?.traits.valid === 'order' ? votes.butCommander : '';
  const start = run && peers && validity === 'violated' ? plainText(startSentence(run)) : '';
  return html`<ul class="verdicts" aria-label=${strings.verdicts}>
    ${verdictItem('agreement', agreement, texts.agreement[agreement], help.agreement[agreement])}
    ${verdictItem('validity', validity, (peers ? votes : texts).validity[validity],
      validityHelp[validity] + start)}
    ${verdictItem('termination', termination, (peers ? votes : texts).termination[termination],
      help.termination[termination] + exception)}
  </ul>`;
}

/** The verdicts of a network that passes payments on.
 * @param {State} state @param {Run | null} run */
function networkVerdicts({ t, hideTraitors }, run) {
  const verdictsOf = hideTraitors ? seenAt : networkVerdictsAt;
  const { verdict, verdictHelp } = strings.network;
  return html`<ul class="verdicts" aria-label=${strings.verdicts}>${
    (run?.index.network ? verdictsOf(run, t) : []).map(
      ({ name, what, tone, part, whole }) => {
      if (hideTraitors && ['agreement', 'validity'].includes(name)) return hiddenVerdict(name);
      if (what === 'validity') {
        const help = strings.network.validityHelp[tone];
        return verdictItem(name, tone, verdict.validity[tone], help);
      }
      if (what === 'agreement' || what === 'decisions' || what === 'finals') {
        return verdictItem(name, tone, verdict.agreement[tone], verdictHelp[what][tone]);
      }
      return verdictItem(name, tone, verdict[what](part, whole),
        hideTraitors ? '' : verdictHelp[what]);
    })}</ul>`;
}

/** The condition of the theorem, or the number of loyal peers.
 * @param {Valid} valid @returns {string} */
function boundOf({ traits, n, m, bad, conditions, values }) {
  if (values.rule === 'flat') return strings.flatBound;
  if (traits.commander) return strings.bound(n, m ?? 0, bad.filter((id) => id < n).length);
  const bounds = /** @type {Record<string, (left: number, right: number) => string>} */ (
    strings.votes.bound);
  const known = conditions.find(({ name }) => name in bounds);
  return known ? bounds[known.name](known.left, known.right)
    : strings.votes.loyalOf(n - bad.filter((id) => id < n).length, n);
}

/** @param {State} state @param {Run | null} run @param {(digest: string) => void} copy */
function figures(state, run, copy) {
  const valid = state.preview?.valid;
  if (!valid) return null;
  const digest = run?.report.digest;
  const all = run?.trace.messages.length;
  return html`<p class="figures">
    <span>${boundOf(valid)}</span>
    ${run ? html`<span data-figure="messages">${
      strings.messagesOf(run.index.counts(state.t).arrived, all ?? 0)}</span>` : null}
    ${digest ? html`<button class="digest" data-digest=${digest} title=${strings.copyDigest}
      @click=${() => copy(digest)}>${strings.digest}
      <code>${digest.slice(0, 4)} ${digest.slice(4, 8)}</code></button>` : null}
  </p>`;
}

/**
 * @param {HTMLElement} el
 * @param {Store} store
 * @param {object} services
 * @param {(text: string) => Promise<boolean>} services.copyText
 * @param {(task: () => void, ms: number) => unknown} services.setTimer
 * @returns {() => void} unmount
 */
export function mount(el, store, { copyText, setTimer }) {
  const copy = async (/** @type {string} */ digest) => {
    const message = await copyText(digest) ? strings.copied : digest;
    const notice = { code: 'COPIED', key: null, message };
    store.dispatch({ type: 'notice', notice });
    setTimer(() => store.dispatch({ type: 'dismiss', notice }), COPIED_MS);
  };
  return renderOnChange(el, store, (state) => {
    const run = store.run();
    return html`${verdicts(state, run)}${figures(state, run, copy)}`;
  }, ['t', 'phase', 'preview', 'hideTraitors']);
}
