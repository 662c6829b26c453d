// An example: buttons that control the element, and a line that shows its events and answers.

const scene = /** @type {import('../element.js').BivouacScene} */ (
  document.getElementById('scene')
);
const statusLine = /** @type {HTMLElement} */ (document.getElementById('status'));

scene.addEventListener('bivouac-ready', () => {
  statusLine.textContent = 'The scene is ready.';
});
scene.addEventListener('bivouac-finish', (event) => {
  const { verdict, digest } = /** @type {CustomEvent} */ (event).detail;
  statusLine.textContent = `The run is over: agreement ${verdict.agreement}, digest ${digest}.`;
});

/** @param {string} name @returns {Promise<string>} */
async function command(name) {
  if (name === 'getResult') {
    const { verdict, messages, digest } = await scene.getResult();
    return (
      `Agreement ${verdict.agreement}, validity ${verdict.validity}, ` +
      `${messages.sent} messages, digest ${digest}.`
    );
  }
  const { t, ticks } = await {
    play: () => scene.play(),
    pause: () => scene.pause(),
    step: () => scene.step(),
  }[/** @type {'play'} */ (name)]();
  return `Tick ${t} of ${ticks}.`;
}

for (const button of document.querySelectorAll('button')) {
  button.addEventListener('click', async () => {
    statusLine.textContent = await command(button.dataset.do ?? '').catch((error) => error.message);
  });
}
