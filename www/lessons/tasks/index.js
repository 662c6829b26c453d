// The kinds of task that a step of a lesson can have. Each has a file in this folder, which says how
// it is parsed, shown, judged and revealed. No other file asks which kind a task is.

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
 * A directive is read by the first kind that accepts it.
 * @type {TaskKind<any>[]}
 */
export const TASK_KINDS = [question, tree, worksheet, trial, lies, puzzle, winners, goal];
