// The "Code" tab for a Python program. It shows the editor, marks the lines that ran last, and
// lists the variables of the node that ran them.

import { html } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { violationText } from '../../i18n/core-texts.js';
import { t } from '../../i18n/index.js';
import { withRetry } from '../../platform/loading.js';
import { linkButton } from '../../ui/buttons.js';
import { currentAssignment } from '../assignments/address.js';
import { shownCounterexample } from '../../store/counterexample.js';
import { hasUnrunEdit } from '../../store/state.js';
import { tickOf } from '../../trace/time.js';
import { defineView } from '../../ui/view.js';
import * as spacetime from '../../views/spacetime/view.js';
import { assignmentCases } from '../assignments/view.js';
import { help } from './help.js';
import {
  runtimeErrorBox,
  errorLocation,
  printedOutput,
  programErrorBox,
  variableList,
} from './output.js';
import { tools } from './tools.js';
import { byId } from '../../platform/browser.js';

/** @import { ProgramCall } from '../../pkg/types.js' */
/** @import { Programs } from '../../store/commands/index.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Mount } from '../../ui/view.js' */
/** @import { ViewServices } from '../../views/index.js' */
/** @import { Editor } from './editor.js' */

// The editor outlives the view, so that its undo history survives a visit to another tab.
/** @type {HTMLElement} */
let container;
/** @type {Editor | null} */
let editor = null;
/** The text currently in the editor. */
let editorText = '';
let marksKey = '';

/**
 * Renders the errors in the editor's text or in its run. They appear below the editor, so that they
 * do not move the text while the user types.
 * @param {Store} store
 */
function errorBoxes(store) {
  const run = store.run();
  const { error } = store.state().program;
  const { output, property_error: propertyError } = run?.report ?? {};
  return [
    error
      ? programErrorBox(error, editor)
      : run && output?.error && runtimeErrorBox(output.error, run, store, editor),
    propertyError &&
      html`<p class="program-error"
        data-property-error=${propertyError.property}>${violationText(propertyError)}</p>`,
    (store.state().preview?.parsed?.uncalled ?? []).map(
      (name) => html`<p role="status">${t('editor-uncalled', { name })}</p>`,
    ),
  ];
}

/**
 * Says that the editor's text has not been run or that the run overrides its values, or else offers a
 * draft of the displayed program.
 * @param {State} state
 * @param {Programs} programs
 */
function draftNote(
  state,
  { showInEditor, findEdit, runProgram, unexpectedOverrides, removeOverrides },
) {
  if (hasUnrunEdit(state))
    return html`<p class="small">${t('drafts-not-run')} ${linkButton('run-draft', t('editor-run'), runProgram)}
      · ${linkButton('close-draft', t('drafts-not-run.original'), () => showInEditor())}</p>`;
  const values = unexpectedOverrides().join(', ');
  if (values)
    return html`<p class="small">${t('editor-overrides', { values })}
      ${linkButton('remove-overrides', t('editor-overrides.remove'), removeOverrides)}</p>`;
  return (
    findEdit() &&
    html`<p class="small">${linkButton('show-draft', t('drafts-show'), () => showInEditor(findEdit()))}</p>`
  );
}

/** @type {Mount<ViewServices>} */
export const mount = defineView(({ store, update }, services) => {
  const programs = /** @type {Programs} */ (store.state().programs);
  container ??= Object.assign(document.createElement('div'), { className: 'program-editor' });
  const ask = services.commands.createCachedQuery(update);
  const reference = help();
  let call = /** @type {ProgramCall | null} */ (null);
  let hideCounterexample = /** @type {(() => void) | null} */ (null);

  /**
   * @param {string} text
   * @param {import('./editor.js').EditKind} kind
   */
  function typed(text, { replacesAll, direction }) {
    [editorText, marksKey] = [text, ''];
    if (replacesAll) programs.replaceProgram(text, direction);
    else programs.typeProgram(text);
  }

  async function loadEditor() {
    const module = await withRetry(() => import('./editor.js'));
    const options = {
      label: t('editor-editor'),
      run: programs.runProgram,
      typed,
      lint: programs.lintProgram,
    };
    editor ??= module.createEditor(container, options);
    update();
  }

  /**
   * Highlights the lines that ran, and the line with an error. This is skipped while the text
   * differs from the run's program; the old highlights then move with the text.
   * @param {State} state
   */
  function markLines(state) {
    if (!editor || hasUnrunEdit(state)) return;
    const report = store.run()?.report;
    const error = (report?.output?.error ?? report?.property_error)?.error;
    // Mark the error's line only if the error is in the program. It may also be in an assignment's
    // Python property functions, which are a separate source text.
    const failedLine = error?.key === 'py' ? (errorLocation(error)?.line ?? null) : null;
    const lines = { ran: call?.lines ?? [], failed: failedLine };
    if (JSON.stringify(lines) === marksKey) return;
    marksKey = JSON.stringify(lines);
    editor.mark(lines);
    const last = lines.ran.at(-1);
    if (last && hideCounterexample && !state.playing) editor.reveal(last);
  }

  /**
   * Shows or hides the space-time diagram of the violating run that the checker found. The diagram
   * replaces the stage while the editor is open.
   * @param {boolean} isShown
   */
  function showCounterexample(isShown) {
    const host = byId('counterexample');
    if (isShown === (hideCounterexample !== null)) return;
    hideCounterexample?.();
    hideCounterexample = isShown ? spacetime.mount(host, store, services) : null;
    // Scroll to it, because on a phone the stage is above the visible part of the page.
    if (isShown) host.scrollIntoView({ block: 'nearest' });
  }

  /**
   * Asks the core for the last call of one of the program's handlers, such as `receive`, before the
   * playhead: in the selected node, or else in any node. The editor highlights the lines that this
   * call ran.
   * @param {State} state
   */
  function loadCall({ now, ticks, selection }) {
    const node = selection?.kind === 'node' ? selection.id : null;
    // At the end of the timeline, look ahead to the error, because a timer may fail after the last
    // event.
    const errorTick = now < ticks ? 0 : tickOf(store.run()?.report.output?.error ?? { ms: 0 });
    call = ask({ program_call: { tick: Math.max(now, errorTick), node } });
  }

  const showDrafts = () => store.dispatch({ type: 'dialog', dialog: 'drafts' });

  loadEditor();
  return {
    render(state, shownRun) {
      const { text } = state.program;
      const assignment = currentAssignment(state);
      loadCall(state);
      if (editor && text !== editorText) {
        [editorText, marksKey] = [text, ''];
        editor.replace(text);
      }
      return html`<div class="workbench">${tools(store, services, programs)}${container}
        ${errorBoxes(store)}
        ${guard([state.program, state.scenario], () => draftNote(state, programs))}</div>
        <div class="workbench-more">
          ${assignment && assignmentCases(assignment, store, programs)}
          ${shownRun && [printedOutput(state, shownRun), call && variableList(call, shownRun)]}${reference}
          <p class="buttons workbench-row">
            ${linkButton('new-program', t('drafts-new'), programs.startNewProgram)}
            ${linkButton('show-drafts', t('drafts-title'), showDrafts)}</p>
        </div>`;
    },
    updated(state) {
      showCounterexample(shownCounterexample(state) !== null);
      markLines(state);
    },
    dispose: () => showCounterexample(false),
  };
});
