// Announces texts to screen readers through an ARIA live region. Announcements are throttled: if
// they come too fast, only the latest is spoken.

/** The minimum interval between two announcements, so that each can be read out. */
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
