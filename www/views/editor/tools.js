// The tools around the editor: Run, the library, Check, and the reference.

import { html, nothing } from 'lit';
import { algorithmTitle } from '../../i18n/core.js';
import { t } from '../../i18n/index.js';
import { LIBRARY, libraryAlgorithm, scenarioOf, PROGRAM } from '../../store/library.js';
import { withParams } from '../../trace/scenario.js';
import { draftsButton } from '../../ui/drafts.js';
import { API, membersOf } from './api.js';
import { assignmentCases, assignmentTask } from './assignment.js';
import { checkSection } from './check.js';

/** @import { Commands } from '../../store/commands/index.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Group } from './api.js' */
/** @import { Editor } from './editor.js' */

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

/** @param {Commands} commands */
function library({ openProgramText }) {
  const open = (/** @type {Event} */ { target }) => {
    const choice = /** @type {HTMLSelectElement} */ (target);
    const [name, key] = choice.value.split(' ');
    const algorithm = libraryAlgorithm(name);
    choice.value = '';
    if (name === 'new') openProgramText(NEW_PROGRAM.text, NEW_PROGRAM.scenario);
    if (!algorithm) return;
    openProgramText(algorithm.program, scenarioOf(algorithm, key));
  };
  const options = (ending = '') =>
    LIBRARY.map(
      ({ name }) => html`<option value=${name + ending}>${algorithmTitle(name)}</option>`,
    );
  return html`<select class="field" data-action="program-library" aria-label=${t('editor-library')}
    @change=${open}><option value="">${t('editor-library')}</option>
    <option value="new">${t('editor-new')}</option>${options()}
    <optgroup label=${t('editor-failing')}>${options(' fails')}</optgroup></select>`;
}

/**
 * @param {Store} store @param {Commands} commands
 * @param {{ editor: Editor, run: () => void, isRun: boolean }} program  `isRun`:
 *   whether the text is that of the run
 */
export function tools(store, commands, { editor, run, isRun }) {
  const { isRestored, error } = store.state().program;
  const draft = html`<p>${t('drafts-restored')}
    <button class="plain link" data-action="close-draft"
      @click=${commands.closeProgramDraft}>${t('drafts-restored.original')}</button></p>`;
  return {
    above: html`${assignmentTask(store, commands)}<p class="program-tools"><button class="primary" data-action="run-program"
      @click=${() => run()}>${t('editor-run')}</button>${library(commands)}
      ${draftsButton(store)}
      <button class="ghost" data-action="search-program"
        @click=${editor.search}>${t('editor-search')}</button>
      <span class="quiet">${t('editor-keys')}</span></p>${isRestored && !isRun ? draft : nothing}`,
    // Nothing appears above the editor while the reader types, because that would move the text.
    below: html`<div class="program-more">${error && !isRestored && !isRun ? draft : nothing}
      ${assignmentCases(store, commands) ?? checkSection(store, commands, editor)}${help()}</div>`,
  };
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
