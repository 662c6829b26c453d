// The program that all peers run: an editor, the lines that ran last at the moment shown, and the
// variables of the peer that ran them.

import { html, nothing, render } from 'lit';
import { errorText } from '../../i18n/core.js';
import { t } from '../../i18n/index.js';
import { programOf } from '../../store/state.js';
import { nodeNamesOf } from '../../ui/names.js';
import { defineView } from '../../ui/view.js';

/** @import { InputError } from '../../pkg/types.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Mount } from '../../ui/view.js' */
/** @import { ViewServices } from '../index.js' */
/** @import { Editor } from './editor.js' */

/** The functions that peers call. */
const CALLED = ['start', 'receive', 'end_round', 'wake', 'recover', 'request', 'show'];
/** The functions that the checker calls. */
const PROPERTY = /^(invariant|eventually)_/;

/** @param {string} program @returns {string[]} the functions that no peer and no other one calls */
export function uncalledFunctions(program) {
  const names = [...program.matchAll(/^def\s+(\w+)/gm)].map(([, name]) => name);
  const count = (/** @type {string} */ name) => program.match(new RegExp(`\\b${name}\\b`, 'g'));
  return names.filter(
    (name) => !CALLED.includes(name) && !PROPERTY.test(name) && count(name)?.length === 1,
  );
}

/** A sentence for each of them. @param {string} program */
const uncalled = (program) =>
  uncalledFunctions(program).map(
    (name) => html`<p role="status">${t('editor-uncalled', { name })}</p>`,
  );

/** How many printed lines are shown. */
const PRINTED = 20;

/** @param {InputError | null | undefined} error @returns {number | null} its line */
const lineOf = (error) => (error && 'line' in error.allowed ? error.allowed.line : null);

/** @param {State} state @param {Run} run */
function variables({ programCall }, run) {
  if (!programCall) return nothing;
  const { node, variables: all } = programCall;
  return html`<h3>${t('editor-variables', { who: nodeNamesOf(run.trace.header).name(node) })}</h3>
    <table class="program-variables"><tbody>${all.map(
      ({ name, value, changed }) =>
        html`<tr class=${changed ? 'changed' : ''}><th scope="row">me.${name}</th>
        <td><code>${value}</code>${
          changed ? html` <span class="quiet">${t('editor-changed')}</span>` : nothing
        }</td></tr>`,
    )}
    </tbody></table>`;
}

/** @param {State} state @param {Run} run */
function printed({ t: tick }, run) {
  const lines = run.report.output?.printed.filter((line) => line.t <= tick).slice(-PRINTED) ?? [];
  if (lines.length === 0) return nothing;
  const { name } = nodeNamesOf(run.trace.header);
  return html`<h3>${t('editor-printed')}</h3><ol class="program-printed">${lines.map(
    ({ node, text }) => html`<li><b>${name(node)}</b> <code>${text}</code></li>`,
  )}</ol>`;
}

/** @type {Mount<ViewServices>} */
export const mount = defineView(({ store, update, signal }, { commands }) => {
  const container = document.createElement('div');
  container.className = 'program-editor';
  let editor = /** @type {Editor | null} */ (null);
  let toolsOf = /** @type {typeof import('./editor.js').tools | null} */ (null);
  /** The text that the editor has. */
  let shown = '';
  let marks = '';

  /** @param {string} [scenario] */
  async function run(scenario) {
    await commands.runProgram(scenario);
    marks = '';
    update();
  }

  /** Marks the lines that ran, and the one with the fault. While somebody writes, the marks move
   * with the text. @param {InputError | null} error @param {boolean} isRun */
  function markLines(error, isRun) {
    const {
      programCall,
      program: { error: refused },
    } = store.state();
    if (!editor || (!isRun && !refused)) return;
    const now = { ran: refused ? [] : (programCall?.lines ?? []), fault: lineOf(error) };
    if (JSON.stringify(now) === marks) return;
    marks = JSON.stringify(now);
    editor.mark(now);
  }

  /** @param {string} text */
  function typed(text) {
    shown = text;
    commands.typeProgram(text);
  }

  import('./editor.js')
    .then(({ createEditor, tools }) => {
      if (signal.aborted) return;
      editor = createEditor(container, { label: t('editor-editor'), run, typed, changed: update });
      toolsOf = tools;
      update();
    })
    .catch(() => render(html`<p class="quiet pad">${t('panel-load-failed')}</p>`, container));
  const errorOf = (/** @type {State} */ state) =>
    state.program.error ?? store.run()?.report.output?.fault?.error ?? null;
  return {
    render(state) {
      const { text } = state.program;
      if (editor && text !== shown) {
        [shown, marks] = [text, ''];
        editor.replace(text);
      }
      const program = programOf(state);
      const [error, result] = [errorOf(state), store.run()];
      const tools = editor && toolsOf?.(store, commands, { editor, run, isRun: text === program });
      return html`<div class="program">${tools?.above}
        ${error ? html`<p class="program-error" role="alert">${errorText(error)}</p>` : nothing}
        ${container}${uncalled(program)}${tools?.below}
        ${result ? [variables(state, result), printed(state, result)] : nothing}</div>`;
    },
    updated(state) {
      markLines(errorOf(state), state.program.text === programOf(state));
      commands.loadProgramCall();
    },
    dispose: () => editor?.destroy(),
  };
});
