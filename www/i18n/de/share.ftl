### The share dialog.

share-export = Bilder und Daten exportieren
share-copied = Der Link ist kopiert. Er öffnet diesen Lauf zu diesem Zeitpunkt.
share-not-copied = Kopiere diesen Link. Er öffnet diesen Lauf zu diesem Zeitpunkt.
share-link = Link
share-copy = Kopieren
share-long = Dieser Link hat { $count } Zeichen. Manche Mail- und Chatprogramme schneiden solche
    Links ab.
share-code = Der Link als QR-Code
share-no-code = Dieser Link ist zu lang für einen QR-Code. Verwende den Link oder die Datei.
share-hide-code = QR-Code verbergen
share-show-code = QR-Code zeigen
share-file = Als Datei speichern
share-file-note = Eine Datei wird nie abgeschnitten. Ziehe sie auf die Seite, um sie zu öffnen.
share-left-out = Der Link enthält nicht, was du ausgewählt hast, den Zoom, das Tempo und die
    Ergebnisse vieler Läufe.
share-with-view = Mit diesen Ansichten öffnen
share-too-long = Dieser Lauf ist zu lang für einen Link von { $max } Zeichen. Speichere ihn als
    Datei. Ziehe die Datei auf die Seite, um sie wieder zu öffnen.
share-unshared-edits = Deine letzten Änderungen am Programm sind nicht im Link. Führe es zuerst aus.
share-title = Diesen Zeitpunkt teilen
