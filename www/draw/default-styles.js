// The few style rules that the pictures always need. They have no specificity, so every rule of the
// page overrides them.

const RULES = `
:where(.stage-canvas) { display: block; inline-size: 100%; block-size: 100%; }
:where(.stage-canvas.points) { cursor: pointer; }
:where(.stage-canvas:focus-visible) { outline: 3px solid var(--accent); outline-offset: -4px; }
`;

/** @type {WeakMap<Document, CSSStyleSheet>} */
const adopted = new WeakMap();

/**
 * Adds the rules to a document, once.
 * @param {Document} document
 */
export function adoptDefaults(document) {
  const view = document.defaultView;
  if (!view || adopted.has(document)) return;
  const sheet = new view.CSSStyleSheet();
  sheet.replaceSync(RULES);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  adopted.set(document, sheet);
}
