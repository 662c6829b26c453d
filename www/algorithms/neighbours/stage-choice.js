// Chooses how to draw a vote, depending on its size: as discs with their votes (stage/), as plain
// discs, or as a field of squares or dots (field/).

import { isLattice } from '../../views/stage/dots/arrangements.js';

/** @import { Run } from '../../trace/run.js' */

/** With more nodes than this, individual votes and edges are too small to read or to click. */
export const SMALL_VOTE_MAX = 60;
/**
 * The maximum number of nodes to draw as discs with edges. With more, the edges would hide the
 * nodes.
 */
const DISCS_MAX = 256;
/** The largest network that gets a force layout. */
const NETWORK_MAX = { nodes: 2000, edges: 20_000 };
/** The graphs whose edges follow from the arrangement of a field's squares. */
export const FIELD_GRAPHS = ['grid', 'torus', 'ring', 'complete'];

/**
 * Whether each node counts its own rounds, as in Ben-Or. In a majority vote, an outside observer
 * counts the rounds.
 * @param {Pick<Run, 'trace'>} run
 */
export const hasLocalRounds = ({ trace }) => trace.header.algorithm === 'ben-or';

/**
 * Whether the run has few enough nodes for the stage to show individual votes and let the user
 * edit edges.
 * @param {Pick<Run, 'trace'>} run
 */
export const isSmallVote = ({ trace: { header } }) => header.n <= SMALL_VOTE_MAX;

/**
 * Whether nodes sometimes take a random value instead of voting.
 * @param {Pick<Run, 'trace'>} run
 */
export const hasNoise = ({ trace }) => Number(trace.header.settings.noise) > 0;

/**
 * Returns true if the vote has so many nodes that the stage draws each as a small square or dot.
 * @param {Pick<Run, 'trace'>} run
 */
export const isDrawnAsField = ({ trace: { header } }) =>
  header.algorithm === 'neighbours' && header.n > (isLattice(header) ? SMALL_VOTE_MAX : DISCS_MAX);

/**
 * Whether a large vote is drawn as a network with edges, instead of as squares ordered by id.
 * @param {Pick<Run, 'trace'>} run
 */
export function isDrawnAsNetwork(run) {
  const { n, edges, settings } = run.trace.header;
  return (
    isDrawnAsField(run) &&
    !FIELD_GRAPHS.includes(settings.graph) &&
    n <= NETWORK_MAX.nodes &&
    edges.length <= NETWORK_MAX.edges
  );
}
