// Chooses the pictures of a vote by its size: discs with a table of rounds (stage/), plain dots, or a
// field of squares (field/).

/** @import { Run } from '../../trace/run.js' */

/**
 * The maximum number of nodes for the table of rounds. With more, its columns would be too narrow.
 */
export const COLUMNS_MAX = 60;
/**
 * The maximum number of nodes to draw as discs with edges. With more, the edges would hide the
 * nodes.
 */
const DISCS_MAX = 256;

/**
 * Whether each node counts its own rounds, as in Ben-Or. In a majority vote, an outside observer
 * counts the rounds.
 * @param {Pick<Run, 'trace'>} run
 */
export const hasLocalRounds = ({ trace }) => trace.header.algorithm === 'ben-or';

/**
 * Whether the stage has the table of nodes by rounds.
 * @param {Pick<Run, 'trace'>} run
 */
export const hasRoundTable = ({ trace: { header } }) => header.n <= COLUMNS_MAX;

/**
 * Returns true if the vote has so many nodes that the stage draws each as a small square, without
 * edges.
 * @param {Pick<Run, 'trace'>} run
 */
export const isDrawnAsSquares = ({ trace: { header } }) =>
  header.algorithm === 'neighbours' &&
  header.n > (header.settings.graph === 'grid' ? COLUMNS_MAX : DISCS_MAX);
