## The editor.

editor-run = Ausführen
editor-editor = Programm in Python
editor-keys = Strg+Eingabe führt das Programm aus. Escape und dann Tab verlassen
    den Editor.
editor-exercise =
    Knoten 0 sendet einen Befehl, und einer von vier Knoten darf lügen. Alle ehrlichen Knoten müssen
    gleich entscheiden. Wähle Prüfen, um zu sehen, wie dieses Programm scheitert. Ersetze dann „pass“
    durch die fehlende Zeile.
editor-solved = Du hast die Aufgabe gelöst.
    .next = Weiter: { $title }
editor-uncalled =
    Niemand ruft { $name }() auf. Knoten rufen nur start, receive, end_round, wake, recover, request
    und show auf.
editor-variables = Variablen: { $who }
editor-changed = geändert
editor-printed = Ausgabe
editor-help =
    .title = Was ein Programm verwenden kann
    .lesson = Eine Lektion: Schritt für Schritt ein Programm schreiben
    .guide = Die Anleitung mit Beispielen (auf Englisch)
    .own =
        Jeder andere Name, etwa me.votes, ist deine eigene Variable. Nach me.send(2, term=1) liest
        der Empfänger message.term.
editor-api-handlers = Funktionen, die du schreibst. Jeder Knoten ruft sie auf.
    .start = Läuft einmal, am Anfang.
    .receive = Läuft, wenn eine Nachricht angekommen ist.
    .end_round = Läuft, wenn von ehrlichen Knoten keine Nachricht dieser Runde mehr ankommen kann.
    .wake = Läuft, wenn die Zeit von wake_in vorbei ist.
    .recover = Läuft, wenn der Knoten nach einem Absturz neu startet. Nur me.disk ist noch da.
    .request = Läuft, wenn ein Client dem Knoten einen Befehl gibt.
    .show = Gibt ein Dictionary mit dem Zustand zurück, den die Seite zeigt.
editor-api-me = Was ein Knoten tun kann und was er weiß
    .send = Sendet einem Knoten einen Wert, Felder oder beides: me.send(2, kind='ask', term=1).
    .broadcast = Sendet allen Nachbarn und dem Knoten selbst einen Wert, Felder oder beides.
    .decide = Entscheidet. Ein Knoten kann seine Entscheidung nicht ändern.
    .wake_in = Stellt einen Timer. Nach so vielen Millisekunden läuft wake(me, name).
    .cancel = Bricht alle Timer dieses Namens ab.
    .toss = Wirft eine faire Münze: der erste oder der zweite Wert von me.values.
    .reply = Beantwortet den Befehl eines Clients.
    .silent = Die Nachbarn, von denen keine Nachricht dieser Runde kam.
    .sign = Der Wert oder die Nachricht mit der Signatur des Knotens, die niemand fälschen kann.
    .id = Die Nummer dieses Knotens, von 0 bis me.n - 1.
    .n = Die Zahl der Knoten.
    .f = Die Zahl der fehlerhaften Knoten, die zu tolerieren sind.
    .input = Der Wert, mit dem dieser Knoten beginnt.
    .values = Die Werte des Szenarios, etwa 'a' und 'b'.
    .neighbours = Die Knoten, mit denen dieser verbunden ist.
    .now = Die Millisekunden seit dem Beginn des Laufs.
    .rounds = Die höchste Zahl von Runden, für die end_round läuft.
    .value = Der Wert, den der Knoten hält und den die Seite zeigt. Du kannst ihn ändern.
    .round = Die Runde der Nachrichten, die der Knoten sendet. Du kannst sie ändern.
    .disk = Die einzige Variable, die einen Absturz übersteht. Am Anfang ist sie None.
editor-api-message = Was eine Nachricht enthält
    .sender = Der Knoten, der sie gesendet hat.
    .value = Ihr Wert, oder None.
    .round = Die Runde, in der sie gesendet wurde, wenn sie kein Feld dieses Namens hat.
    .phase =
        1 für die erste Nachricht des Senders an diesen Knoten in der Runde, 2 für die zweite, wenn
        sie kein Feld dieses Namens hat.
    .signers = Die Knoten, die ihren Wert signiert haben, der Reihe nach.
editor-own =
    .me = Eine Variable deines Programms.
    .message = Ein Feld deiner Nachrichten.
editor-error =
    .stopped = { CAPITALIZE($who) } brach bei { $when } mit einem Fehler ab.
    .moment = Zu diesem Moment
    .line = Zu Zeile { $line }
    .traceback = Traceback, letzter Aufruf zuletzt
# CodeMirror ersetzt $ durch eine Zahl.
editor-phrase =
    .completions = Vorschläge
    .deleted = Auswahl gelöscht
