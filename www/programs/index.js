// The `AlgorithmUi` for runs of Python programs, both ours and the user's. The editor, the checker,
// assignments and saved programs are reached through services.js.

import { commandsUpTo, commandText, isClient } from '../trace/client-commands.js';
import { timeText } from '../ui/names.js';
import { fact, messageRound } from '../views/details/parts.js';
import { programReason } from '../views/details/reason.js';
import { dotsRenderer } from '../views/stage/dots/renderer.js';
import { describeValues } from '../views/stage/frame.js';
import { cardFormat } from './cards/content.js';
import { CARDS_MAX } from './cards/layout.js';
import { isReplicatedLog } from './cards/logs.js';
import { cardsRenderer, describeCard } from './cards/renderer.js';
import { changesWithSize, controls } from './controls.js';
import * as logTable from './log-table.js';
import { manyRuns } from './many-runs.js';
import { spacetime } from './spacetime.js';
import { speedAt } from './speed.js';
import { story } from './story.js';
import * as toolbar from './toolbar.js';
import './pen-styles.js';

/** @type {import('../store/algorithm-ui.js').AlgorithmUi} */
export default {
  sources: [
    'Fischer, Lynch, Paterson: Impossibility of Distributed Consensus with One Faulty ' +
      'Process. JACM 32(2), 1985.',
    'Berman, Garay, Perry: Towards Optimal Distributed Consensus. FOCS 1989 (Phase King).',
  ],
  manyRuns,
  controls,
  editing: { changesWithSize },
  renderer: ({ trace }) => (trace.header.n <= CARDS_MAX ? cardsRenderer : dotsRenderer),
  describeNode: (scene, node) =>
    isClient(scene.trace.header, node)
      ? commandsUpTo(scene.run, node, scene.now).map((command) => commandText(command, scene.now))
      : [...describeCard(scene, node), ...describeValues(scene, node)],
  spacetime,
  story,
  clock: { speedAt },
  details: {
    node: ({ state: { now }, run }, node) => {
      const { header } = run.trace;
      const facts = commandsUpTo(run, node, now).map((command) =>
        fact(timeText(command.requestedAt), commandText(command, now)),
      );
      // Runs with clients or a replicated log have no values or decisions to explain, so they only
      // list commands.
      const hasLog = header.settings.problem === 'log' || isReplicatedLog(run.trace);
      return header.clients > 0 || hasLog ? { facts } : { reason: programReason(run, now, node) };
    },
    message: messageRound,
  },
  views: {
    toolbar: toolbar.mount,
    diagram: ({ trace }) => (cardFormat(trace).hasLog ? logTable.mount : null),
  },
};
