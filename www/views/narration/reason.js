// At the end of a run of generals: what they heard, in words, and a button that tries what is worth
// a look next.

import { html } from 'lit';
import { paramsOf, withParams } from '../../trace/scenario.js';
import { nextStepOf, reasonsOf } from '../../explain/reason.js';
import { nodeNamesOf } from '../../ui/node-names.js';
import { strings } from '../../i18n/strings.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Commands } from '../../store/commands/index.js' */

/** @param {Run} run @returns {string} empty where the messages alone do not tell */
export function reasonText(run) {
  const { heard, tie } = strings.reason;
  const { name } = nodeNamesOf(run.trace.header);
  const reasons = reasonsOf(run);
  const said = reasons.map(({ node, attack, retreat }) =>
    heard(strings.capital(name(node)), attack, retreat),
  );
  const tied =
    paramsOf(run.trace.header.scenario).tie !== 'first' &&
    reasons.some(({ attack, retreat }) => attack === retreat);
  return [...said, ...(tied ? [tie] : [])].map((sentence) => ` ${sentence}`).join('');
}

/** A lesson has next steps of its own.
 * @param {State} state @param {Run | null} run @param {Commands} commands */
export function nextStep(state, run, { openRun }) {
  const { phase, t, ticks, playing, preview, scenario, lesson, hideTraitors } = state;
  const ended = phase === 'ready' && t >= ticks && !playing && !lesson && !hideTraitors;
  if (!ended || !run?.report.verdict || !preview?.valid?.traits.commander) return null;
  const next = nextStepOf(preview.valid, run.report.verdict);
  if (!next) return null;
  const text = withParams(scenario, { ...next.changes, d: null, title: null });
  return html`<button class="next-step" data-action="next-step"
    @click=${() => openRun(text, { play: true })}>${strings.reason.next[next.step]}</button>`;
}
