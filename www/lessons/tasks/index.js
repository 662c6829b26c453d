// Lists the kinds of task that a lesson step can have. Each kind has a file in this folder that
// defines how it is parsed, shown, judged and revealed. No other code depends on the kind of a
// task.

import { goal } from './goal.js';
import { lies } from './lies.js';
import { puzzle } from './puzzle.js';
import { question } from './question.js';
import { tree } from './tree.js';
import { trial } from './trial.js';
import { winners } from './winners.js';
import { worksheet } from './worksheet.js';

/** @import { TaskKind } from './kind.js' */

/**
 * All kinds of task. The order matters, because a directive is parsed by the first kind that
 * accepts it.
 * @type {TaskKind<any>[]}
 */
export const TASK_KINDS = [question, tree, worksheet, trial, lies, puzzle, winners, goal];
