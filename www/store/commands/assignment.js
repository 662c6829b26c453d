// Opens assignments, and grades the program in the editor. The core grades each case, exactly as it
// does for `bivouac grade`.

import { errorText } from '../../i18n/core.js';
import { t } from '../../i18n/index.js';
import { PROGRAM } from '../library.js';
import { paramsOf, withParams } from '../../trace/scenario.js';
import { addressInRun, addressOfSource, sourceAt, translated } from '../assignment.js';
import { INITIAL_STATE, NO_ASSIGNMENT, showNotice } from '../state.js';
import { createTask } from './task.js';

/** @import { Assignment, Grade } from '../../pkg/types.js' */
/** @import { DraftEditor } from '../../platform/documents.js' */
/** @import { Client } from '../../worker/client.js' */
/** @import { Pool } from '../../worker/pool.js' */
/** @import { AssignmentState, Opened } from '../state.js' */
/** @import { Store } from '../store.js' */
/** @import { createEditProgram } from './edit-program.js' */
/** @import { OpenedFile } from './index.js' */
/** @import { OpenRun } from './open-run.js' */
/** @import { Failure, TaskContext } from './task.js' */

/** @param {string} scenario @param {string} address @param {Assignment} content */
const within = (scenario, address, { title }) =>
  withParams(scenario, { assignment: address, title: translated(title) });

/** @param {Store} store @param {Pool} pool */
function createGrade(store, pool) {
  /** @param {TaskContext<AssignmentState>} context */
  async function grade({ signal, update }) {
    const { address, content } = store.state().assignment;
    if (!content) return;
    const { source, cases } = content;
    const program = store.state().program.text;
    const now = () => store.state().assignment;
    update({ program, tried: cases.map(() => 0), grades: cases.map(() => null) });
    store.dispatch({ type: 'editProgram', change: { error: null } });

    /** @param {number} index */
    async function gradeCase(index) {
      const onProgress = (/** @type {number} */ runs) =>
        update({ tried: now().tried.with(index, runs) });
      const request = { grade: { source, case: index, program } };
      /** @type {Grade[]} */
      const [result] = await pool.run([request], { signal, onProgress });
      const { report, errors } = result;
      if (report?.scenario && content) report.scenario = within(report.scenario, address, content);
      update({ grades: now().grades.with(index, result) });
      const error = errors.find(({ key }) => key === 'py');
      if (error && !signal.aborted) store.dispatch({ type: 'editProgram', change: { error } });
    }
    // If a worker fails at one case, the others go on.
    const outcomes = await Promise.allSettled(cases.map((_, index) => gradeCase(index)));
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  }

  /** @param {Failure} failure */
  const onFailure = ({ code, message }) => ({
    message: code === 'STOPPED' ? t('assignment-stopped') : t('check-failed', { reason: message }),
  });
  return createTask(store, 'assignment', grade, onFailure);
}

/**
 * @param {Store} store
 * @param {{ client: Client, pool: Pool, openRun: OpenRun, programDrafts: DraftEditor,
 *   program: ReturnType<typeof createEditProgram> }} parts
 */
export function createAssignments(store, { client, pool, openRun, programDrafts, program }) {
  const grade = createGrade(store, pool);
  const shippedAssignments = () => client.request({ assignments: {} });

  /** @param {string} address @returns {Promise<Assignment>}
   * @throws {Error} with a sentence for the reader */
  async function read(address) {
    const names = (await shippedAssignments()).map(([name]) => name);
    const source = await sourceAt(address, names);
    if (!source) throw new Error(t('assignment-damaged', { names: names.join(', ') }));
    const answer = await client.request({ assignment: { source } });
    if ('Ok' in answer) return answer.Ok;
    const { line, error } = answer.Err;
    throw new Error(t('assignment-wrong', { line: String(line), error: errorText(error) }));
  }

  /** @param {string} address @param {Assignment} content */
  function select(address, content) {
    if (address === store.state().assignment.address) return;
    grade.abort();
    store.dispatch({ type: 'assignment', change: { ...NO_ASSIGNMENT, address, content } });
  }

  /** @param {Error} error */
  const report = ({ message }) => store.dispatch(showNotice('E_ASSIGNMENT', message));

  // A reload, a draft or a shared run brings its assignment with it.
  store.subscribe((state, before) => {
    if (state.preview === before.preview) return;
    const address = addressInRun(state);
    if (!address) grade.abort();
    if (!address || address === state.assignment.address) return;
    read(address).then((content) => {
      if (address !== addressInRun(store.state())) return;
      select(address, content);
      if (store.state().view === INITIAL_STATE.view) program.showEditor();
    }, report);
  });

  /** Opens the starting code as a new document. @param {Opened['from']} [from] */
  async function restartAssignment(from) {
    const { address, content } = store.state().assignment;
    if (!content) return;
    const scenario = within(content.cases[0].scenario, address, content);
    await program.openProgramText(content.start, scenario, from);
  }

  /** Opens an assignment with the reader's last draft for it, or with its starting code.
   * @param {string} address @param {Opened['from']} [from] */
  async function openAssignment(address, from = 'gallery') {
    try {
      select(address, await read(address));
    } catch (error) {
      if (!store.state().scenario) await openRun(withParams(PROGRAM, { n: 4 }), { from });
      return report(/** @type {Error} */ (error));
    }
    const draft = programDrafts.find(({ base }) => paramsOf(base).assignment === address);
    await (draft ? program.openProgramDraft(draft, from) : restartAssignment(from));
    return program.showEditor();
  }

  return {
    grade,
    shippedAssignments,
    openAssignment,
    restartAssignment,
    /** @param {OpenedFile} file */
    openAssignmentFile: ({ text }) => openAssignment(addressOfSource(text)),
  };
}
