// Opens a lesson, which is built in, or comes from a link or a file.

import { typesetFormulas } from '../markdown/parse.js';
import { withRetry } from '../platform/loading.js';
import { pack } from '../platform/packed-text.js';
import { fnv1a } from '../store/share-link.js';
import { loadSpacetimeRenderer } from '../views/stage/frame.js';
import { checkAnswers, readLesson } from './check.js';
import { chooseSeeds } from './exercise.js';
import { homeworkFingerprint } from './fingerprint.js';
import { NEW_LESSON } from './session.js';

/** @import { LessonState } from '../store/lesson-state.js' */
/** @import { Core, ParseResult } from './check.js' */

/** @param {string} text the Markdown of a lesson that is not built in */
const customSource = (text) => ({ name: `text-${fnv1a(text).toString(36)}`, packed: pack(text) });

/**
 * @param {import('./session.js').Session} session
 * @param {(step: number, change: Partial<LessonState>) => Promise<void>} go
 */
export function createOpener(
  { begin, update, core, setLesson, loadLesson, progress, freshSeed },
  go,
) {
  /**
   * Opens a lesson once `read` has supplied it, or shows its errors. Meanwhile the panel shows that it
   * is waiting, and the user can close it or open something else, which drops the result.
   * @param {Pick<LessonState, 'name' | 'packed'>} source
   * @param {(core: Core) => Promise<ParseResult>} read
   * @param {number} [at] by default where the user left the lesson, unless it is finished
   * @param {string | null} [givenSeed] the seed in the lesson's URL
   */
  async function openWith(source, read, at, givenSeed) {
    setLesson(null);
    const hasMovedOn = begin({ ...NEW_LESSON, ...source, step: at ?? 0, seed: givenSeed ?? null });
    const { lesson: next, problems } = await read(core()).catch((error) => {
      if (hasMovedOn()) return { lesson: null, problems: [] };
      throw error;
    });
    if (next?.steps.some(({ show }) => show.view === 'spacetime'))
      await withRetry(loadSpacetimeRenderer);
    const hasDraws = next?.steps.some(({ draw }) => draw);
    const seed = hasDraws ? (givenSeed ?? (await freshSeed())) : null;
    if (hasMovedOn()) return;
    if (!next || problems.length > 0) return update({ problems, step: 0, phase: 'done' });
    setLesson(next);
    const stored = progress.open(source);
    const first = Math.min(at ?? (stored.finished ? 0 : stored.step), next.steps.length - 1);
    const seeds = seed ? chooseSeeds(next, stored, { step: first, seed: givenSeed }, seed) : [];
    await go(first, { title: next.title, seeds, fingerprint: homeworkFingerprint(source, next) });
  }

  /**
   * Opens a built-in lesson. The arguments are those of `openWith`.
   * @param {string} name
   * @param {number} [at]
   * @param {string | null} [seed]
   */
  function open(name, at, seed) {
    async function read() {
      const loadedLesson = await loadLesson(name);
      return { lesson: loadedLesson, problems: await typesetFormulas(loadedLesson) };
    }
    return openWith({ name, packed: '' }, read, at, seed);
  }

  /**
   * Opens a custom lesson from a link.
   * @param {string} text
   * @param {number} at
   * @param {string | null} [seed]
   */
  const openText = (text, at, seed) =>
    openWith(customSource(text), (core) => readLesson(text, core), at, seed);

  /**
   * Opens a lesson from a file. Files are usually opened by their author, so the answers and
   * solutions are checked too.
   * @param {string} text
   */
  function openFile(text) {
    /** @param {Core} core */
    async function read(core) {
      const result = await readLesson(text, core);
      return result.lesson
        ? { ...result, problems: await checkAnswers(result.lesson, core) }
        : result;
    }
    return openWith(customSource(text), read, 0);
  }

  return { open, openText, openFile };
}
