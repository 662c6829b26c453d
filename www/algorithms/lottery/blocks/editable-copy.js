// Holds the user's copy of a run's blocks, in which the user can edit payments and nonces and mine
// blocks again. The core does all hashing, and the run itself is never changed.

import { readNumber } from '../../../i18n/numbers.js';
import { requestHashes } from './excerpt.js';

/** @import { BlockContent, HashedBlock } from '../../../pkg/types.js' */
/** @import { Commands } from '../../../store/commands/index.js' */
/** @import { Block } from '../chain.js' */

/**
 * A block of the copy.
 * @typedef {object} Draft
 * @property {BlockContent} content
 * @property {string} nonce as typed
 * @property {HashedBlock | null} hashed the core's latest answer; null if the nonce is not valid
 * @property {number} [tries] how many nonces were tried, if the user has just mined the block
 */
/**
 * Why a block is invalid: its nonce is not valid, it does not contain its parent's hash, its own
 * hash misses the target, or an earlier block of its chain is invalid.
 * @typedef {'nonce' | 'link' | 'target' | 'ancestor'} Flaw
 */

/** The largest nonce, because the core stores nonces in 32 bits. */
export const NONCE_MAX = 2 ** 32 - 1;

/**
 * The blocks of one run, together with the user's edits. The maps `originals` and `edits` are keyed
 * by a block's position.
 */
export class BlockCopy {
  /** @type {Map<number, Draft>} */
  originals = new Map();
  /** @type {Map<number, Draft>} */
  edits = new Map();
  /** The height that the core has reached in a long chain; 0 if no such work is under way. */
  progress = 0;
  /** True if the user has stopped that work, or a request has failed. */
  isStopped = false;
  #isLoading = false;

  /**
   * @param {Commands} commands
   * @param {() => void} onChange
   */
  constructor(commands, onChange) {
    this.commands = commands;
    this.onChange = onChange;
  }

  /** @param {number} position */
  get(position) {
    return this.edits.get(position) ?? this.originals.get(position);
  }

  /**
   * Does one step of the work for the hashes of some blocks, unless all are known.
   * @param {Block[]} blocks
   */
  async load(blocks) {
    if (this.#isLoading || this.isStopped || this.has(blocks)) return;
    this.#isLoading = true;
    const answer = await requestHashes(this.commands, blocks).catch(() => null);
    this.#isLoading = false;
    if (answer?.state === 'mining') this.progress = answer.height;
    else if (answer?.state === 'done') {
      answer.blocks.forEach((hashed, i) => this.originals.set(blocks[i].position, toDraft(hashed)));
      this.progress = 0;
    } else this.isStopped = true;
    this.onChange();
  }

  /** @param {Block[]} blocks */
  has(blocks) {
    return blocks.every(({ position }) => this.get(position));
  }

  /**
   * Changes a block and hashes it again. An answer is ignored if the block has changed meanwhile.
   * @param {number} position of a block that is loaded
   * @param {Partial<BlockContent>} change
   * @param {string | null} [typedNonce] the nonce, by default the current one; null mines the block
   */
  async edit(position, change, typedNonce = this.get(position)?.nonce ?? '') {
    const old = /** @type {Draft} */ (this.get(position));
    const content = { ...old.content, ...change };
    // Control characters could act on the terminal into which the command is pasted, and half a
    // surrogate pair has no UTF-8.
    content.payments = content.payments.replace(/[\p{Cc}\p{Cs}]/gu, ' ');
    const draft = { content, nonce: typedNonce ?? old.nonce, hashed: old.hashed };
    this.edits.set(position, draft);
    const nonce = readNumber(typedNonce ?? '', 'whole');
    if (typedNonce === null) {
      const hashed = await this.commands.queryOnce({ hash_block: { content, nonce: null } });
      Object.assign(draft, toDraft(hashed), { tries: hashed.nonce + 1 });
    } else if (typeof nonce === 'number' && nonce >= 0 && nonce <= NONCE_MAX) {
      draft.hashed = await this.commands.queryOnce({ hash_block: { content, nonce } });
    } else draft.hashed = null;
    this.onChange();
  }

  /**
   * Puts the current hash of its parent into a block, and finds the smallest valid nonce.
   * @param {Block} block
   */
  mine({ position, parent }) {
    const hashed = this.get(parent)?.hashed;
    return this.edit(position, hashed ? { parent: hashed.hash } : {}, null);
  }

  /**
   * Finds the invalid blocks, including those whose hashes have not been loaded.
   * @param {Block[]} blocks in the order of mining
   * @returns {Map<number, Flaw>} by position
   */
  findFlaws(blocks) {
    const flaws = new Map();
    for (const { position, parent } of blocks) {
      const editedBlock = this.edits.get(position);
      const editedParent = this.edits.get(parent);
      const parentHash = editedBlock?.content.parent ?? this.originals.get(parent)?.hashed?.hash;
      if (editedBlock?.hashed === null) flaws.set(position, 'nonce');
      else if (editedParent && editedParent.hashed?.hash !== parentHash)
        flaws.set(position, 'link');
      else if (editedBlock && !editedBlock.hashed.meets_target) flaws.set(position, 'target');
      else if (flaws.has(parent)) flaws.set(position, 'ancestor');
    }
    return flaws;
  }
}

/** @type {(hashed: HashedBlock) => Draft} */
const toDraft = (hashed) => ({ content: hashed.content, nonce: String(hashed.nonce), hashed });

/**
 * Returns a shell command that prints the SHA-256 hash of a line. The fish shell interprets
 * backslashes even in a quoted string, so they are escaped in the same way as single quotes.
 * @param {string} line
 */
export const commandFor = (line) => `printf %s '${line.replace(/['\\]/g, "'\\$&'")}' | sha256sum`;
