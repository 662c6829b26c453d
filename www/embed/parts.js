// Which parts of the page a frame does not show. The names are those that `hasPart` of app/state.js
// is asked for.

/** Parts that only the whole page has, to which the frame links. */
const ONLY_WHOLE_PAGE = [
  'lessons',
  'lessonEditor',
  'selectionLink',
  'drop',
  'branches',
  'map',
  'algorithm',
  'sweep',
  'methods',
  'glossary',
  'guides',
  'search',
  'embed',
  'findInLog',
  'ownProgram',
  'drafts',
];
/** What embed.html does not show when it is opened as a whole page: a link to itself, the dialog
 * that embeds a run, because its policy forbids frames, the editors and drafts, and the guides,
 * which are other files. */
export const WHOLE_PAGE = ['openPage', 'embed', 'ownProgram', 'lessonEditor', 'drafts', 'guides'];
const DIALOGS = ['gallery', 'help', 'share', 'export'];

/** By the parameter `controls`. @type {Record<string, string[]>} */
const HIDDEN = {
  full: [],
  basic: [...DIALOGS, 'header', 'panel', 'settings', 'unsaved'],
  none: [
    ...DIALOGS,
    'header',
    'panel',
    'settings',
    'toolbar',
    'verdicts',
    'timeline',
    'keyboard',
    'unsaved',
  ],
};

/**
 * @param {string} controls
 * @param {string} view with few controls, another view replaces the animation
 * @param {boolean} linked whether the frame links to the whole page
 * @returns {string[]}
 */
export function hiddenParts(controls, view, linked) {
  const hidden = [
    ...ONLY_WHOLE_PAGE,
    ...HIDDEN[controls],
    ...(linked ? [] : ['openPage', 'share', 'export']),
  ];
  if (controls === 'full' || view === 'stage') return hidden;
  return [...hidden.filter((part) => part !== 'panel'), 'stage', 'toolbar'];
}
