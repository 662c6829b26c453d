// The program that all peers run: an editor, the lines that ran last at the moment shown, and the
// variables of the peer that ran them.

import { html, nothing, render } from 'lit';
import { t } from '../../i18n/index.js';
import { programOf } from '../../store/state.js';
import { defineView } from '../../ui/view.js';
import { API } from './api.js';
import { failure, locationOf, printed, printedCount, refusal, variables } from './output.js';
import { tools } from './tools.js';

/** @import { State } from '../../store/state.js' */
/** @import { Mount } from '../../ui/view.js' */
/** @import { ViewServices } from '../index.js' */
/** @import { Editor } from './editor.js' */

/** The functions that are properties. */
const PROPERTY = /^(invariant|eventually)_/;

/** @param {string} program @returns {string[]} the functions that no peer and no other one calls */
export function uncalledFunctions(program) {
  const names = [...program.matchAll(/^def\s+(\w+)/gm)].map(([, name]) => name);
  const count = (/** @type {string} */ name) => program.match(new RegExp(`\\b${name}\\b`, 'g'));
  return names.filter(
    (name) =>
      !Object.hasOwn(API.handlers, name) && !PROPERTY.test(name) && count(name)?.length === 1,
  );
}

/** A sentence for each of them. @param {string} program */
const uncalled = (program) =>
  uncalledFunctions(program).map(
    (name) => html`<p role="status">${t('editor-uncalled', { name })}</p>`,
  );

/** @type {Mount<ViewServices>} */
export const mount = defineView(({ el, store, update, signal }, { commands }) => {
  const container = document.createElement('div');
  container.className = 'program-editor';
  let editor = /** @type {Editor | null} */ (null);
  /** The text that the editor has. */
  let shown = '';
  let marks = '';
  let printedBefore = 0;
  let hadEditor = false;

  /** @param {string} [scenario] */
  async function run(scenario) {
    await commands.runProgram(scenario, { play: true });
    marks = '';
    update();
  }

  /** Marks the lines that ran, and the one with an error. While somebody writes, the marks move
   * with the text. @param {State} state */
  function markLines(state) {
    if (!editor || state.program.text !== programOf(state)) return;
    const report = store.run()?.report;
    const error = (report?.output?.error ?? report?.property_error)?.error;
    // The properties of an assignment are another text.
    const fault = error?.key === 'py' ? (locationOf(error)?.line ?? null) : null;
    const now = { ran: state.programCall?.lines ?? [], fault };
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
    .then(({ createEditor }) => {
      if (signal.aborted) return;
      editor = createEditor(container, {
        label: t('editor-editor'),
        run,
        typed,
        lint: commands.lintProgram,
      });
      update();
    })
    .catch(() => render(html`<p class="quiet pad">${t('panel-load-failed')}</p>`, container));

  /** Scrolls to the last line that was printed before the playhead. @param {State} state */
  function followPrints(state) {
    const count = printedCount(state, store.run());
    if (count === printedBefore) return;
    printedBefore = count;
    const list = el.querySelector('.program-printed');
    const last = /** @type {HTMLElement | undefined} */ (list?.children[count - 1]);
    list?.scrollTo(0, last ? last.offsetTop + last.offsetHeight - list.clientHeight : 0);
  }

  return {
    render(state) {
      const { text, error } = state.program;
      if (editor && text !== shown) {
        [shown, marks] = [text, ''];
        editor.replace(text);
      }
      const [program, result] = [programOf(state), store.run()];
      const fault = result?.report.output?.error;
      const around = editor && tools(store, commands, { editor, run, isRun: text === program });
      return html`<div class="program ${fault ? 'program-failed' : ''}">${around?.above}${container}
        ${error ? refusal(error, editor) : fault ? failure(fault, result, store, editor) : nothing}
        ${uncalled(program)}
        <div class="program-columns">
          <div class="program-state">${
            result ? [printed(state, result), variables(state, result)] : nothing
          }</div>${around?.below}</div></div>`;
    },
    updated(state) {
      markLines(state);
      followPrints(state);
      // Whoever comes back from another tab goes on at the same step of a counterexample.
      if (editor && !hadEditor)
        el.querySelector('.check-steps [aria-current]')?.scrollIntoView({ block: 'center' });
      hadEditor = editor !== null;
      commands.loadProgramCall();
    },
    dispose: () => editor?.destroy(),
  };
});
