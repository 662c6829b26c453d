// Renders the output of a program: its errors, what it printed, and the variables of a node.

import { sort } from 'd3-array';
import { html, nothing } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { errorText } from '../../i18n/core-texts.js';
import { t } from '../../i18n/index.js';
import { hasUnrunEdit, programSource, selectAction } from '../../store/state.js';
import { linkButton } from '../../ui/buttons.js';
import { nodePhrase, timeText } from '../../ui/names.js';
import { API } from './api.js';
import { tickOf } from '../../trace/time.js';
import { tickInRun } from '../../trace/timeline.js';

/** @import { InputError, ProgramCall, RunError } from '../../pkg/types.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Editor } from './editor.js' */

/**
 * Finds where in the Python source an error occurred.
 * @param {InputError | null | undefined} error
 * @returns the line, column and traceback of an error in a program; null for other errors
 */
export const errorLocation = (error) =>
  error?.allowed.type === 'program_error' ? error.allowed : null;

/**
 * Renders the error that prevents the editor's text from running, with a link to its line.
 * @param {InputError} error
 * @param {Editor | null} editor
 */
export function programErrorBox(error, editor) {
  const location = errorLocation(error);
  return html`<div class="program-error" role="status"><p>${errorText(error)}</p>${
    location
      ? linkButton('error-line', t('editor-error.line', { line: location.line }), () =>
          editor?.goTo(location.line, location.column),
        )
      : nothing
  }</div>`;
}

/**
 * Renders the runtime error that ended a run, with links to the moment when it occurred and to each
 * line of the traceback.
 * @param {RunError} failed
 * @param {Run} run
 * @param {Store} store
 * @param {Editor | null} editor
 */
export function runtimeErrorBox({ node, ms, error }, { trace: { header } }, store, editor) {
  const location = errorLocation(error);
  if (!location) return nothing;
  const tick = tickOf({ ms });
  const source = programSource(store.state()).split('\n');
  // Announce the error only for the unedited program. Otherwise it would be announced again after
  // every corrected typo.
  const role = hasUnrunEdit(store.state()) ? nothing : 'alert';
  const where = { who: nodePhrase(header, node), when: timeText(tick) };
  const goToMoment = () => {
    store.dispatch({ type: 'seek', now: tick });
    store.dispatch(selectAction('node', node));
    editor?.reveal(location.line);
  };
  /** @param {(typeof location.traceback)[number]} call */
  const callItem = (call) => html`<li
    >${linkButton('error-call', t('core-traceback.call', { ...call }), () => editor?.goTo(call.line))}
    <code>${source[call.line - 1]?.trim()}</code></li>`;
  return html`<div class="program-error" role=${role}>
    <p><b>${t('editor-error.stopped', where)}</b>
      ${linkButton('error-moment', t('editor-error.moment'), goToMoment)}</p>
    <ol class="program-traceback" aria-label=${t('editor-error.traceback')}
      >${location.traceback.map(callItem)}</ol>
    <p>${errorText({ ...error, allowed: { ...location, traceback: [] } })}</p></div>`;
}

/**
 * Returns true if an attribute of `me` is provided by Bivouac rather than created by the program.
 * `me.disk` counts as the program's own, because it holds the program's data.
 * @param {{ name: string }} variable
 */
const isBuiltIn = ({ name }) => name !== 'disk' && Object.hasOwn(API.me, name);

/**
 * Renders a node's variables as they are at the end of a tick. The program's own variables are
 * listed first. `me.round` is omitted because it could be misleading: a single tick can span
 * several rounds if no messages are sent in them.
 * @param {ProgramCall} call
 * @param {Run} run
 */
export function variableList({ node, variables: all }, run) {
  const sorted = sort(all, isBuiltIn).filter(({ name }) => name !== 'round');
  return html`<h3>${t('editor-variables', { who: nodePhrase(run.trace.header, node) })}</h3>
    <dl class="program-variables">${sorted.map(
      ({ name, value, changed }) => html`<div class=${changed ? 'changed' : ''}><dt>me.${name}</dt>
        <dd>${value}${changed ? html` <b>${t('editor-changed')}</b>` : nothing}</dd></div>`,
    )}</dl>`;
}

/**
 * Renders what the program has printed up to the playhead.
 * @param {State} state
 * @param {Run} run
 */
export function printedOutput({ now }, run) {
  const lines = run.report.output?.printed.filter(
    (line) => tickInRun(run.trace.header, line) <= now,
  );
  if (!lines?.length) return nothing;
  const items = () =>
    lines.map(
      ({ node, text }) =>
        html`<li><b>${nodePhrase(run.trace.header, node)}</b> <code>${text}</code></li>`,
    );
  return html`<h3>${t('editor-printed')}</h3><div class="program-printed" tabindex="0">
    <ol aria-label=${t('editor-printed')}>${guard([run, lines.length], items)}</ol></div>`;
}
