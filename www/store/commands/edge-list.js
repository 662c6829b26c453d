// Runs the current algorithm on a network that was imported from an edge list. This module is
// loaded on demand.

import { errorText, toTranslationArguments } from '../../i18n/core-texts.js';
import { t } from '../../i18n/index.js';
import {
  paramKeysWithRole,
  parseParams,
  withoutParams,
  withoutSizeDependentParams,
} from '../../scenario/text.js';
import { currentStepScenario } from '../history.js';
import { noticeAction } from '../state.js';

/**
 * Replaces the scenario's network with the one from an edge list, removes the settings that refer
 * to the old nodes, and opens the result. If there is an error, the old run is kept and a notice is
 * shown.
 * @param {import('../../pkg/bivouac_wasm.js').Answers['edge_list']} list
 * @param {import('../store.js').Store} store
 * @param {import('../../worker/client.js').Client} client
 * @param {import('./open-run.js').OpenRun} open
 */
export async function openEdgeList(list, store, client, open) {
  /** @param {string} reason */
  const refuse = (reason) =>
    store.dispatch(noticeAction('E_FILE', t('file-edges.refused', { reason })));
  if ('Err' in list)
    return refuse(t(`core-edge-list.${list.Err.code}`, toTranslationArguments(list.Err)));
  const { settings, counts, quotes, notice } = list.Ok;

  const withoutGraph = withoutParams(currentStepScenario(store.state()), [
    'n',
    'title',
    'd',
    ...paramKeysWithRole('graph'),
  ]);
  const withoutNodeSettings = withoutParams(withoutSizeDependentParams(withoutGraph), [
    'schedule',
    'names',
  ]);
  const acceptsEdges = (await client.parse(`${withoutNodeSettings}&n=2&edges=0-1`, true)).parsed
    ?.values.edges;
  const scenario = `${acceptsEdges ? withoutNodeSettings : 'alg=neighbours'}&${settings}`;
  const [error] = (await client.parse(scenario, true)).errors;
  if (error) return refuse(errorText(error));

  const sentences = notice.map((code) => t(`core-edge-list.${code}`, { ...counts, ...quotes }));
  const removedKeys = Object.keys(parseParams(withoutGraph)).filter(
    (key) => !(key in parseParams(withoutNodeSettings)),
  );
  if (!acceptsEdges) sentences.push(t('file-edges.neighbours'));
  else if (removedKeys.length > 0)
    sentences.push(t('file-edges.removed', { keys: removedKeys.join(', ') }));
  await open(scenario, {
    from: 'network',
    notice: { code: 'EDGES', message: sentences.join(' ') },
  });
}
