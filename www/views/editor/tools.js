// What stands around the editor: the button that runs the program, the programs to begin with, what
// can be done with the line at the cursor, and the search for a run that breaks the promise.

import { html, nothing } from 'lit';
import { algorithmTitle } from '../../i18n/core.js';
import { PROGRAM, PROGRAM_AFTER_GOSSIP } from '../../scenarios/built-in.js';
import { strings } from '../../i18n/strings.js';
import { LIBRARY, libraryAlgorithm, scenarioOf } from '../../programs/index.js';
import { draftsButton } from '../../ui/drafts.js';
import { nodeNamesOf } from '../../ui/node-names.js';
import { help } from './help.js';
import { ring } from './ring.js';
import { breakingRun } from './search.js';

/** @import { State } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { Editor, Line } from './editor.js' */

const words = strings.program;
/** Lines that do nothing in a call: comments, branches, and what stands outside functions. */
const SILENT = /^(?:\S|\s*(?:#|def |else:|$))/;

/** After gossip, a program of the library runs in the network on the page. Else it has settings of
 * its own. @param {Store} store @param {Commands} commands @param {boolean} afterGossip */
function library(store, { openProgramText }, afterGossip) {
  const open = (/** @type {Event} */ { target }) => {
    const choice = /** @type {HTMLSelectElement} */ (target);
    const [name, key] = choice.value.split(' ');
    const algorithm = libraryAlgorithm(name);
    choice.value = '';
    if (!algorithm) return;
    openProgramText(
      algorithm.program,
      afterGossip ? store.state().scenario : scenarioOf(algorithm, key),
    );
  };
  const options = (ending = '') =>
    LIBRARY.map(
      ({ name }) => html`<option value=${name + ending}>${algorithmTitle(name)}</option>`,
    );
  return html`<select class="field" data-action="program-library" aria-label=${words.library}
    @change=${open}><option value="">${words.library}</option>${options()}${
      afterGossip ? nothing : html`<optgroup label=${words.failing}>${options(' fails')}</optgroup>`
    }</select>`;
}

/** The moments at which a line ran, and the ways to them.
 * @param {Line} line @param {Store} store @param {Run} run */
function moments({ number }, store, run) {
  const { lineMoments, t, selection } = store.state();
  if (lineMoments?.line !== number) return nothing;
  const all = lineMoments.moments;
  const node = selection?.kind === 'node' ? selection.id : null;
  const shown = all.findIndex((moment) => moment.t === t && moment.node === node);
  const before = shown < 0 ? all.findLastIndex((moment) => moment.t < t) : shown - 1;
  const after = (shown < 0 ? before : shown) + 1;
  /** @param {number} place */
  const go = (place) => () => {
    store.dispatch({ type: 'seek', t: all[place].t });
    store.dispatch({ type: 'select', pick: { kind: 'node', id: all[place].node } });
  };
  const { name } = nodeNamesOf(run.trace.header);
  return html`<span role="status">${
    all.length === 0
      ? words.neverRan
      : shown < 0
        ? words.ran(all.length)
        : words.moment(shown + 1, all.length, name(all[shown].node))
  }</span>
    ${
      all.length === 0
        ? nothing
        : html`<button data-action="moment-before" ?disabled=${before < 0}
      @click=${go(before)}>${words.momentBefore}</button>
    <button data-action="moment-after" ?disabled=${after >= all.length}
      @click=${go(after)}>${words.momentAfter}</button>`
    }`;
}

/** @param {Editor} editor @param {Store} store @param {Run | null} run null: the text is not the
 *   program of the run */
function lineTools(editor, store, run) {
  const line = editor.line();
  const canRun = !line.isStruck && !SILENT.test(line.text);
  if (!line.text.trim() || /^\s*#(?!~)/.test(line.text)) return nothing;
  return html`<section class="program-line" aria-label=${words.line(line.number)}>
    <b>${words.line(line.number)}</b>
    <button data-action="strike" @click=${() => editor.strike(line.number)}>${
      line.isStruck ? words.putBack : words.strike
    }</button>
    ${line.isStruck ? html`<span>${words.struck}</span>` : nothing}
    ${run && canRun ? moments(line, store, run) : nothing}</section>`;
}

/**
 * @param {Store} store @param {Commands} commands
 * @param {{ editor: Editor, run: (scenario?: string) => void, isRun: boolean }} program  `isRun`:
 *   whether the text is that of the run
 */
export function tools(store, commands, { editor, run, isRun }) {
  const shown = isRun && store.state().phase === 'ready' ? store.run() : null;
  const { number, isStruck, text } = editor.line();
  if (shown && !isStruck && !SILENT.test(text)) commands.loadLineMoments(number);
  const { n, bad = [], traits } = store.state().preview?.valid ?? {};
  const afterGossip = traits?.payments ?? false;
  const other = afterGossip ? `${PROGRAM}&n=${n}&t=${bad.length}` : PROGRAM_AFTER_GOSSIP;
  const { isRestored, error } = store.state().program;
  return {
    above: html`<p class="program-tools"><button class="primary" data-action="run-program"
      @click=${() => run()}>${words.run}</button>${library(store, commands, afterGossip)}
      ${draftsButton(store)}<span class="quiet">${words.keys}</span></p>
      ${
        (isRestored || error) && !isRun
          ? html`<p>${strings.drafts.restored}
        <button class="plain link" data-action="close-draft" @click=${commands.closeProgramDraft}>${
          strings.drafts.showOriginal
        }</button></p>`
          : nothing
      }`,
    below: html`${lineTools(editor, store, shown)}
      ${
        afterGossip
          ? html`<p class="small">${words.payments}</p>`
          : [breakingRun(store, commands, isRun), ring(store.state(), shown, commands)]
      }
      <p><button data-action="program-gossip" @click=${() => run(other)}>${
        afterGossip ? words.withoutGossip : words.afterGossip
      }</button></p>${help()}`,
  };
}
