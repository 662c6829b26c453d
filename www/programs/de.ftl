## Many runs.

runs-question-programs = Wie viele Knoten halten wie viele fehlerhafte aus?

programs-view-diagram = Logs

## The table of logs.

logs = Die Logs der Knoten
    .index = Index
    .key = Ein gefüllter Eintrag ist festgeschrieben.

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
    .title = Die Knoten mit ihren Zuständen, jetzt
stage-layout-spacetime = Raum-Zeit
    .title = Eine Linie je Knoten und ein Pfeil je bisheriger Nachricht
spacetime-decides = entscheidet { $value }
spacetime-client = Client
spacetime-command = ein Befehl, von der Anfrage bis zur Antwort
    .short = Befehl
spacetime-violating = Teil der Verletzung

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
