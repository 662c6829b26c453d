// The steps of a counterexample, as a list beside the space-time diagram. The browser lays out the
// sentences, and the diagram then stretches time, so that each step happens beside its sentence.

import { html, nothing } from 'lit';
import { storyText, titleOfProperty, violationText } from '../../i18n/core.js';
import { t } from '../../i18n/index.js';
import { showsCounterexample } from '../../store/fault-model.js';
import { timeScaleOf } from '../../trace/time-scale.js';
import { tickOf } from '../../trace/time.js';
import { resultLine } from '../check.js';

/** @import { StoryStep, Violation } from '../../pkg/types.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * @typedef {object} Step
 * @property {string} text
 * @property {number} tick
 * @property {number | null} node null if it is about several nodes
 * @property {number | null} event
 * @property {number | null} message that it tells of
 * @property {boolean} isCurrent it is the last one up to the playhead
 */

/** The space between two sentences for each event between them, and the most, in px. */
const GAP = { event: 14, most: 130 };

/** @param {Violation} violation */
const titleOf = ({ property }) => t('check-violated', { property: titleOfProperty(property) });

/** @param {State} state @param {Run | null} run
 * @returns {Step[]} none unless the run on the page is the counterexample */
export function stepsOf(state, run) {
  const { report, step: chosen } = state.check;
  if (!run || !report?.violation || !showsCounterexample(state)) return [];
  const { story, violation } = report;
  const ticks = [...story, violation].map((one) => Math.min(tickOf(one), run.trace.header.ticks));
  // Several steps may have the same tick.
  const current =
    ticks[chosen] === state.now ? chosen : ticks.findLastIndex((tick) => tick <= state.now);
  return ticks.map((tick, index) => {
    const step = story.at(index);
    return {
      text: step ? storyText(step) : titleOf(violation),
      tick,
      node: step && !['inputs', 'byzantines', 'no_faults'].includes(step.code) ? step.node : null,
      event: step?.event ?? null,
      message: step?.message && step.event !== null ? run.trace.events.message[step.event] : null,
      isCurrent: index === current,
    };
  });
}

/** @param {Violation} violation @param {StoryStep[]} folded the steps that the story leaves out */
export const heading = (violation, folded) => html`<div class="check-heading" tabindex="0">
  <h2>${resultLine(false, titleOf(violation))}</h2><p>${violationText(violation)}</p>
  ${violation.states.map(
    ({ node, fields }) =>
      html`<p class="small">${t('core-violation.state', { node, fields: fields.join(', ') })}</p>`,
  )}${
    folded.length > 0
      ? html`<details class="small"><summary>${t('check-folded')}</summary>
        ${folded.map((step) => html`<p>${storyText(step)}</p>`)}</details>`
      : nothing
  }</div>`;

/** @param {Step[]} steps @param {Run} run @param {(step: number) => void} show */
export function stepList(steps, run, show) {
  const { height } = timeScaleOf(run, 'events');
  /** @param {Step} step @param {number} index */
  function item({ text, tick, isCurrent }, index) {
    const events = height(tick) - height(steps[index - 1]?.tick ?? 0);
    return html`<li .style=${`margin-block-start: ${Math.min(GAP.event * events, GAP.most)}px`}>
      <button aria-current=${isCurrent ? 'step' : 'false'} @click=${() => show(index)}>
        <b>${index + 1}</b><span>${text}</span></button></li>`;
  }
  return html`<ol class="check-steps"
    aria-label=${t('check-counterexample')}>${steps.map(item)}</ol>`;
}
