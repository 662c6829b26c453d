// The dialog that embeds a run in another page, in English.

export const embedDialog = {
  button: 'Embed',
  title: 'Embed this run in a page',
  fromShare: 'Embed in your own page',
  width: 'Width',
  height: 'Height',
  controls: 'Controls',
  view: 'View',
  theme: 'Colours',
  mode: 'Text size',
  form: 'Embed as',
  controlsOf: { full: 'all views and settings', basic: 'timeline', none: 'none' },
  themeOf: {
    auto: 'as the system',
    light: 'light',
    dark: 'dark',
    contrast: 'high contrast',
    projector: 'for a projector',
  },
  modeOf: { explore: 'normal', present: 'large' },
  formOf: { iframe: 'iframe: works everywhere', element: 'element: scripts can control it' },
  moment: 'Begin at this moment',
  autoplay: 'Play automatically',
  narration: 'Say what happens',
  links: 'Buttons to open, share and export',
  seedlock: 'Do not allow another seed',
  preview: (/** @type {string} */ title) => `Preview: ${title}`,
  code: 'Copy this code into your page',
  note:
    'The run needs no other server and stores no data. If the address of this page changes, ' +
    'you must change the code. You can also copy the file embed.html next to your page.',
  copied: 'Copied.',
  notCopied: 'The page cannot copy here. Please copy it yourself.',
};
