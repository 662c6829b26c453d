// The tools around the editor: Run, the library, the line at the cursor, Check, the ring of six,
// and the reference.

import { html, nothing } from 'lit';
import { algorithmTitle } from '../../i18n/core.js';
import { t } from '../../i18n/index.js';
import { LIBRARY, libraryAlgorithm, scenarioOf } from '../../programs/index.js';
import { PROGRAM, PROGRAM_AFTER_GOSSIP } from '../../scenarios/built-in.js';
import { paramsOf, withParams } from '../../trace/scenario.js';
import { draftsButton } from '../../ui/drafts.js';
import { nodeNamesOf } from '../../ui/names.js';
import { API, membersOf } from './api.js';
import { assignmentCases, assignmentTask } from './assignment.js';
import { checkSection } from './check.js';

/** @import { Pair } from '../../pkg/types.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Group } from './api.js' */
/** @import { Editor, Line } from './editor.js' */

/** Lines that do nothing in a call: comments, branches, and what stands outside functions. */
const SILENT = /^(?:\S|\s*(?:#|def |else:|$))/;

/** What a new program begins with. Its nodes do not agree yet. */
const NEW_PROGRAM = {
  scenario: withParams(PROGRAM, { n: 4, f: 1 }),
  text: `# bivouac: n=4 f=1 faults=crash timing=sync problem=consensus
def start(me):
    me.broadcast(me.input)

def receive(me, message):
    pass

def end_round(me, round):
    me.decide(me.value)
`,
};

/** After gossip, a program of the library runs in the network on the page. Else it has settings of
 * its own. @param {Store} store @param {Commands} commands @param {boolean} afterGossip */
function library(store, { openProgramText }, afterGossip) {
  const open = (/** @type {Event} */ { target }) => {
    const choice = /** @type {HTMLSelectElement} */ (target);
    const [name, key] = choice.value.split(' ');
    const algorithm = libraryAlgorithm(name);
    choice.value = '';
    if (name === 'new') openProgramText(NEW_PROGRAM.text, NEW_PROGRAM.scenario);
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
  return html`<select class="field" data-action="program-library" aria-label=${t('editor-library')}
    @change=${open}><option value="">${t('editor-library')}</option>
    <option value="new">${t('editor-new')}</option>${options()}${
      afterGossip
        ? nothing
        : html`<optgroup label=${t('editor-failing')}>${options(' fails')}</optgroup>`
    }</select>`;
}

/** The moments at which a line ran, and the ways to them.
 * @param {Line} line @param {Store} store @param {Run} run */
function moments({ number }, store, run) {
  const { lineMoments, t: tick, selection } = store.state();
  if (lineMoments?.line !== number) return nothing;
  const all = lineMoments.moments;
  const node = selection?.kind === 'node' ? selection.id : null;
  const shown = all.findIndex((moment) => moment.t === tick && moment.node === node);
  const before = shown < 0 ? all.findLastIndex((moment) => moment.t < tick) : shown - 1;
  const after = (shown < 0 ? before : shown) + 1;
  /** @param {number} position */
  const go = (position) => () => {
    store.dispatch({ type: 'seek', t: all[position].t });
    store.dispatch({ type: 'select', target: { kind: 'node', id: all[position].node } });
  };
  const { name } = nodeNamesOf(run.trace.header);
  return html`<span role="status">${
    all.length === 0
      ? t('editor-never-ran')
      : shown < 0
        ? t('editor-ran', { times: all.length })
        : t('editor-moment', { position: shown + 1, all: all.length, who: name(all[shown].node) })
  }</span>
    ${
      all.length === 0
        ? nothing
        : html`<button data-action="moment-before" ?disabled=${before < 0}
      @click=${go(before)}>${t('editor-moment-before')}</button>
    <button data-action="moment-after" ?disabled=${after >= all.length}
      @click=${go(after)}>${t('editor-moment-after')}</button>`
    }`;
}

/** @param {Editor} editor @param {Store} store @param {Run | null} run null: the text is not the
 *   program of the run */
function lineTools(editor, store, run) {
  const line = editor.line();
  const canRun = !line.isStruck && !SILENT.test(line.text);
  if (!line.text.trim() || /^\s*#(?!~)/.test(line.text)) return nothing;
  return html`<section class="program-line" aria-label=${t('editor-line', { line: line.number })}>
    <b>${t('editor-line', { line: line.number })}</b>
    <button data-action="strike" @click=${() => editor.strike(line.number)}>${
      line.isStruck ? t('editor-put-back') : t('editor-strike')
    }</button>
    ${line.isStruck ? html`<span>${t('editor-struck')}</span>` : nothing}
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
  const { n, bad = [], capabilities } = store.state().preview?.valid ?? {};
  const afterGossip = capabilities?.payments ?? false;
  const other = afterGossip ? withParams(PROGRAM, { n, t: bad.length }) : PROGRAM_AFTER_GOSSIP;
  const { isRestored, error } = store.state().program;
  const draft = html`<p>${t('drafts-restored')}
    <button class="plain link" data-action="close-draft"
      @click=${commands.closeProgramDraft}>${t('drafts-restored.original')}</button></p>`;
  const checks = () =>
    afterGossip
      ? html`<p class="small">${t('editor-payments')}</p>`
      : [checkSection(store, commands, editor), ring(store.state(), shown, commands)];
  const switchGossip = html`<p><button data-action="program-gossip" @click=${() => run(other)}>${
    afterGossip ? t('editor-without-gossip') : t('editor-after-gossip')
  }</button></p>`;
  return {
    above: html`${assignmentTask(store, commands)}<p class="program-tools"><button class="primary" data-action="run-program"
      @click=${() => run()}>${t('editor-run')}</button>${library(store, commands, afterGossip)}
      ${draftsButton(store)}
      <button class="ghost" data-action="search-program"
        @click=${editor.search}>${t('editor-search')}</button>
      <span class="quiet">${t('editor-keys')}</span></p>${isRestored && !isRun ? draft : nothing}`,
    // Nothing appears above the editor while the reader types, because that would move the text.
    below: html`<div class="program-more">${error && !isRestored && !isRun ? draft : nothing}
      ${lineTools(editor, store, shown)}
      ${assignmentCases(store, commands) ?? [checks(), switchGossip]}${help()}</div>`,
  };
}

/** The ring of six has two copies of three peers. In it, every program without signatures violates
 * a property for two neighbours (Fischer, Lynch and Merritt, 1986). */
const SETTINGS = 'v=1&n=6&f=1&topo=ring&copies=2&inputs=a.a.a.b.b.b';

/** @param {string} scenario @returns {string} the ring with the same program */
export function ringOf(scenario) {
  const { alg, promise, problem, rounds, seed, py } = paramsOf(scenario);
  return withParams(SETTINGS, { alg, promise, problem, rounds, seed, py });
}

/** @param {Pair} pair @returns {'agreement' | 'validity' | 'termination' | 'kept'} */
function outcome({ verdict: { agreement, validity, termination } }) {
  if (termination !== 'reached') return 'termination';
  if (agreement === 'violated') return 'agreement';
  return validity === 'violated' ? 'validity' : 'kept';
}

/** @param {State} state @param {Run | null} run @param {Commands} commands */
function ring({ scenario, preview }, run, { openRun }) {
  const valid = preview?.valid;
  const pairs = run?.report.output?.pairs;
  if (run && pairs) {
    const { name } = nodeNamesOf(run.trace.header);
    return html`<section class="program-ring" aria-label=${t('editor-ring.title')}><p>${t('editor-ring.explain')}</p>
      <ol>${pairs.map((pair) => {
        const [one, other] = pair.nodes.map(name);
        const what = outcome(pair);
        return html`<li class=${what === 'kept' ? '' : 'broken'} data-pair=${what}>${t(`editor-ring.${what}`, { one, other })}</li>`;
      })}</ol></section>`;
  }
  const signs = /\.\s*sign\s*\(/.test(decodeURIComponent(valid?.values.py ?? ''));
  if (valid?.n !== 3 || signs) return nothing;
  return html`<p><button data-action="ring" @click=${() => openRun(ringOf(scenario))}>${t(
    'editor-ring.begin',
  )}</button></p>`;
}

const GROUPS = /** @type {Group[]} */ (Object.keys(API));

const help = () => html`<details class="program-help"><summary>${t('editor-help.title')}</summary>
  ${GROUPS.map(
    (group) => html`<h3>${t(`editor-api-${group}`)}</h3>
    <dl>${membersOf(group).map(
      (member) => html`<div><dt><code>${member.code}</code></dt><dd>${member.help}</dd></div>`,
    )}</dl>`,
  )}
  <p>${t('editor-help.own')}</p>
  <p><a href="#lesson=own-rule">${t('editor-help.lesson')}</a></p>
  <p><a href="./docs/programs.html" target="_blank" rel="noopener">${t('editor-help.guide')}</a></p>
  </details>`;
