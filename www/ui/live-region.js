// Announces texts to screen readers through an ARIA live region. Announcements are throttled: if
// they come too fast, only the latest is spoken.

/** The minimum interval between two announcements, so that each can be read out. */
export const ANNOUNCEMENT_INTERVAL_MS = 1500;

/**
 * Creates the function that announces a text to screen readers.
 * @param {{ textContent: string | null }} region a polite live region
 * @param {(task: () => void, ms: number) => unknown} setTimer
 * @returns {(text: string) => void}
 */
export function createAnnouncer(region, setTimer) {
  let latestText = '';
  let announcedText = '';
  let isWaiting = false;

  function announce() {
    if (isWaiting || latestText === announcedText) return;
    announcedText = latestText;
    region.textContent = announcedText;
    isWaiting = true;
    setTimer(() => {
      isWaiting = false;
      announce();
    }, ANNOUNCEMENT_INTERVAL_MS);
  }
  return (text) => {
    latestText = text;
    announce();
  };
}
