// The dialog that embeds a run in another page, in German.

export const embedDialog = {
  button: 'Einbetten',
  title: 'Diesen Lauf in eine Seite einbetten',
  fromShare: 'In die eigene Seite einbetten',
  width: 'Breite',
  height: 'Höhe',
  controls: 'Bedienung',
  view: 'Ansicht',
  theme: 'Farben',
  mode: 'Schriftgröße',
  form: 'Einbetten als',
  controlsOf: {
    full: 'alle Ansichten und Einstellungen',
    basic: 'Zeitleiste',
    none: 'keine',
  },
  themeOf: {
    auto: 'wie das System',
    light: 'hell',
    dark: 'dunkel',
    contrast: 'hoher Kontrast',
    projector: 'für den Beamer',
  },
  modeOf: { explore: 'normal', present: 'groß' },
  formOf: { iframe: 'iframe: geht überall', element: 'Element: Skripte können es steuern' },
  moment: 'Zu diesem Zeitpunkt beginnen',
  autoplay: 'Automatisch abspielen',
  narration: 'Sagen, was geschieht',
  links: 'Knöpfe zum Öffnen, Teilen und Exportieren',
  seedlock: 'Keinen anderen Seed erlauben',
  preview: (/** @type {string} */ title) => `Vorschau: ${title}`,
  code: 'Kopiere diesen Code in deine Seite',
  note:
    'Der Lauf braucht keinen anderen Server und speichert keine Daten. Wenn sich die Adresse ' +
    'dieser Seite ändert, musst du den Code ändern. Du kannst auch die Datei embed.html neben ' +
    'deine Seite kopieren.',
  copied: 'Kopiert.',
  notCopied: 'Die Seite kann hier nicht kopieren. Bitte kopiere es selbst.',
};
