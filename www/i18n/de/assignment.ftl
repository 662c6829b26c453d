# Assignments, in the Code tab. The result of a case is in core.ftl.

assignment-list = Aufgaben
    .intro = Schreibe einen Algorithmus in Python und sieh, welche Testfälle er besteht.
assignment-link = Link für Studierende kopieren
    .copied = Der Link ist kopiert. Er öffnet die Aufgabe ohne deinen Code.
    .refused = Kopiere diesen Link. Er öffnet die Aufgabe ohne deinen Code: { $link }
assignment-restart = Startcode öffnen
assignment-cases = Testfälle
assignment-running = Die Testfälle werden geprüft.
assignment-points = Punkte: { $points } von { $max }.
assignment-wrong = Die Aufgabe hat einen Fehler in Zeile { $line }. { $error }
assignment-task-wrong = Das Markdown dieser Aufgabe hat Fehler, daher steht sie hier als reiner Text.
    Die Zeilen zählen ab dem Anfang der Aufgabenstellung.
assignment-damaged = Dieser Link zu einer Aufgabe ist unvollständig oder beschädigt. Bitte um einen
    neuen. Diese Aufgaben gehören zu Bivouac: { $names }.
