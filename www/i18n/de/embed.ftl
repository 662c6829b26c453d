### A run in another page.

## The dialog that writes the HTML.

embed-title = Diesen Lauf in eine Seite einbetten
embed-from-share = In die eigene Seite einbetten
embed-preview = Vorschau
embed-code = Kopiere diesen Code in deine Seite
embed-note = Der Lauf braucht keinen anderen Server. Wenn sich die Adresse
    dieser Seite ändert, musst du den Code ändern. Du kannst auch die Datei embed.html neben deine
    Seite kopieren.
embed-copied = Kopiert.
embed-not-copied = Die Seite kann hier nicht kopieren. Bitte kopiere es selbst.
embed-option =
    .width = Breite
    .height = Höhe
    .controls = Bedienung
    .view = Ansicht
    .theme = Farben
    .moment = Zu diesem Zeitpunkt beginnen
    .autoplay = Automatisch abspielen
    .slide = Auf einer Folie auf Bild ab warten
embed-choice-controls =
    .full = alle Ansichten und Einstellungen
    .basic = Zeitleiste
    .none = keine
embed-choice-theme =
    .auto = wie das System
    .light = hell
    .dark = dunkel

## What the frame says about its parameters.

frame-bad-value = { $key } kann nicht „{ $got }“ sein. Erlaubt: { $allowed }. { notice-ignored }
