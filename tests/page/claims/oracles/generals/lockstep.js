// Generals in lockstep: the current round, and messages that miss their round.

import { fact, sentence, take } from '../oracle.js';
import { aboutMessage } from '../shared/details.js';
import { happened } from '../shared/events.js';
import { onStage } from '../shared/stage.js';
import { assumptionOracles } from '../shared/story.js';
import { depthOf } from './votes.js';

/** @import { RunRecord } from '../../record.js' */

/** From the top of a band's name to its baseline, in px. */
const NAME_HEIGHT = 12;

/** @param {RunRecord} run */
export const isLockstep = ({ settings }) => settings.messengers === 'lockstep';

/**
 * Whether a run is in lockstep, and neither a fault nor a limit depends on the time.
 * @param {RunRecord} run
 */
export const isUntimed = (run) =>
  isLockstep(run) &&
  !/\d[mu]?s\b/.test(`${run.settings.schedule} ${run.settings.until}`) &&
  !Number(run.settings.churn);

/**
 * The ticks of a round: the slowest delivery, and a twentieth of the delay.
 * @param {RunRecord} run its `delay` is in ms
 */
export const roundLength = ({ settings: { delay, jitter } }) =>
  Math.round(1000 * parseFloat(delay) * (1.05 + Number(jitter)));

/**
 * The round at a tick, if there is one. The decisions belong to the last round, and no round begins
 * at the end of the run.
 * @type {(run: RunRecord, tick: number) => number | undefined}
 */
function roundAt(run, tick) {
  const end = Math.min(run.end, (depthOf(run) + 1) * roundLength(run));
  if (!isLockstep(run) || tick > end || end === 0) return undefined;
  return Math.floor(Math.min(tick, end - 1) / roundLength(run)) + 1;
}

export const oracles = [
  onStage(
    'only in lockstep, the stage names the current round',
    ({ pictures, tick }, run, expect) => {
      const round = roundAt(run, tick);
      expect(
        take(pictures.stage, /./, ({ text = '' }) => /^Round/.test(text)).map(({ text }) => text),
        round ? [`Round ${round} of ${depthOf(run) + 1}`] : [],
      );
    },
  ),
  fact('the execution graph marks the current round', ({ pictures, tick }, run, expect) => {
    if (!pictures.diagram) return;
    const marks = pictures.diagram.filter(({ style }) => style === 'current-round');
    const round = tick < run.end && roundAt(run, tick);
    // SM(m) has no panels for later rounds without messages.
    const hasPanel =
      run.algorithm === 'om' || round === 1 || run.messages.some((one) => one.round === round);
    expect([...new Set(marks.map(({ data }) => data.round))], round && hasPanel ? [round] : []);
  }),
  fact(
    'space-time: a band is named between its round’s departures and the next',
    ({ pictures }, run, expect) => {
      const marks = pictures.spacetime ?? [];
      const arrows = marks.filter(({ style, data }) => /^ride/.test(style) && 'message' in data);
      for (const { text = '', y } of take(marks, /^band-text$/)) {
        const round = Number(text.match(/\d+/));
        expect(roundAt(run, (round - 1) * roundLength(run)), round, text);
        for (const { data, points } of arrows) {
          const roundsBefore = run.messages[data.message].departed / roundLength(run);
          // The name begins in its band, but may be taller than what is visible of it.
          const isInOrder = roundsBefore < round ? points[0].y < y : points[0].y >= y - NAME_HEIGHT;
          if (Number.isInteger(roundsBefore)) expect(isInOrder, true, text);
        }
      }
    },
  ),
  aboutMessage(
    '[Ready to send|Sent|Arrived]: round {number}',
    ({ round }, { run }, said) => isUntimed(run) && said === round,
  ),
  sentence('No messages are sent in this round.', ({ run, tick }) => {
    const round = roundAt(run, tick);
    return round !== undefined && run.all('send').every((one) => one.round !== round);
  }),
  sentence(
    '{The|An extra} message from {node} reached {node} after round {number} had ended.',
    (context, which, peer, node, round) =>
      happened(
        context,
        'late',
        { node, peer, round },
        ({ message }) =>
          context.run.all('duplicate', 'inject').some((one) => one.message === message) ===
          (which !== 'The'),
      ) && context.tick >= round * roundLength(context.run),
  ),
  sentence(
    '{node} rejected a message from {node} because it arrived before its round began.',
    (context, node, peer) =>
      happened(
        context,
        'reject',
        { node, peer },
        ({ tick, round }) => tick <= (round - 1) * roundLength(context.run),
      ),
  ),
  ...assumptionOracles(['om', 'om-all', 'sm'], {
    'A loyal general’s messages must arrive within their round.': (run) =>
      run.all('late').some(({ peer }) => !run.everChosen.includes(peer)),
  }),
];
