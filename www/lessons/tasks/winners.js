// A goal in which the user chooses the winners of a lottery, block by block. It takes several moves,
// so none of them is reported as a failed try, and playback waits for none.

import { goal } from './goal.js';
import { taskText } from './templates.js';

/** @type {import('./kind.js').TaskKind<import('./goal.js').GoalFields>} */
export const winners = {
  ...goal,
  accepts: (_, { show }) => show.parts.includes('winners'),
  onOpen: undefined,
  // A move shows its result at once. Only the author's solution, which is a setting, plays.
  render: (task, control, tools) =>
    control.state().settings.schedule ? goal.render(task, control, tools) : [taskText(task), tools],
  status: undefined,
};
