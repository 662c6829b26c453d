// What a program did: its error, what it printed, and the variables of a node.

import { html, nothing } from 'lit';
import { classMap } from 'lit/directives/class-map.js';
import { guard } from 'lit/directives/guard.js';
import { errorText } from '../../i18n/core.js';
import { t } from '../../i18n/index.js';
import { programOf } from '../../store/state.js';
import { nodeNamer, nodeText, timeText } from '../../ui/names.js';
import { API } from './api.js';
import { tickOf } from '../../trace/time.js';
import { hasCome } from '../../trace/timeline.js';

/** @import { InputError, ProgramCall, RunError } from '../../pkg/types.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Editor } from './editor.js' */

/**
 * @param {InputError | null | undefined} error
 * @returns its line, column and traceback
 */
export const locationOf = (error) =>
  error?.allowed.type === 'program_error' ? error.allowed : null;

/**
 * Why a text cannot run.
 * @param {InputError} error
 * @param {Editor | null} editor
 */
export function refusal(error, editor) {
  const at = locationOf(error);
  return html`<div class="program-error" role="status"><p>${errorText(error)}</p>${
    at
      ? html`<button class="plain link" data-action="error-line"
        @click=${() => editor?.goTo(at.line, at.column)}
        >${t('editor-error.line', { line: at.line })}</button>`
      : nothing
  }</div>`;
}

/**
 * The error with which a run ended, and the ways to its lines, its node and its moment.
 * @param {RunError} failed
 * @param {Run} run
 * @param {Store} store
 * @param {Editor | null} editor
 */
export function failure({ node, ms, error }, { trace: { header } }, store, editor) {
  const at = locationOf(error);
  if (!at) return nothing;
  const tick = tickOf({ ms });
  const program = programOf(store.state());
  const source = program.split('\n');
  // It comes back after each corrected typing error, and must not be announced each time.
  const role = store.state().program.text === program ? 'alert' : nothing;
  const where = { who: nodeText(header, node), when: timeText(tick) };
  const goToMoment = () => {
    store.dispatch({ type: 'seek', now: tick });
    store.dispatch({ type: 'select', target: { kind: 'node', id: node } });
    editor?.reveal(at.line);
  };
  return html`<div class="program-error" role=${role}>
    <p><b>${t('editor-error.stopped', where)}</b>
      <button class="plain link" data-action="error-moment"
        @click=${goToMoment}>${t('editor-error.moment')}</button></p>
    <ol class="program-traceback" aria-label=${t('editor-error.traceback')}>${at.traceback.map(
      (call) =>
        html`<li><button class="plain link" @click=${() => editor?.goTo(call.line)}>${t(
          'core-traceback.call',
          { ...call },
        )}</button> <code>${source[call.line - 1]?.trim()}</code></li>`,
    )}</ol>
    <p>${errorText({ ...error, allowed: { ...at, traceback: [] } })}</p></div>`;
}

/**
 * `me.disk` has the program's own data.
 * @param {{ name: string }} variable
 */
const isBuiltIn = ({ name }) => name !== 'disk' && Object.hasOwn(API.me, name);

/**
 * The program's own variables come first. They are those at the end of a tick, in which rounds
 * without messages can pass, so `me.round` is left out.
 * @param {ProgramCall} call
 * @param {Run} run
 */
export function variables({ node, variables: all }, run) {
  const sorted = all
    .filter(({ name }) => name !== 'round')
    .sort((one, other) => Number(isBuiltIn(one)) - Number(isBuiltIn(other)));
  return html`<h3>${t('editor-variables', { who: nodeText(run.trace.header, node) })}</h3>
    <dl class="program-variables">${sorted.map(
      ({ name, value, changed }) => html`<div class=${classMap({ changed })}><dt>me.${name}</dt>
        <dd>${value}${changed ? html` <b>${t('editor-changed')}</b>` : nothing}</dd></div>`,
    )}</dl>`;
}

/**
 * What the program has printed up to the playhead.
 * @param {State} state
 * @param {Run} run
 */
export function printed({ now }, run) {
  const lines = run.report.output?.printed.filter((line) => hasCome(run.trace.header, line, now));
  if (!lines?.length) return nothing;
  const name = nodeNamer(run.trace.header);
  const items = () =>
    lines.map(({ node, text }) => html`<li><b>${name(node)}</b> <code>${text}</code></li>`);
  return html`<h3>${t('editor-printed')}</h3><div class="program-printed" tabindex="0">
    <ol aria-label=${t('editor-printed')}>${guard([run, lines.length], items)}</ol></div>`;
}
