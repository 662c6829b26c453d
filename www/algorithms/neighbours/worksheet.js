// The worksheet of a vote among neighbours (lessons/tasks/worksheet.js): each honest node's value
// after the first round. The answers are the turns that the core has recorded.

import { capitalize, t } from '../../i18n/index.js';
import { runningHonestNodes, valueNames } from '../../trace/votes.js';
import { customNames, nodeLabel, nodePhrase } from '../../ui/names.js';
import { countsText, valueMarkup, valueText } from '../../ui/values.js';
import { votesText } from '../../views/details/reason.js';
import { stageFigure } from '../../views/stage/view.js';
import { exam } from './exam.js';
import { lastTurn } from './turns.js';

/** @import { Blank, MakeExercise } from '../../lessons/tasks/worksheet.js' */
/** @import { Scene } from '../../views/stage/scene.js' */
/** @import { Turn } from './turns.js' */

/**
 * @param {Scene} scene
 * @param {number} node
 * @param {Turn} turn
 * @returns {Blank}
 */
function valueBlank({ trace: { header, messages } }, node, { heard, before, after, outcome }) {
  const { own_vote: own, rule, tie } = header.settings;
  const votes = heard.map((id) => ({ from: messages.from[id], value: messages.value[id] }));
  const counted = [...votes.map(({ value }) => value), ...(own === 'on' ? [before] : [])];
  const name = nodePhrase(header, node);
  const args = { node: name, was: valueText(header, before), count: votes.length };
  return {
    label: nodeLabel(customNames(header), node),
    question: t('worksheet-value', args),
    facts: capitalize(t('worksheet-value.facts', { ...args, votes: votesText(header, votes) })),
    answer: header.values[after],
    reason: t('worksheet-value.reason', {
      votes: countsText(header, counted),
      is: valueText(header, after),
      own,
      outcome,
      rule,
      tie,
    }),
  };
}

/** @type {MakeExercise} */
function firstRound(scene) {
  const { header } = scene.trace;
  if (header.algorithm !== 'neighbours' || header.settings.update !== 'sync')
    return t('worksheet-value.unfit');
  const end = scene.index.votes.roundEndTick(1);
  const nodes = runningHonestNodes(scene, 0);
  const turns = nodes.flatMap((node) => lastTurn(scene.run, end, node) ?? []);
  const obstacle =
    exam.obstacles.diagram(scene) || (turns.length < nodes.length && t('worksheet-value.no-round'));
  return (
    obstacle || {
      choices: valueNames(header).map((value) => {
        const label = valueMarkup(header, value);
        return { value, label, short: label };
      }),
      given: [],
      blanks: nodes.map((node, i) => valueBlank(scene, node, turns[i])),
      picture(shown, position, size) {
        const changedNodes = nodes.filter((_, i) => turns[i].before !== turns[i].after);
        const index = { ...shown.index, inFlight: () => [] };
        const moment = shown.hasAnswers
          ? { now: end, changedNodes }
          : { now: 0, selection: { kind: /** @type {const} */ ('node'), id: nodes[position] } };
        return stageFigure({ ...shown, index, ...moment }, size);
      },
    }
  );
}

export const worksheets = { 'values after round 1': firstRound };
