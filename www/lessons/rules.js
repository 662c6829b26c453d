// Derives the page's rules (store/rules.js) from the state of the open lesson. The page learns of a
// lesson only in this way, so this is also where answers are kept from showing early.

import { DEFAULT_SHOW, NODE_ACTION_PARTS } from './show.js';

/** @import { LessonState } from '../store/lesson-state.js' */
/** @import { Rules } from '../store/rules.js' */
/** @import { Step } from './parse.js' */

/** @type {Record<string, Rules['gestures']>} */
const GESTURES_BY_PART = { winners: ['winners'], actions: ['network', 'edges'] };

/**
 * @param {LessonState} lesson
 * @param {Step | null} step the current step, once the lesson has been read
 * @returns {Rules}
 */
export function rulesFor(lesson, step) {
  const { runs, remarks, phase, settings, answer, allowed } = lesson;
  const show = step?.show ?? DEFAULT_SHOW;
  const { view, parts } = show;
  const isFrozen = phase === 'asking';
  return {
    ...show,
    runs,
    remarks,
    isLesson: true,
    isStill: view === 'none' || parts.includes('chart'),
    hidesExpressions: phase === 'playing' ? !answer : phase !== 'done',
    isFrozen,
    canMove: !isFrozen && parts.some((part) => NODE_ACTION_PARTS.includes(part)),
    gestures: parts.flatMap((part) => GESTURES_BY_PART[part] ?? []),
    // A chosen winner shows its result at once, so that the next one builds on it.
    ...(parts.includes('winners') && { editTick: Infinity }),
    // A user who has changed the settings wants to see the result.
    pausesAtRemarks: Object.keys(settings).length === 0,
    ...step?.task?.kind.rules?.(step.task, lesson, step),
    ...allowed,
    ...(answer === 'yes' && { pauses: [] }),
  };
}
