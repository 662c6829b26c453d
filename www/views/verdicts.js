// The verdicts of the core up to the playhead, and a line of key figures.

import { html, nothing } from 'lit';
import { propertyName, violationText } from '../i18n/core.js';
import { formatPercent, has, t } from '../i18n/index.js';
import {
  confirmedAt,
  countItems,
  headsAt,
  heldAt,
  madeBy,
  settling,
} from '../trace/network-counts.js';
import { isCustom } from '../trace/run.js';
import { faultyCount, nodeNamesOf } from '../ui/names.js';
import { plainText } from '../ui/values.js';
import { sentences } from '../ui/events.js';
import * as icons from '../ui/icons.js';
import { failureText } from '../ui/notices.js';
import { defineView } from '../ui/view.js';
import { inputsText, validityKindOf } from './narration/ending.js';
import { formatOf } from './stage/cards/content.js';
import { committedBy, isReplicatedLog, logHistory } from './stage/cards/logs.js';
import { hasStates } from '../trace/node-state.js';
import { valueName } from '../trace/votes.js';
import { valueStyle } from '../draw/values.js';

/** @import { Status, Valid } from '../pkg/types.js' */
/** @import { State } from '../store/state.js' */
/** @import { Run } from '../trace/run.js' */
/** @typedef {{ name: string, status: Status, label: string, help: string }} Badge */

const CONSENSUS = ['agreement', 'validity', 'termination'];
/** How many of the nodes that show a violation are named. */
const NAMED_MAX = 3;

/** @param {Status} status */
const toneOf = (status) =>
  status === 'reached' ? 'held' : status === 'capped' ? 'violated' : status;

/** @param {string} name @returns {Badge} */
function undecided(name) {
  const label = t(`verdict-${name}`, { status: 'undecided' });
  return { name, status: 'undecided', label, help: '' };
}

/**
 * The verdict on a property. It counts only honest nodes.
 * @param {State} state @param {Run} run @param {string} property as the core names it
 * @param {string} [definition] `property-DEFINITION` explains it @returns {Badge}
 */
function propertyBadge(state, { trace, index }, property, definition = property, note = '') {
  const name = property === 'convergence' ? 'agreement' : property;
  const { status, nodes } = index.verdict(state.t, property);
  const first = valueStyle(valueName(trace.header, 0) ?? '').letter;
  const id = `property-${definition}`;
  const names = nodes.slice(0, NAMED_MAX).map(nodeNamesOf(trace.header).name).join(', ');
  const help = sentences(
    t(id, { first }),
    t(`${has(`${id}.${status}`) ? id : 'verdict-status'}.${status}`, { first }),
    note,
    names && t('verdict-nodes', { nodes: names }),
  );
  return { name, status, label: t(`verdict-${name}`, { status, definition }), help };
}

/** Whether the chain of the merchant pays for all that it has shipped.
 * @param {Run} run @param {number} tick @returns {Badge | null} */
function merchantBadge({ index: { ledger } }, tick) {
  if (!ledger) return null;
  const sold = ledger.entries(tick).filter(({ shipped }) => shipped);
  const isPaid = !sold.some(({ unpaid }) => unpaid);
  const status = sold.length === 0 ? 'undecided' : isPaid ? 'held' : 'violated';
  const [label, help] = [t('verdict-merchant', { status }), t('verdict-merchant.help')];
  return { name: 'merchant', status, label, help };
}

/** @param {State} state @param {Run} run @returns {Badge[]} */
function networkBadges(state, run) {
  const { t: tick } = state;
  const statusOf = (/** @type {string} */ property) => run.index.verdict(tick, property).status;
  /** A count that is not complete is no violation: the run may end at any time.
   * @type {(name: string, property: string, count: number, all: number) => Badge} */
  const progress = (name, property, count, all) => ({
    name,
    status: toneOf(statusOf(property)) === 'held' ? 'held' : 'undecided',
    label: t(`verdict-${name}`, { count, all, share: formatPercent(count / Math.max(all, 1)) }),
    help: t(`verdict-${name}.help`),
  });
  const made = madeBy(run, tick).length;
  if (run.index.network?.blocksOnly || (run.index.chain && settling(run, tick))) {
    const { same, peers } = headsAt(run, tick);
    const heads = progress('heads', 'same_chain', same, peers);
    if (run.trace.items.length === 0) return [heads];
    return [
      propertyBadge(state, run, 'agreement', 'chain-agreement'),
      heads,
      statusOf('no_double_spend') === 'undecided'
        ? []
        : propertyBadge(state, run, 'no_double_spend'),
      statusOf('finality') === 'violated' ? propertyBadge(state, run, 'finality') : [],
      progress('confirmed', 'termination', confirmedAt(run, tick), made),
      merchantBadge(run, tick) ?? [],
    ].flat();
  }
  if (settling(run, tick) && made > 0) {
    const [agreement, validity, termination] = CONSENSUS.map((name) =>
      propertyBadge(state, run, name, `payments-${name}`),
    );
    const count = countItems(run, tick, 'termination', 'reached');
    termination.label = t('verdict-decided', { count, all: made });
    return [agreement, validity, termination];
  }
  const { cells, all } = heldAt(run, tick);
  return [propertyBadge(state, run, 'convergence'), progress('coverage', 'delivery', cells, all)];
}

/** The property of the fault model that the run has violated by now, if any.
 * @param {State} state @param {Run} run @returns {Badge[]} */
function violationBadges({ t: tick }, { trace, report: { violation } }) {
  if (!violation || tick < Math.min(violation.t, trace.header.ticks)) return [];
  const label = t('verdict-violation', { property: propertyName(violation) });
  return [{ name: 'violation', status: 'violated', label, help: violationText(violation) }];
}

/** A replicated log is judged by the states that its nodes show, not by a decision.
 * @param {State} state @param {Run} run @returns {Badge[]} */
function logBadges({ t: tick }, run) {
  const { conflict, twoLeaders } = logHistory(run);
  const { epochName: epoch, hasRole } = formatOf(run.trace);
  const count = committedBy(run, tick);
  const isKnown = hasStates(run.trace, tick);
  /** @param {string} name @param {Status} known @returns {Badge} */
  const badge = (name, known) => {
    const status = known === 'held' && !isKnown ? 'undecided' : known;
    const label = t(`verdict-log-${name}`, { status, epoch, count });
    return { name, status, label, help: t(`verdict-log-${name}.help`, { epoch }) };
  };
  return [
    ...(epoch && hasRole ? [badge('leaders', twoLeaders <= tick ? 'violated' : 'held')] : []),
    badge('entries', conflict <= tick ? 'violated' : 'held'),
    ...(isKnown ? [badge('committed', count > 0 ? 'held' : 'undecided')] : []),
  ];
}

/** @param {State} state @param {Run | null} run @returns {Badge[]} */
function badges(state, run) {
  if (!run)
    return state.preview?.valid?.capabilities.payments
      ? []
      : CONSENSUS.map((name) => undecided(name));
  if (!run.report.verdict) {
    return [
      { name: 'error', status: 'violated', label: t('verdict-error'), help: failureText(run) },
    ];
  }
  const { network, votes, verdict } = run.index;
  if (network) return networkBadges(state, run);
  if (isReplicatedLog(run.trace)) return [...violationBadges(state, run), ...logBadges(state, run)];
  if (isCustom(run.trace)) return violationBadges(state, run);
  if (!votes) return CONSENSUS.map((name) => propertyBadge(state, run, name, `generals-${name}`));
  const { observer, valid } = run.trace.header.capabilities;
  const inputs = verdict(state.t, 'validity').status === 'violated' ? inputsText(run, votes) : '';
  const exception = sentences(
    observer && t('property-termination.observer'),
    valid === 'order' && t('property-termination.order'),
  );
  return [
    propertyBadge(state, run, 'agreement'),
    propertyBadge(state, run, 'validity', validityKindOf(run), plainText(inputs)),
    propertyBadge(state, run, 'termination', 'termination', exception),
  ];
}

/** @param {State} state @param {Run | null} run */
export function verdicts(state, run) {
  const items = badges(state, run).map(
    ({ name, status, label, help }) => html`<li class="verdict-item verdict-${toneOf(status)}"
      data-verdict-name=${name} data-verdict=${status} title=${help}>
      ${icons.verdict[toneOf(status)]}<span>${label}</span><span class="unseen"> ${help}</span>
    </li>`,
  );
  return html`<ul class="verdicts" aria-label=${t('verdict-list')}>${items}</ul>`;
}

/** The condition of the theorem, or else the number of honest peers.
 * @param {Valid} valid @param {number} faulty */
export function boundText({ n, m, conditions, values }, faulty) {
  if (values.rule === 'flat') return t('verdict-flat');
  if (m !== null) {
    const bound = `n = ${n} ${n > 3 * m ? '≥' : '<'} 3·${m} + 1`;
    return faulty > m ? t('verdict-too-many', { bound, faulty, m }) : bound;
  }
  for (const { name, left, right, holds } of conditions) {
    const factor = /^n>=(\d)f\+1$/.exec(name)?.[1];
    if (factor) return `n = ${left} ${holds ? '≥' : '<'} ${factor}f + 1 = ${right}`;
  }
  return t('verdict-honest', { count: n - faulty, n });
}

/** @param {State} state @param {Run | null} run */
function figures(state, run) {
  const valid = state.preview?.valid;
  if (!valid) return null;
  const counts = run && {
    count: run.index.counts(state.t).arrived,
    all: run.trace.messages.length,
  };
  return html`<p class="figures" data-digest=${run?.report.digest ?? nothing}>
    <span>${boundText(valid, faultyCount(state))}</span>
    ${counts && html`<span data-figure="messages">${t('verdict-messages', counts)}</span>`}
  </p>`;
}

export const mount = defineView(({ store }) => ({
  reads: ['t', 'phase', 'preview'],
  render: (state) => html`${verdicts(state, store.run())}${figures(state, store.run())}`,
}));
