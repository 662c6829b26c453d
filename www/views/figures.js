// The printable figures of a run, for the dialog "Share" and the Python package. A figure depends
// only on the run, the playhead, the selected node and the options of the stage, so a link
// reproduces it.

import { wrapText } from '../draw/text-layout.js';
import { worldRuns } from '../store/state.js';
import { FIGURE_SIZE } from '../ui/picture.js';
import { sideOf } from './comparison.js';
import { spacetimeFigure } from './spacetime/figure.js';
import { MARGIN } from './stage/legend.js';
import { sceneOf } from './stage/scene.js';
import { stageFigure } from './stage/view.js';

/** @import { Size } from '../draw/pen.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { State } from '../store/state.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Picture } from '../ui/picture.js' */
/** @import { Scene } from './stage/scene.js' */

/** @typedef {(scene: Scene, commands: Commands) => Picture | Promise<Picture>} Figure */

/** The height of each side of a comparison, and of a line of its title, in px. */
const SIDE = { height: 400, line: 18 };

/**
 * Returns a copy of a run for figures in exam questions. Its queries hide decisions, lies, and all
 * values after the start. The drawing code hides any other answers when `scene.hasAnswers` is
 * false.
 * @param {Run} run
 * @returns {Run}
 */
function withoutAnswers(run) {
  const { votes } = run.index;
  const none = new Uint32Array();
  const index = {
    ...run.index,
    decision: () => null,
    isFalse: () => false,
    isLie: () => false,
    falseMessages: none,
    lies: none,
    votes: { ...votes },
  };
  index.votes.held = (tick, node) => (tick === 0 ? votes.held(0, node) : null);
  index.votes.heldAfter = (round, node) => (round === 0 ? votes.heldAfter(0, node) : null);
  return { ...run, index };
}

/**
 * @param {Run} run
 * @param {State} state
 * @param {boolean} hasAnswers
 * @returns {Scene}
 */
function figureScene(run, state, hasAnswers) {
  const selection = state.selection?.kind === 'node' ? state.selection : null;
  const still = { ...state, selection, hover: null, picked: null, playing: false };
  const shown = hasAnswers ? run : withoutAnswers(run);
  return { ...sceneOf(run, still), run: shown, index: shown.index, remarked: null, hasAnswers };
}

/**
 * Returns the stage as a printable figure. If the figure must not give away answers, as in an exam,
 * a vote is shown at tick 0, because every later value of a node would be an answer.
 * @param {Scene} scene
 * @param {Size} size
 */
const stageAt = (scene, size) =>
  stageFigure(
    scene.hasAnswers || !scene.run.ui.figures?.showsOnlyResults ? scene : { ...scene, now: 0 },
    size,
  );

/**
 * The two runs of a comparison, one above the other, so that each has the whole width of the paper.
 * @param {State} state
 * @param {boolean} hasAnswers
 * @returns {Picture}
 */
function comparisonFigure(state, hasAnswers) {
  const { width } = FIGURE_SIZE;
  let height = 0;
  const sides = worldRuns(state).map((run, i) => {
    const { name, title, label } = sideOf(state, i);
    const heading = [name, title, hasAnswers && label].filter(Boolean).join(' · ');
    const lines = wrapText(heading, width - 2 * MARGIN, 14);
    const scene = figureScene(run, { ...state, selection: null }, hasAnswers);
    const picture = stageAt(scene, { width, height: SIDE.height });
    const y = height + (lines.length + 1) * SIDE.line;
    height = y + picture.size.height;
    return { lines, picture, y };
  });
  return {
    size: { width, height },
    draw(pen) {
      for (const { lines, picture, y } of sides) {
        lines.forEach((line, i) =>
          pen.text(line, MARGIN, y + (i - lines.length + 0.7) * SIDE.line, 'heading'),
        );
        pen.group({ y }, picture.draw);
      }
    },
  };
}

/**
 * The figures that a run has, by name: `stage`, and perhaps `diagram`, `tree`, `blocks`,
 * `spacetime` and `comparison`.
 * @param {Run} run
 * @param {State} state
 * @param {Commands} commands
 * @returns {Record<string, (hasAnswers: boolean) => Picture | Promise<Picture>>} a function for
 *   each figure. If `hasAnswers` is false, as for an exam, the figure omits decisions, vote
 *   results, verdicts, and the marks of lies and stale blocks
 */
export function figuresOf(run, state, commands) {
  /** @type {Record<string, Figure>} */
  const figures = {
    stage: (scene) => (scene.isSpacetime ? spacetimeFigure(scene) : stageAt(scene, FIGURE_SIZE)),
    ...run.ui.figures?.own(run),
  };
  if (run.trace.header.has_messages) figures.spacetime = spacetimeFigure;
  if (worldRuns(state).length > 0)
    figures.comparison = ({ hasAnswers }) => comparisonFigure(state, hasAnswers);
  return Object.fromEntries(
    Object.entries(figures).map(([name, figure]) => [
      name,
      (hasAnswers) => figure(figureScene(run, state, hasAnswers), commands),
    ]),
  );
}
