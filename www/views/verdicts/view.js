// The verdicts on agreement, validity and termination up to the playhead, and a line of key
// figures.

import { html, nothing } from 'lit';
import { builtInName } from '../../i18n/core.js';
import { strings } from '../../i18n/strings.js';
import {
  confirmedAt,
  countItems,
  headsAt,
  heldAt,
  madeBy,
  settling,
} from '../../trace/network-counts.js';
import { UNDECIDED } from '../../trace/timeline.js';
import { plainText } from '../../ui/colored-text.js';
import * as icons from '../../ui/icons.js';
import { nodeNamesOf } from '../../ui/node-names.js';
import { failureText } from '../../ui/program-failure.js';
import { defineView } from '../../ui/view.js';
import { startSentence } from '../../ui/vote-sentences.js';

/** @import { Valid } from '../../pkg/types.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */

/** How many of the nodes that show a failure are named. */
const NAMED_MAX = 3;

const TONE = /** @type {const} */ ({
  held: 'held',
  reached: 'held',
  violated: 'violated',
  capped: 'violated',
  vacuous: 'vacuous',
  undecided: 'undecided',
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

/**
 * The verdict of the core on a property.
 * @param {Run | null} run @param {number} t @param {string} property
 * @param {string | Record<string, string>} text one, or one for each status
 * @param {string | Record<string, string>} help the same
 * @param {{ name?: string, more?: string }} [options] another name in the row, and more help
 */
function propertyItem(run, t, property, text, help, { name = property, more = '' } = {}) {
  const { status, nodes } = run?.index.verdict(t, property) ?? UNDECIDED;
  const pick = (/** @type {typeof text} */ texts) =>
    typeof texts === 'string' ? texts : texts[status];
  const see =
    run && nodes.length > 0
      ? strings.seeNodes(nodes.slice(0, NAMED_MAX).map(nodeNamesOf(run.trace.header).name))
      : '';
  return verdictItem(name, status, pick(text), pick(help) + more + see);
}

/** @param {State} state @param {Run | null} run */
export function verdicts(state, run) {
  const valid = state.preview?.valid;
  if (run && !run.report.verdict) {
    return html`<ul class="verdicts" aria-label=${strings.verdicts}>${verdictItem(
      'error',
      'violated',
      strings.program.noVerdict,
      failureText(run),
    )}</ul>`;
  }
  if (valid?.traits.payments) {
    return html`<ul class="verdicts" aria-label=${strings.verdicts}>${
      run?.index.network ? networkVerdicts(state, run) : null
    }</ul>`;
  }
  if (state.hideTraitors) {
    return html`<ul class="verdicts" aria-label=${strings.verdicts}>${[
      'agreement',
      'validity',
      'termination',
    ].map(hiddenVerdict)}</ul>`;
  }
  const { t } = state;
  const peers = valid?.traits.votes ?? false;
  const texts = /** @type {any} */ (strings);
  const { votes } = texts;
  const help = peers ? votes.verdictHelp[builtInName(valid?.algorithm ?? '')] : texts.verdictHelp;
  const validityHelp = valid?.traits.editable
    ? votes.promiseHelp[valid.values.promise]
    : help.validity;
  const exception = valid?.traits.observer
    ? votes.byObserver
    : peers && valid?.traits.valid === 'order'
      ? votes.butCommander
      : '';
  const start =
    peers && run?.index.verdict(t, 'validity').status === 'violated'
      ? plainText(startSentence(run))
      : '';
  const { validity, termination } = peers ? votes : texts;
  return html`<ul class="verdicts" aria-label=${strings.verdicts}>
    ${propertyItem(run, t, 'agreement', texts.agreement, help.agreement)}
    ${propertyItem(run, t, 'validity', validity, validityHelp, { more: start })}
    ${propertyItem(run, t, 'termination', termination, help.termination, { more: exception })}
  </ul>`;
}

/** The verdicts of a network that passes payments on. @param {State} state @param {Run} run */
function networkVerdicts({ t, hideTraitors }, run) {
  const { verdict: text, verdictHelp: help, validityHelp } = strings.network;
  const status = (/** @type {string} */ property) => run.index.verdict(t, property).status;
  /** @param {string} property @param {Record<string, string>} helps */
  const agreement = (property, helps) =>
    hideTraitors
      ? hiddenVerdict('agreement')
      : propertyItem(run, t, property, text.agreement, helps, { name: 'agreement' });
  /** A count that is not complete is no failure: the run may end at any time.
   * @param {'heads' | 'confirmed' | 'coverage'} name @param {string} property
   * @param {number} part @param {number} whole */
  const count = (name, property, part, whole) =>
    verdictItem(
      name,
      TONE[status(property)] === 'held' ? 'held' : 'undecided',
      text[name](part, whole),
      hideTraitors ? '' : help[name],
    );
  const made = madeBy(run, t).length;
  if (run.index.network?.blocksOnly || (run.index.chain && settling(run, t))) {
    const { same, peers } = headsAt(run, t);
    const heads = count('heads', 'same_chain', same, peers);
    if (run.trace.items.length === 0) return [heads];
    return [
      agreement('agreement', help.finals),
      heads,
      status('no_double_spend') === 'undecided'
        ? null
        : propertyItem(run, t, 'no_double_spend', text.doubleSpend, help.doubleSpend),
      status('finality') === 'violated'
        ? propertyItem(run, t, 'finality', text.reversed, help.reversed)
        : null,
      count('confirmed', 'termination', confirmedAt(run, t), made),
    ];
  }
  if (settling(run, t) && made > 0) {
    if (hideTraitors) return ['agreement', 'validity', 'termination'].map(hiddenVerdict);
    const decided = text.decided(countItems(run, t, 'termination', 'reached'), made);
    return [
      agreement('agreement', help.decisions),
      propertyItem(run, t, 'validity', text.validity, validityHelp),
      propertyItem(run, t, 'termination', decided, help.decided),
    ];
  }
  const { cells, all } = heldAt(run, t);
  return [agreement('convergence', help.agreement), count('coverage', 'delivery', cells, all)];
}

/** The condition of the theorem, or the number of loyal peers.
 * @param {Valid} valid @param {Run | null} run in which more nodes may fail
 * @returns {string} */
function boundOf({ traits, n, m, bad, conditions, values }, run) {
  const faulty = new Set([...bad, ...(run?.trace.header.bad ?? [])].filter((id) => id < n)).size;
  if (values.rule === 'flat') return strings.flatBound;
  if (traits.commander) return strings.bound(n, m ?? 0, bad.length);
  const bounds = /** @type {Record<string, (left: number, right: number) => string>} */ (
    strings.votes.bound
  );
  const known = conditions.find(({ name }) => name in bounds);
  return known ? bounds[known.name](known.left, known.right) : strings.votes.loyalOf(n - faulty, n);
}

/** @param {State} state @param {Run | null} run */
function figures(state, run) {
  const valid = state.preview?.valid;
  if (!valid) return null;
  const digest = run?.report.digest;
  const all = run?.trace.messages.length;
  return html`<p class="figures" data-digest=${digest ?? nothing}>
    <span>${boundOf(valid, run)}</span>
    ${
      run
        ? html`<span data-figure="messages">${strings.messagesOf(
            run.index.counts(state.t).arrived,
            all ?? 0,
          )}</span>`
        : null
    }
    </p>`;
}

export const mount = defineView(({ store }) => ({
  reads: ['t', 'phase', 'preview', 'hideTraitors'],
  render: (state) => html`${verdicts(state, store.run())}${figures(state, store.run())}`,
}));
