// The ring of six: two copies of three peers, in which every program without signatures breaks its
// promise to two neighbours (Fischer, Lynch and Merritt, 1986).

import { html, nothing } from 'lit';
import { paramsOf, withParams } from '../../trace/scenario.js';
import { strings } from '../../i18n/strings.js';
import { nodeNamesOf } from '../../ui/node-names.js';

/** @import { Pair } from '../../pkg/types.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Commands } from '../../store/commands/index.js' */

const words = strings.program.ring;
const SETTINGS = 'v=1&n=6&f=1&topo=ring&copies=2&inputs=a.a.a.b.b.b';

/** @param {string} scenario @returns {string} the ring with the same program */
export function ringOf(scenario) {
  const { alg, promise, rounds, seed, py } = paramsOf(scenario);
  return withParams(SETTINGS, { alg, promise, rounds, seed, py });
}

/** @param {Pair} pair @returns {'agreement' | 'validity' | 'termination' | 'kept'} */
function outcome({ verdict: { agreement, validity, termination } }) {
  if (termination !== 'reached') return 'termination';
  if (agreement === 'violated') return 'agreement';
  return validity === 'violated' ? 'validity' : 'kept';
}

/** @param {State} state @param {Run | null} run @param {Commands} commands */
export function ring({ scenario, preview }, run, { openRun }) {
  const valid = preview?.valid;
  const pairs = run?.report.output?.pairs;
  if (run && pairs) {
    const { name } = nodeNamesOf(run.trace.header);
    return html`<section class="program-ring" aria-label=${words.title}><p>${words.explain}</p>
      <ol>${pairs.map((pair) => {
        const [one, other] = pair.nodes.map(name);
        const what = outcome(pair);
        return html`<li class=${what === 'kept' ? '' : 'broken'} data-pair=${what}>${strings.capital(
          words[what](one, other),
        )}</li>`;
      })}</ol></section>`;
  }
  const signs = /\.\s*sign\s*\(/.test(decodeURIComponent(valid?.values.py ?? ''));
  if (valid?.n !== 3 || signs) return nothing;
  return html`<p><button data-action="ring" @click=${() => openRun(ringOf(scenario))}>${
    words.begin
  }</button></p>`;
}
