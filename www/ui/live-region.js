// Gives sentences to screen readers through a live region. If sentences come too fast, it skips all
// but the newest.

/** The least time for each sentence while the run plays, so that people can read it. */
export const READING_MS = 1500;

/**
 * @param {{ textContent: string | null }} region a polite live region
 * @param {(task: () => void, ms: number) => unknown} setTimer
 * @returns {(text: string) => void}
 */
export function createAnnouncer(region, setTimer) {
  let newest = '';
  let announced = '';
  let isWaiting = false;

  function announce() {
    if (isWaiting || newest === announced) return;
    announced = newest;
    region.textContent = announced;
    isWaiting = true;
    setTimer(() => {
      isWaiting = false;
      announce();
    }, READING_MS);
  }
  return (text) => {
    newest = text;
    announce();
  };
}
