// Gives sentences to screen readers through a live region. If sentences come too fast, it skips all
// but the newest.

/** The least time for each sentence while the run plays, so that people can read it. */
export const STAND_MS = 1500;

/**
 * @param {{ textContent: string | null }} region a polite live region
 * @param {(task: () => void, ms: number) => unknown} setTimer
 * @returns {(text: string) => void}
 */
export function createSpeaker(region, setTimer) {
  let newest = '';
  let spoken = '';
  let quiet = false;

  function speak() {
    if (quiet || newest === spoken) return;
    spoken = newest;
    region.textContent = spoken;
    quiet = true;
    setTimer(() => {
      quiet = false;
      speak();
    }, STAND_MS);
  }
  return (text) => {
    newest = text;
    speak();
  };
}
