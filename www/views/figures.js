// Builds the printable figures of a run for the "Share" dialog and the Python package. A figure
// depends only on the run, the playhead, the selected node and the stage's options, so a link can
// reproduce it.
//
// A figure can also be saved without its answers, as an exam question. Not every figure shows
// enough for a student to work out the answers, so each algorithm lists the suitable ones in its
// `Exam`.

import { wrapText } from '../draw/text-layout.js';
import { tFor } from '../i18n/index.js';
import { withFollowedNode } from '../store/followed-node.js';
import { sideBySideRuns } from '../store/state.js';
import { FIGURE_SIZE } from '../ui/picture.js';
import { comparisonCaption } from './comparison.js';
import { spacetimeFigure } from './spacetime/figure.js';
import { MARGIN, withLegend } from './stage/legend.js';
import { buildScene, withoutAnswers } from './stage/scene.js';
import { stageFigure } from './stage/view.js';

/** @import { Commands } from '../store/commands/index.js' */
/** @import { State } from '../store/state.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Picture } from '../ui/picture.js' */
/** @import { Scene } from './stage/scene.js' */

/** @typedef {(scene: Scene, commands: Commands) => Picture | Promise<Picture>} Figure */
/**
 * The exam questions of an algorithm.
 * @typedef {object} Exam
 * @property {Record<string, (scene: Scene) => string | false>} obstacles for each figure that can
 *   be a question: why it cannot be solved in this scene, or false if it can
 * @property {(scene: Scene) => string} task the question and its rules, shown below the figure
 */

/** The height of each side of a comparison, and of a line of its title, in px. */
const COMPARISON_SIDE = { height: 400, line: 18 };

/**
 * @param {Run} run
 * @param {State} state
 * @returns {Scene}
 */
function figureScene(run, state) {
  const selection = state.selection?.kind === 'node' ? state.selection : null;
  const stillState = {
    ...state,
    selection,
    stage: withFollowedNode(state, run),
    hover: null,
    picked: null,
    playing: false,
  };
  return {
    ...buildScene(run, stillState),
    hasPeople: false,
    storyNode: null,
    editPreview: null,
  };
}

/**
 * Returns a sentence that explains why a figure cannot be saved as an exam question (without its
 * answers), or false if it can be.
 * @param {Run} run
 * @param {State} state
 * @param {string} name the name of the figure
 */
export const examObstacle = (run, state, name) =>
  run.ui.exam?.obstacles[name]?.(figureScene(run, state)) ??
  tFor(run.trace.header, 'exam-obstacle');

/**
 * The two runs of a comparison, one above the other, so that each has the whole width of the paper.
 * @param {State} state
 * @returns {Picture}
 */
function comparisonFigure(state) {
  const { width } = FIGURE_SIZE;
  const runs = sideBySideRuns(state);
  const stage = withFollowedNode(state, runs[runs.length - 1]);
  let height = 0;
  const sides = runs.map((run, i) => {
    const { name, title, label } = comparisonCaption(state, i);
    const heading = [name, title, label].filter(Boolean).join(' · ');
    const lines = wrapText(heading, width - 2 * MARGIN, 14);
    const scene = figureScene(run, { ...state, selection: null, stage });
    const picture = stageFigure(scene, { width, height: COMPARISON_SIDE.height });
    const y = height + (lines.length + 1) * COMPARISON_SIDE.line;
    height = y + picture.size.height;
    return { lines, picture, y };
  });
  return {
    size: { width, height },
    draw(pen) {
      for (const { lines, picture, y } of sides) {
        lines.forEach((line, i) =>
          pen.text(line, MARGIN, y + (i - lines.length + 0.7) * COMPARISON_SIDE.line, 'heading'),
        );
        pen.group({ y }, picture.draw);
      }
    },
  };
}

/**
 * Returns the figures that are available for a run, by name. Every run has `stage`, and some also
 * have `diagram`, `tree`, `blocks`, `spacetime` or `comparison`.
 * @param {Run} run
 * @param {State} state
 * @param {Commands} commands
 * @returns {Record<string, (hasAnswers: boolean) => Picture | Promise<Picture>>} a function that
 *   builds each figure. Pass false for `hasAnswers` only if `examObstacle` returns false
 */
export function availableFigures(run, state, commands) {
  /** @type {Record<string, Figure>} */
  const figures = {
    stage: (scene) =>
      scene.isSpacetime ? spacetimeFigure(scene) : stageFigure(scene, FIGURE_SIZE),
    ...run.ui.figures?.(run),
  };
  if (run.trace.header.has_messages) figures.spacetime = spacetimeFigure;
  if (sideBySideRuns(state).length > 0) figures.comparison = () => comparisonFigure(state);
  const scene = figureScene(run, state);
  /** @param {Figure} figure */
  const question = async (figure) =>
    withLegend(await figure(withoutAnswers(scene), commands), [
      { text: /** @type {Exam} */ (run.ui.exam).task(scene) },
    ]);
  return Object.fromEntries(
    Object.entries(figures).map(([name, figure]) => [
      name,
      (hasAnswers) => (hasAnswers ? figure(scene, commands) : question(figure)),
    ]),
  );
}
