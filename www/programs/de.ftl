## Many runs.

runs-question-programs = Wie viele Knoten braucht man, um eine bestimmte Zahl fehlerhafter Knoten zu
    tolerieren?

programs-view-diagram = Logs

## The table of logs.

logs = Die Logs der Knoten
    .index = Index
    .key = Ausgefüllte Einträge sind festgeschrieben.

stage-card =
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
    .title = Die Knoten und ihr aktueller Zustand
stage-layout-spacetime = Raum-Zeit
    .title = Eine Linie für jeden Knoten und ein Pfeil für jede bisherige Nachricht
spacetime-decides = entscheidet { $value }
story-leader =
    { CAPITALIZE($node) } ist Leader{ $epoch ->
        [none] {""}
       *[other] {" "}in { $epoch }
    }{ $reach ->
        [majority] {" "}und erreicht { $count } von { $n } Knoten.
        [minority] , erreicht aber nur { $count } von { $n } Knoten.
       *[all] {"."}
    }
story-log =
    { $count ->
        [0] Kein Log-Eintrag ist festgeschrieben.
        [one] Ein Log-Eintrag ist festgeschrieben.
       *[other] { $count } Log-Einträge sind festgeschrieben.
    }
story-clients =
    { $count ->
        [one] Ein Client sendet Befehle.
       *[other] { $count } Clients senden Befehle.
    }
story-command =
    .requested = { CAPITALIZE($client) } sendete die Anfrage „{ $operation }“.
    .answered = { CAPITALIZE($client) } erhielt auf „{ $operation }“ von { $node } die Antwort
        „{ $result }“.
    .end =
        Auf { $count } von { $all } { $all ->
            [one] Befehl
           *[other] Befehlen
        } kam eine Antwort.
programs-violation =
    .not_linearizable = Keine Reihenfolge der Operationen erklärt alle Ergebnisse.
    .unanswered = Ein Client wartet auf eine Antwort, die nicht kommt.
story-sender = Knoten 0 ist der Befehlshaber und hat die Eingabe { $value }.
story-state =
    .role =
        { CAPITALIZE($node) } wurde „{ $role }“{ $epoch ->
            [none] {"."}
           *[other] {" "}in { $epoch }.
        }
    .epoch = { CAPITALIZE($node) } erreichte als Erster { $epoch }.
    .commit = { CAPITALIZE($node) } schrieb sein Log bis Eintrag { $index } fest.

## The toolbar

stage-layout = Bild
stage-signatures = Signaturen

## The editor

editor-run = Ausführen
editor-editor = Python-Programm
editor-keys = Drücke Strg+Eingabe, um das Programm auszuführen. Um den Editor zu verlassen, drücke
    Escape und dann Tab.
editor-exercise = Knoten 0 sendet einen Befehl, und einer der vier Knoten darf lügen. Alle ehrlichen
    Knoten müssen zur selben Entscheidung kommen. Wähle „Prüfen“, um zu sehen, wie dieses Programm
    scheitert, und ersetze dann „pass“ durch die fehlende Zeile.
editor-solved = Du hast die Aufgabe gelöst.
    .next = Weiter: { $title }
editor-uncalled = { $name }() wird nie aufgerufen. Knoten rufen nur start, receive, end_round, wake,
    recover, request und show auf.
editor-variables = Variablen: { $who }
editor-changed = geändert
editor-printed = Ausgabe
editor-help =
    .title = Was ein Programm verwenden kann
    .lesson = Lektion: Schritt für Schritt ein Programm schreiben
    .guide = Anleitung mit Beispielen (auf Englisch)
    .own = Jeder andere Name, etwa me.votes, ist eine eigene Variable. Du kannst einer Nachricht
        auch Felder mitgeben: Nach me.send(2, term=1) kann der Empfänger message.term lesen.
editor-api-handlers = Funktionen, die du schreibst und die jeder Knoten aufruft
    .start = Wird einmal zu Beginn aufgerufen.
    .receive = Wird aufgerufen, wenn eine Nachricht ankommt.
    .end_round = Wird aufgerufen, wenn von ehrlichen Knoten keine Nachricht dieser Runde mehr
        ankommen kann.
    .wake = Wird aufgerufen, wenn ein mit wake_in gestellter Timer abläuft.
    .recover = Wird aufgerufen, wenn der Knoten nach einem Absturz neu startet. Nur me.disk bleibt
        erhalten.
    .request = Wird aufgerufen, wenn ein Client dem Knoten einen Befehl sendet.
    .show = Gibt ein Dictionary mit dem Zustand zurück, den Bivouac anzeigen soll.
editor-api-me = Was ein Knoten tun kann und was er weiß
    .send = Sendet einem Knoten einen Wert, Felder oder beides, etwa mit me.send(2, kind='ask',
        term=1).
    .broadcast = Sendet allen Nachbarn und dem Knoten selbst einen Wert, Felder oder beides.
    .decide = Entscheidet sich für einen Wert. Die Entscheidung lässt sich später nicht mehr ändern.
    .wake_in = Stellt einen Timer, der nach der angegebenen Zahl von Millisekunden wake(me, name)
        aufruft.
    .cancel = Bricht alle Timer mit dem angegebenen Namen ab.
    .toss = Wirft eine faire Münze und gibt den ersten oder den zweiten Wert aus me.values zurück.
    .reply = Beantwortet den Befehl eines Clients.
    .silent = Die Nachbarn, von denen in dieser Runde keine Nachricht angekommen ist.
    .sign = Gibt den Wert oder die Nachricht mit der Signatur dieses Knotens zurück, die niemand
        fälschen kann.
    .id = Die Nummer dieses Knotens, von 0 bis me.n - 1.
    .n = Die Zahl der Knoten.
    .f = Wie viele fehlerhafte Knoten das Programm tolerieren soll.
    .input = Der Wert, mit dem dieser Knoten beginnt.
    .values = Die möglichen Werte in diesem Szenario, etwa 'a' und 'b'.
    .neighbours = Die Knoten, mit denen dieser Knoten verbunden ist.
    .now = Die Zeit seit dem Beginn des Laufs, in Millisekunden.
    .rounds = Die maximale Zahl von Runden, für die end_round aufgerufen wird.
    .value = Der aktuelle Wert des Knotens, den Bivouac anzeigt. Du kannst ihn ändern.
    .round = Die Rundennummer, mit der dieser Knoten seine Nachrichten sendet. Du kannst sie ändern.
    .disk = Die einzige Variable, die einen Absturz übersteht. Am Anfang ist sie None.
editor-api-message = Was eine Nachricht enthält
    .sender = Der Knoten, der die Nachricht gesendet hat.
    .value = Der Wert in der Nachricht oder None, wenn sie keinen enthält.
    .round = Die Runde, in der die Nachricht gesendet wurde, sofern der Absender kein Feld mit
        diesem Namen gesetzt hat.
    .phase = 1 für die erste Nachricht des Absenders an diesen Knoten in einer Runde und 2 für die
        zweite, sofern der Absender kein Feld mit diesem Namen gesetzt hat.
    .signers = Die Knoten, die den Wert der Nachricht signiert haben, in der Reihenfolge ihrer
        Signaturen.
editor-own =
    .me = Eine Variable, die dein Programm definiert.
    .message = Ein Nachrichtenfeld, das dein Programm definiert.
editor-error =
    .stopped = { CAPITALIZE($who) } brach zum Zeitpunkt { $when } mit einem Fehler ab.
    .moment = Zu diesem Moment
    .line = Zu Zeile { $line }
    .traceback = Traceback, letzter Aufruf zuletzt
# CodeMirror ersetzt $ durch eine Zahl.
editor-phrase =
    .completions = Vorschläge
    .deleted = Auswahl gelöscht

## Drafts

editor-overrides = Dieser Lauf verwendet abweichend vom Programm { $values }.
    .remove = Die Werte des Programms verwenden
drafts-not-run = Deine Änderungen wurden noch nicht ausgeführt und fehlen deshalb im Lauf und in
    seinen Ergebnissen.
    .original = Das Programm dieses Laufs zeigen
drafts-show = Deinen Entwurf dieses Programms zeigen
drafts-lines =
    { $count ->
        [one] 1 Zeile
       *[other] { $count } Zeilen
    }
drafts-new = Neues Programm
    .comment = Mein Algorithmus
drafts-save-file = Als Datei speichern
drafts-remove = Löschen
drafts-intro = Deine Programme werden beim Tippen in diesem Browser gespeichert. Der Browser kann
    sie aber löschen, etwa wenn du ein privates Fenster schließt. Speichere Wichtiges deshalb auch
    als Datei.
drafts-untitled = Programm
drafts-from-link = (ursprünglich über einen Link geöffnet)
drafts-none = Du hast keine Entwürfe.
drafts-removed = „{ $title }“ wurde gelöscht.
drafts-undo = Rückgängig
drafts-unsaved = Deine Arbeit konnte nicht gespeichert werden, weil der Speicher dieses Browsers
    gesperrt oder voll ist. Speichere sie stattdessen als Datei:

## Assignments

assignment-link = Link für Studierende kopieren
    .copied = Der Link wurde kopiert. Er öffnet die Aufgabe ohne deinen Code.
    .refused = Kopiere diesen Link. Er öffnet die Aufgabe ohne deinen Code: { $link }
assignment-restart = Startcode öffnen
assignment-cases = Testfälle
assignment-running = Die Testfälle werden geprüft…
assignment-points = Punkte: { $points } von { $max }.
assignment-wrong = Die Aufgabe enthält einen Fehler in Zeile { $line }. { $error }
assignment-task-wrong = Die Aufgabenstellung enthält Markdown-Fehler und wird deshalb als reiner
    Text angezeigt. Die Zeilennummern zählen ab dem Anfang der Aufgabenstellung.
assignment-damaged = Dieser Link zu einer Aufgabe ist unvollständig oder beschädigt. Lass dir einen
    neuen schicken. Diese Aufgaben sind in Bivouac enthalten: { $names }.

## The checker

check-start = Prüfen
check-stop = Anhalten
check-hint = „Ausführen“ spielt einen Lauf ab. „Prüfen“ sucht einen, der scheitert.
check-searched = Was durchsucht wurde
    .scope = Gesucht wurde { $scope }.
check-scope =
    mit { $n } Knoten und { $count } { $faults ->
        [byzantine]
            { $count ->
                [one] Lügner
               *[other] Lügnern
            }
       *[other]
            { $count ->
                [one] Absturz
               *[other] Abstürzen
            }
    }
generals-check-scope =
    mit { $n } Generälen und { $count } { $count ->
        [one] Verräter
       *[other] Verrätern
    }
lottery-check-scope =
    mit { $n } Minern und { $count } { $count ->
        [one] Angreifer
       *[other] Angreifern
    }
check-summary =
    .found = Fehlschlag gefunden
    .none = Nichts gefunden
    .nothing = Nichts zu prüfen
    .stopped = Suche abgebrochen
check-bound =
    .generals = Der Korrektheitsbeweis setzt mehr Generäle voraus.
    .rounds = Der Korrektheitsbeweis setzt mehr Runden voraus.
check-go-on = Weiter prüfen
check-progress =
    .random = Geprüfte Läufe: { $tried }
    .shrinking = Verletzung gefunden. Fehler, die dafür nicht nötig sind, werden entfernt.
check-searching = Suche nach einer Verletzung…
check-failed = Der Algorithmus konnte nicht geprüft werden. { $reason }
check-choice =
    .n = { $n } Knoten
    .crash = bis zu { $f } mit Absturz
    .restart = bis zu { $f } mit Neustart
    .byzantine = bis zu { $f } byzantinisch
check-model = Fehlermodell
# What each choice of the fault model means.
check-meaning = Was das Fehlermodell bedeutet
    .counts = Geprüft wird mit n Knoten, von denen bis zu f fehlerhaft sind. Dein Programm kann f
        als me.f abfragen.
    .guide = Anleitung zum Prüfen (auf Englisch)
check-meaning-faults =
    .crash = Ein fehlerhafter Knoten fällt dauerhaft aus, möglicherweise mitten in einem Broadcast.
    .restart = Ein abgestürzter Knoten kann neu starten. Dabei verliert er seinen ganzen Zustand
        außer me.disk.
    .byzantine = Ein fehlerhafter Knoten kann lügen, schweigen oder jedem Knoten etwas anderes
        sagen.
check-meaning-timing =
    .sync = Jede Nachricht kommt innerhalb einer bekannten Frist an. Knoten können also Runden und
        Timeouts verwenden.
    .async = Nachrichten können sich verspäten und Timer zu früh ablaufen, bis sich das Netz
        stabilisiert. Wann das geschieht, wissen die Knoten nicht.
check-meaning-problem =
    .consensus = Alle korrekten Knoten entscheiden sich. Zwei ehrliche Knoten entscheiden sich nie
        für verschiedene Werte, auch wenn einer von ihnen später abstürzt. Haben alle ehrlichen
        Knoten dieselbe Eingabe, entscheiden sie sich für diesen Wert.
    .nonuniform-consensus = Wie Konsens, aber ein Knoten, der abstürzt, darf sich anders entschieden
        haben.
    .agreement = Wie Konsens, aber jeder Wert aus me.values ist erlaubt.
    .broadcast = Wie Konsens, aber wenn Knoten 0 nie versagt, muss die Entscheidung seine Eingabe
        sein.
    .generals = Wie Broadcast, aber nur Knoten 0 hat eine Eingabe, und nur die anderen müssen sich
        entscheiden.
    .reliable-broadcast = Wie Broadcast, aber wenn Knoten 0 versagt, entscheiden sich entweder alle
        korrekten Knoten oder keiner.
    .commit = Wie Konsens, aber der Wert a bedeutet „Commit“ und ist nur erlaubt, wenn alle
        ehrlichen Knoten mit a beginnen. Ist das der Fall und tritt kein Fehler auf, ist der Commit
        Pflicht.
    .election = Wie Konsens, aber die Entscheidung muss die Eingabe eines Knotens sein, und kein
        korrekter Knoten darf eine größere Eingabe haben.
    .log = Alle korrekten Knoten schreiben jeden Befehl eines Clients fest. Ehrliche Knoten
        schreiben nie widersprüchliche Einträge fest und auch keine Befehle, die niemand angefragt
        hat.
    .store = Jeder Befehl eines Clients wird beantwortet, und die Ergebnisse sind linearisierbar.
    .custom = Deine Funktionen invariant_NAME und eventually_NAME legen fest, was gelten muss.
check-meaning-channels =
    .reliable = Keine Nachricht geht verloren oder wird verdoppelt.
    .fifo = Keine Nachricht geht verloren oder wird verdoppelt, und Nachrichten auf derselben
        Verbindung kommen in der Reihenfolge an, in der sie gesendet wurden.
    .lossy = Nachrichten können verloren gehen oder verdoppelt werden, bis sich das Netz
        stabilisiert.
check-meaning-signatures =
    .off = Das Programm kann keine Nachrichten signieren.
    .on = Das Programm kann me.sign verwenden. Niemand kann die Signatur eines ehrlichen Knotens fälschen.
