### A run in another page.

## The dialog that writes the HTML.

embed-title = Diesen Lauf in eine Seite einbetten
embed-from-share = In die eigene Seite einbetten
embed-preview = Vorschau: { $title }
embed-code = Kopiere diesen Code in deine Seite
embed-note = Der Lauf braucht keinen anderen Server und speichert keine Daten. Wenn sich die Adresse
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
    .mode = Schriftgröße
    .form = Einbetten als
    .moment = Zu diesem Zeitpunkt beginnen
    .autoplay = Automatisch abspielen
    .narration = Sagen, was geschieht
    .links = Knöpfe zum Öffnen, Teilen und Exportieren
    .seedlock = Keinen anderen Seed erlauben
embed-choice-controls =
    .full = alle Ansichten und Einstellungen
    .basic = Zeitleiste
    .none = keine
embed-choice-theme =
    .auto = wie das System
    .light = hell
    .dark = dunkel
embed-choice-mode =
    .explore = normal
    .present = groß
embed-choice-form =
    .iframe = iframe: geht überall
    .element = Element: Skripte können es steuern

## What the frame says about its parameters and commands.

frame-an-origin = ein Ursprung wie https://example.org
frame-no-run = Noch gibt es keinen Lauf.
frame-bad-command = Die Seite kennt diesen Befehl nicht, oder ein Wert darin ist falsch.
frame-too-long = Ein Befehl hat mehr als { $max } Byte.
frame-too-many = Es gab mehr als { $max } Befehle in einer Sekunde.
frame-too-large = Das Bild hat mehr als { $max } Byte, darum sendet die Seite es nicht.
frame-superseded = Ein anderes Szenario wurde geöffnet, bevor dieses fertig war.
frame-not-opened = Das Szenario konnte nicht geöffnet werden.
frame-stopped = Der Lauf wurde angehalten.
frame-bad-value = { $key } kann nicht „{ $got }“ sein. Erlaubt: { $allowed }.
frame-bad-value-replaced = { frame-bad-value } Die Seite verwendet { $used }.
frame-number-from = eine ganze Zahl ab { $min }
frame-number-between = eine ganze Zahl von { $min } bis { $max }
frame-costs = Der Lauf sendet bis zu { $count } Nachrichten. Der Leser muss ihn bestätigen, oder er
    wird abgelehnt.
