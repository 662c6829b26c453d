// The program that all peers run: an editor, the lines that ran last at the moment shown, and the
// variables of the peer that ran them.

import { html, nothing, render } from 'lit';
import { programOf } from '../../trace/scenario.js';
import { errorText } from '../../i18n/core.js';
import { strings } from '../../i18n/strings.js';
import { nodeNamesOf } from '../../ui/node-names.js';
import { uncalled } from './uncalled.js';

/** @import { InputError } from '../../pkg/types.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { ViewServices } from '../index.js' */
/** @import { Editor } from './editor.js' */

const words = strings.program;
/** How many printed lines are shown. */
const PRINTED = 20;

/** @param {InputError | null | undefined} error @returns {number | null} its line */
const lineOf = (error) => (error && 'line' in error.allowed ? error.allowed.line : null);

/** @param {State} state @param {Run} run */
function variables({ programCall }, run) {
  if (!programCall) return nothing;
  const { node, variables: all } = programCall;
  return html`<h3>${words.variables(nodeNamesOf(run.trace.header).name(node))}</h3>
    <table class="program-variables"><tbody>${all.map(
      ({ name, value, changed }) =>
        html`<tr class=${changed ? 'changed' : ''}><th scope="row">me.${name}</th>
        <td><code>${value}</code>${
          changed ? html` <span class="quiet">${words.changed}</span>` : nothing
        }</td></tr>`,
    )}
    </tbody></table>`;
}

/** @param {State} state @param {Run} run */
function printed({ t }, run) {
  const lines = run.report.output?.printed.filter((line) => line.t <= t).slice(-PRINTED) ?? [];
  if (lines.length === 0) return nothing;
  const { name } = nodeNamesOf(run.trace.header);
  return html`<h3>${words.printed}</h3><ol class="program-printed">${lines.map(
    ({ node, text }) => html`<li><b>${name(node)}</b> <code>${text}</code></li>`,
  )}</ol>`;
}

/**
 * @param {HTMLElement} el
 * @param {Store} store
 * @param {ViewServices} services
 * @returns {() => void} unmount
 */
export function mount(el, store, { commands }) {
  const place = document.createElement('div');
  place.className = 'program-editor';
  let editor = /** @type {Editor | null} */ (null);
  let toolsOf = /** @type {typeof import('./editor.js').tools | null} */ (null);
  /** The text that the editor has. */
  let shown = '';
  let marks = '';
  let removed = false;

  /** @param {string} [scenario] */
  async function run(scenario) {
    await commands.runProgram(scenario);
    marks = '';
    draw();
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

  function draw() {
    if (removed) return;
    const [state, run_] = [store.state(), store.run()];
    const program = programOf(state);
    const { text, error: refused } = state.program;
    if (editor && text !== shown) {
      [shown, marks] = [text, ''];
      editor.replace(text);
    }
    const error = refused ?? run_?.report.output?.fault?.error ?? null;
    const isRun = text === program;
    const tools = editor && toolsOf?.(store, commands, { editor, run, isRun });
    render(
      html`<div class="program">
      ${tools?.above}
      ${error ? html`<p class="program-error" role="alert">${errorText(error)}</p>` : nothing}
      ${place}${uncalled(program)}
      ${tools?.below}
      ${run_ ? html`${variables(state, run_)}${printed(state, run_)}` : nothing}</div>`,
      el,
    );
    markLines(error, isRun);
    commands.loadProgramCall();
  }

  /** @param {string} text */
  function typed(text) {
    shown = text;
    commands.typeProgram(text);
  }

  draw();
  import('./editor.js')
    .then(({ createEditor, tools }) => {
      if (removed) return;
      editor = createEditor(place, { label: words.editor, run, typed, changed: draw });
      toolsOf = tools;
      draw();
    })
    .catch(() => render(html`<p class="quiet pad">${strings.viewFailed}</p>`, place));
  const stop = store.subscribe(draw);
  return () => {
    removed = true;
    stop();
    editor?.destroy();
    render(null, el);
  };
}
