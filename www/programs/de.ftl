## Many runs.

runs-question-programs = Wie viele Knoten halten wie viele fehlerhafte aus?

programs-view-diagram = Logs

## The table of logs.

logs = Die Logs der Knoten
    .index = Index
    .key = Ein gefüllter Eintrag ist festgeschrieben.

stage-card =
    .about = über
    .index = Index
    .holds = hält { $value }
    .decided = entschieden: { $value }
stage-event =
    .request = Anfrage { $command }
    .fire_early = Timeout
    .restart = neu gestartet
stage-command = Client, { $fate }
    .open = { $command }: offen
    .committed = { $command }: festgeschrieben
    .lost = { $command }: verloren
stage-quorum = { $counted }, braucht { $quorum }
    .earlier = { $counted }, aber { $epoch }
stage-proof = mit Beweis für { $value }
spacetime-outdated = { $message } zu spät: { $name } { $epoch } < { $newest }
stage-log =
    { $count ->
        [0] leeres Log
       *[other] Log: { $entries }, { $committed } von { $count } festgeschrieben
    }
    .title = Log
    .entry = Eintrag: { $epoch }, Befehl
    .committed = festgeschrieben
    .uncommitted = offen
stage-timer = Restzeit
    .named = Restzeit bis { $name }
stage-no-answers = keine
stage-lost-or-withheld = verloren oder verschwiegen
stage-layout-nodes = Knoten
    .title = Die Knoten mit ihren Zuständen, jetzt
stage-layout-spacetime = Raum-Zeit
    .title = Eine Linie je Knoten und ein Pfeil je bisheriger Nachricht
spacetime-decides = entscheidet { $value }
story-leader =
    { CAPITALIZE($node) } führt{ $epoch ->
        [none] {""}
       *[other] {" "}in { $epoch }
    }{ $reach ->
        [majority] {" "}und erreicht { $count } von { $n } Knoten.
        [minority] , erreicht aber nur { $count } von { $n } Knoten.
       *[all] {"."}
    }
story-log =
    { $count ->
        [0] Kein Eintrag des Logs ist festgeschrieben.
        [one] Ein Eintrag des Logs ist festgeschrieben.
       *[other] { $count } Einträge des Logs sind festgeschrieben.
    }
story-clients =
    { $count ->
        [one] Ein Client sendet Befehle.
       *[other] { $count } Clients senden Befehle.
    }
story-command =
    .requested = { CAPITALIZE($client) } fragte „{ $operation }“ an.
    .answered = { CAPITALIZE($client) } erhielt von { $node } „{ $result }“ für „{ $operation }“.
    .end = Befehle mit Antwort: { $count } von { $all }.
programs-violation =
    .not_linearizable = Keine Reihenfolge der Operationen erklärt alle Ergebnisse.
    .unanswered = Ein Client wartet auf eine Antwort, die nicht kommt.
story-sender = Knoten 0 ist der Befehlshaber und begann mit { $value }.
story-state =
    .role =
        { CAPITALIZE($node) } wurde „{ $role }“{ $epoch ->
            [none] {"."}
           *[other] {" "}in { $epoch }.
        }
    .epoch = { CAPITALIZE($node) } erreichte als Erster { $epoch }.
    .commit = { CAPITALIZE($node) } schrieb sein Log bis Eintrag { $index } fest.

lesson-picture-programs = Logs

## The toolbar

stage-layout = Bild
stage-signatures = Signaturen

## The editor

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

## Drafts

drafts-restored = Das ist dein Entwurf. Er wurde noch nicht ausgeführt. Der Lauf und seine
    Ergebnisse gehören zum Programm vor deinen Änderungen.
    .original = Das Programm dieses Laufs zeigen
drafts-save-file = Als Datei speichern
drafts-remove = Löschen
drafts-intro =
    Dieser Browser speichert deine Programme, während du tippst. Er kann sie löschen,
    etwa wenn du ein privates Fenster schließt. Speichere Wichtiges auch als Datei.
drafts-untitled = Programm
drafts-from-link = (begann als Programm eines Links)
drafts-none = Du hast keine Entwürfe.
drafts-removed = „{ $title }“ ist gelöscht.
drafts-undo = Rückgängig
drafts-unsaved =
    Deine Arbeit ist nicht gespeichert, weil der Speicher dieses Browsers gesperrt oder voll ist.
    Speichere sie als Datei:

## Assignments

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

## The checker

check-start = Prüfen
check-stop = Anhalten
check-hint = Ausführen spielt einen Lauf ab. Prüfen sucht einen, der scheitert.
check-searched = Was gesucht wurde
check-summary =
    .found = Fehlschlag gefunden
    .none = Nichts gefunden
    .stopped = Suche abgebrochen
check-bound =
    .generals = Für so wenige Generäle gilt der Korrektheitsbeweis nicht.
    .rounds = Für so wenige Runden gilt der Korrektheitsbeweis nicht.
check-go-on = Weiter prüfen
check-progress =
    .random = Läufe: { $tried }
    .shrinking = Verletzung gefunden. Fehler, die dafür nicht nötig sind, werden entfernt.
check-searching = Eine Verletzung wird gesucht.
check-failed = Der Algorithmus konnte nicht geprüft werden. { $reason }
check-choice =
    .n = { $n } Knoten
    .crash = bis zu { $f } mit Absturz
    .restart = bis zu { $f } mit Neustart
    .byzantine = bis zu { $f } byzantinisch
check-model = Fehlermodell
# What each choice of the fault model means.
check-meaning = Was das Fehlermodell bedeutet
    .counts = Geprüft wird mit n Knoten. Bis zu f davon sind fehlerhaft, und das Programm liest
        diese Zahl als me.f.
    .guide = Die Anleitung zum Prüfen (auf Englisch)
check-meaning-faults =
    .crash = Ein fehlerhafter Knoten hält für immer an, vielleicht mitten in einem Broadcast.
    .restart = Ein abgestürzter Knoten kann zurückkommen. Ein Programm hat dann nur noch me.disk.
    .byzantine = Ein fehlerhafter Knoten kann lügen, schweigen und jedem Knoten etwas anderes sagen.
check-meaning-timing =
    .sync = Jede Nachricht kommt in einer bekannten Zeit an. Knoten können also Runden und Timeouts
        verwenden.
    .async = Bis zu einer unbekannten Stabilisierungszeit können Nachrichten zu spät kommen und
        Timer zu früh ablaufen.
check-meaning-problem =
    .consensus = Alle korrekten Knoten entscheiden sich. Keine zwei ehrlichen Knoten entscheiden
        verschieden, auch wenn einer später abstürzt. Haben alle ehrlichen Knoten dieselbe Eingabe,
        entscheiden sie sich für diese.
    .nonuniform-consensus = Wie Konsens, aber ein Knoten, der abstürzt, darf anders entschieden
        haben.
    .agreement = Wie Konsens, aber jeder Wert aus me.values ist erlaubt.
    .broadcast = Wie Konsens, aber die Entscheidung muss die Eingabe von Knoten 0 sein, wenn dieser nie
        versagt.
    .generals = Wie Broadcast, aber nur Knoten 0 hat eine Eingabe, und nur die anderen müssen
        entscheiden.
    .reliable-broadcast = Wie Broadcast, aber wenn Knoten 0 versagt, entscheiden alle korrekten
        Knoten oder keiner.
    .commit = Wie Konsens, aber a heißt Commit und ist nur erlaubt, wenn alle ehrlichen Knoten mit
        a beginnen. Ohne Fehler ist der Commit dann Pflicht.
    .election = Wie Konsens, aber die Entscheidung ist eine Eingabe, und kein korrekter Knoten hat
        eine größere.
    .log = Alle korrekten Knoten schreiben jeden Befehl eines Clients fest. Festgeschriebene Einträge
        ehrlicher Knoten unterscheiden sich nie und wurden angefragt.
    .store = Jeder Befehl eines Clients wird beantwortet, und die Ergebnisse sind linearisierbar.
    .custom = Deine Funktionen invariant_NAME und eventually_NAME sagen, was gelten muss.
check-meaning-channels =
    .reliable = Keine Nachricht geht verloren oder wird verdoppelt.
    .fifo = Keine Nachricht geht verloren oder wird verdoppelt, und die einer Verbindung bleiben in
        ihrer Reihenfolge.
    .lossy = Bis zur Stabilisierungszeit können Nachrichten verloren gehen oder verdoppelt werden.
check-meaning-signatures =
    .off = Das Programm kann nicht signieren.
    .on = Das Programm kann me.sign verwenden. Niemand kann die Signatur eines ehrlichen Knotens fälschen.
