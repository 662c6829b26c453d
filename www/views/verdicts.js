// The verdicts of the core up to the playhead, and a line of key figures.

import { html, nothing } from 'lit';
import { titleOfProperty, violationText } from '../i18n/core.js';
import { has, t } from '../i18n/index.js';
import { hasCome } from '../trace/timeline.js';
import { TAMPERED, valueName } from '../trace/votes.js';
import { faultyCount, nodeNamesOf } from '../ui/names.js';
import { markedValue, plainText } from '../ui/values.js';
import { sentences } from '../ui/events.js';
import * as icons from '../ui/icons.js';
import { failureText } from '../ui/notices.js';
import { defineView } from '../ui/view.js';

/** @import { Header, PropertyInfo, Valid, Verdict, Violation } from '../pkg/types.js' */
/** @import { State } from '../store/state.js' */
/** @import { Run } from '../trace/run.js' */
/** @typedef {{ name: string, verdict: Verdict, label: string, help: string }} Badge */

/** The core's reason, with the values as the stage shows them. Generals have their own words.
 * @param {Header} header @param {Violation} violation @returns {string} for `coloredText` */
export function reasonText(header, violation) {
  const values = violation.values.map((text) => {
    const index = header.payments && text === 't' ? TAMPERED : header.values.indexOf(text);
    return index < 0 ? text : markedValue(header, valueName(header, index));
  });
  const own = `verdict-generals.${violation.reason}`;
  if (header.commander === null || !has(own)) return violationText({ ...violation, values });
  const names = violation.nodes.map(nodeNamesOf(header).name);
  return t(own, { first: names[0], last: names.at(-1), one: values[0], other: values.at(-1) });
}

/** @param {PropertyInfo} property @returns {string} what it demands */
export const definitionText = ({ name, kind, definition }) =>
  t(`property-${definition}`, { name, kind });

/** @param {PropertyInfo} property @param {Verdict} verdict @param {string} [reason]
 * @returns {Badge} */
function badgeOf(property, verdict, reason = '') {
  const { name, definition } = property;
  const own = `property-${definition}.${verdict}`;
  const here = reason || t(has(own) ? own : 'verdict-here', { verdict });
  const label = t('verdict-label', { property: titleOfProperty(name), verdict });
  return { name, verdict, label, help: sentences(definitionText(property), here) };
}

/** One for each property of a run, and one for each error up to this tick.
 * @param {Run} run @param {number} tick @returns {Badge[]} */
export function badges(run, tick) {
  const { header } = run.trace;
  const { output, property_error: error } = run.report;
  const all = header.properties.map((property) => {
    const { verdict, violation } = run.index.verdict(tick, property.name);
    return badgeOf(property, verdict, violation && plainText(reasonText(header, violation)));
  });
  /** @param {string} name @param {string} help */
  const addError = (name, help) =>
    all.push({ name, verdict: 'violated', label: t(`verdict-failure.${name}`), help });
  if (output?.error && hasCome(header, output.error, tick)) addError('error', failureText(run));
  if (error && hasCome(header, error, tick)) addError('property_error', violationText(error));
  return all;
}

/** @param {State} state @param {Run | null} run */
export function verdicts({ t: tick, preview }, run) {
  const all = run
    ? badges(run, tick)
    : (preview?.valid?.properties ?? []).map((property) => badgeOf(property, 'open'));
  const items = all.map(
    ({ name, verdict, label, help }) => html`<li class="verdict-item verdict-${verdict}"
      data-verdict-name=${name} data-verdict=${verdict} title=${help}>
      ${icons.verdict[verdict]}<span>${label}</span><span class="unseen"> ${help}</span>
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
