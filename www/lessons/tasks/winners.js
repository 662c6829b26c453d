// Implements a goal task in which the user chooses the winners of a lottery, block by block.
// Reaching the goal takes several moves, so a single move is never reported as a failed attempt.

import { nothing } from 'lit';
import { goal } from './goal.js';
import { solutionButton, taskText } from './templates.js';

/** @type {import('./kind.js').TaskKind<import('./goal.js').GoalFields>} */
export const winners = {
  ...goal,
  accepts: (_, { show }) => show.parts.includes('winners'),
  onOpen: undefined,
  // A move shows its result at once. Only the author's solution, which is a setting, plays.
  render: (task, control, tools) =>
    control.state().settings.schedule ? goal.render(task, control, tools) : [taskText(task), tools],
  status: (_, control) => (control.state().settings.schedule ? nothing : solutionButton(control)),
};
