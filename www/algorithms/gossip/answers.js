// Renders the table below the Story that compares three ways to decide a contested payment. Its
// runs are computed in the background, and each row opens its run.

import { html, nothing } from 'lit';
import { until } from 'lit/directives/until.js';
import { limitText } from '../../i18n/core-texts.js';
import { t } from '../../i18n/index.js';
import { splitList } from '../../scenario/text.js';
import { memoizeLast } from '../../trace/memoize.js';
import { joinSentences } from '../../ui/events.js';
import * as icons from '../../ui/icons.js';
import { coloredText, countsText, letterLabel } from '../../ui/values.js';
import { followUps, openPayment } from './follow-ups.js';
import { paymentName } from './names.js';
import { gossipQueries } from './queries.js';

/** @import { PaymentReport, RunReport } from '../../pkg/types.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * @typedef {object} Answer
 * @property {string | null} [winner] null if the run ends without one; missing if there is no run
 * @property {string} when
 * @property {string} [notes]
 */

const COMPARED_METHODS = ['majority', 'neighbours', 'lottery'];
const OTHER_METHODS = ['om', 'ben-or', 'program'];

/**
 * @param {RunReport} report
 * @returns {Answer}
 */
function voteAnswer({ verdict, measures, rounds }) {
  if (verdict.convergence === 'held')
    return { winner: measures.winner, when: t('answers-rounds', { rounds }) };
  return {
    winner: null,
    when: t(`answers-rounds.${measures.stuck_period ? 'stuck' : 'open'}`, { rounds }),
  };
}

/**
 * @param {RunReport} report
 * @param {PaymentReport['settled']} settled
 * @returns {Answer}
 */
const lotteryAnswer = ({ measures }, settled) =>
  settled
    ? { winner: settled.version, when: t('answers-blocks', { blocks: settled.blocks }) }
    : { winner: null, when: t('answers-blocks.open', { blocks: measures.blocks }) };

/**
 * Runs a scenario that decides a payment, and notes where it starts differently than gossip ended.
 * @param {Run} gossip
 * @param {PaymentReport} payment
 * @param {string} scenario
 * @param {Commands} commands
 * @returns {Promise<Answer>}
 */
async function computeAnswer(gossip, payment, scenario, commands) {
  const result = await commands.computeReport(scenario);
  if (!result) return { when: t('answers-table.too-large') };
  const { parsed, report } = result;
  const mined = report.payments?.find(({ id }) => id === payment.id);
  const answer =
    parsed.algorithm === 'lottery' ? lotteryAnswer(report, mined?.settled) : voteAnswer(report);
  const start = mined?.inputs ?? splitList(parsed.values.inputs);
  const notes = joinSentences(
    String(start) !== String(payment.inputs) && t('answers-note.versions'),
    parsed.faulty.length < gossip.trace.header.byzantine.length && t('answers-note.honest'),
    !answer.winner && report.limit && limitText(report.limit),
  );
  return { ...answer, notes };
}

/**
 * @param {string} method
 * @param {string} scenario
 * @param {Commands} commands
 */
function openMethod(method, scenario, commands) {
  // This also scrolls a small screen back to the stage.
  document.getElementById('narration')?.focus();
  return method === 'program'
    ? commands.programs().then(({ openWithDraft }) => openWithDraft(scenario, 'payment'))
    : commands.openRun(scenario, { from: 'payment' });
}

/**
 * Renders a method's row, which is filled in when its answer is known.
 * @param {string} method
 * @param {Promise<Answer>} answer
 * @param {() => unknown} open
 */
function methodRow(method, answer, open) {
  /** @param {Answer} answer */
  const cells = ({ winner, when }) =>
    html`<td>${winner === null ? t('answers-table.none') : winner && letterLabel(winner)}</td><td>${when}</td>`;
  const notes = answer.then(({ notes }) => notes);
  return html`<tbody data-decide=${method} @click=${open}>
    <tr><th scope="row"><button>${icons.play}${t(`answers-method.${method}`)}</button></th>
      ${until(answer.then(cells), cells({ when: t('answers-table.waiting') }))}</tr>
    <tr><td colspan="3" class="small quiet">${t(`answers-rule.${method}`)} <b>${until(notes, '')}</b></td></tr>
  </tbody>`;
}

const answersTable = memoizeLast(
  (
    /** @type {Run} */ run,
    /** @type {PaymentReport} */ payment,
    /** @type {Commands} */ commands,
  ) => {
    const { header } = run.trace;
    const scenarios = followUps(run, payment);
    const spread = gossipQueries(run).payments.spread(payment.subject);
    if (!spread) return null;
    const question = t('answers-table', {
      counts: countsText(
        header,
        spread.order.map(({ value }) => value),
      ),
      payment: paymentName(spread),
    });
    const open = (/** @type {string} */ method) => openMethod(method, scenarios[method], commands);
    const rows = COMPARED_METHODS.map((method) => {
      const answer = computeAnswer(run, payment, scenarios[method], commands).catch(() => ({
        when: t('answers-table.failed'),
      }));
      return methodRow(method, answer, () => open(method));
    });
    const buttons = OTHER_METHODS.filter((method) => scenarios[method]).map(
      (method) =>
        html`<button data-decide=${method} @click=${() => open(method)}>${t(`answers-method.${method}`)}</button>`,
    );
    const headings = ['method', 'winner', 'when'].map(
      (name) => html`<th scope="col" class="small quiet">${t(`answers-table.${name}`)}</th>`,
    );
    return html`<div id="next-steps" class="methods" tabindex="-1">
      <table><caption>${coloredText(question)}</caption><thead><tr>${headings}</tr></thead>${rows}</table>
      <p class="small quiet">${run.report.schedule?.length ? t('answers-note.schedule') : nothing}</p>
      <p class="buttons">${t('answers-table.others')}${buttons}</p></div>`;
  },
);

/** @type {NonNullable<import('../../store/algorithm-ui.js').Views['nextSteps']>} */
export function answers(run, state, commands) {
  const payment = openPayment(run, state);
  return payment ? answersTable(run, payment, commands) : null;
}
