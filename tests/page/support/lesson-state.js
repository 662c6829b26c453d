// The state of a page with an open lesson, for tests that need no lesson player.

import { rulesFor } from '../../../www/lessons/rules.js';
import { NEW_LESSON } from '../../../www/lessons/session.js';

/** The parts of the state that describe a lesson with these fields, at a step that has `show`. */
export function inLesson({ show, ...fields }) {
  const lesson = { ...NEW_LESSON, phase: 'asking', ...fields };
  return { lesson, rules: rulesFor(lesson, { show }) };
}

export const lessonAction = (fields) => ({ type: 'lesson', ...inLesson(fields) });
