// Describes the network as text, so that students who use a screen reader can do the worksheet.

import { html } from 'lit';
import { capitalize, formatList, t } from '../../../i18n/index.js';
import { listNeighbours } from '../../../trace/run.js';
import { nodeLabel, nodePhrase } from '../../../ui/names.js';
import { plainText, valueText } from '../../../ui/values.js';

/**
 * Lists each node with its initial value and its neighbours.
 * @param {import('../../../views/stage/scene.js').Scene} scene
 */
export function describeGraph({ trace: { header }, names }) {
  const items = header.inputs.map((value, node) => {
    const neighbours = listNeighbours(header, node).map((id) => nodeLabel(names, id));
    const sentence = t('neighbours-graph-node', {
      node: capitalize(nodePhrase(header, node)),
      value: plainText(valueText(header, value)),
      count: neighbours.length,
      neighbours: formatList(neighbours),
    });
    return html`<li>${sentence}</li>`;
  });
  return html`<ul>${items}</ul>`;
}
