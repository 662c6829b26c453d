narration-starting = { narration-running }
narration-running = Der Lauf wird berechnet…
narration-stopped = Du hast diesen Lauf angehalten. Du kannst ihn noch einmal starten.
narration-failed =
    Der Lauf konnte nicht gezeigt werden. Dein Szenario bleibt erhalten. Du kannst es noch einmal
    versuchen.
narration-unreadable =
    Dieser Link enthält kein Szenario, das die Seite öffnen kann.
narration-question = Der Lauf ist bereit. Beantworte die Frage, um ihn zu sehen.
narration-progress = { $sent } von { details-all-messages } gesendet
    .open = { details-all-messages } gesendet
narration-button =
    .play = Diesen Lauf abspielen
narration-decide = Entscheide diese Zahlung ({ $payment }):
    .om = OM
    .majority = Mehrheit
    .neighbours = Nachbarn
    .ben-or = Ben-Or
    .program = Dein Programm
narration-long = Das kann einige Sekunden dauern und viel Speicher brauchen.


narration-peers =
    { $n ->
        [one] 1 Knoten
       *[other] { $n } Knoten
    }
narration-participants =
    { $faulty ->
        [0] { narration-peers }, keiner davon fehlerhaft.
       *[other] { narration-peers }, davon { $faulty } fehlerhaft.
    }
narration-over = Der Lauf ist zu Ende.
narration-inputs =
    { narration-participants } Die ehrlichen Knoten beginnen mit { $counts }. Einigen sie sich
    auf einen Wert?
narration-sender = Knoten 0 ist der Befehlshaber und beginnt mit { $value }. Einigen sich die anderen?
narration-intro =
    .lottery =
        { narration-participants } Der Zufall entscheidet, welcher Knoten den nächsten Block schürft.
        Bekommen alle Knoten dieselbe Kette?
    .gossip =
        { narration-participants } { $clients ->
            [0] Kein Client macht
            [one] 1 Client macht
           *[other] { $clients } Clients machen
        } { $conflict ->
            [true] Zahlungen in zwei Versionen, { $a } und { $b }.
           *[false] Zahlungen.
        } Welche Version bekommt jeder Knoten?

narration-values = Die ehrlichen Knoten halten { $counts }.
narration-broadcast =
    { $complete ->
        [true] Jeder Knoten sagt allen anderen seinen Wert.
       *[false] Jeder Knoten sagt seinen Nachbarn seinen Wert.
    }
narration-proposals = Jeder Knoten schlägt einen Wert vor, den er oft genug gehört hat: { $counts }.
    .empty =
        { $count ->
            [one] 1 Knoten schlägt nichts vor ({ $value }).
           *[other] { $count } Knoten schlagen nichts vor ({ $value }).
        }
narration-turn =
    { CAPITALIZE($node) } hat { $counts } gehört. { $changed ->
        [true] Er wechselt von { $before } zu { $value }.
       *[false] Er behält Wert { $value }.
    }
    .faulty = { CAPITALIZE($node) } ist fehlerhaft. Er kann seinen Nachbarn Beliebiges sagen.
narration-round-end =
    Runde { $round } ist vorbei. { $changed ->
        [0] Kein Wert hat sich geändert.
        [one] 1 Wert hat sich geändert.
       *[other] { $changed } Werte haben sich geändert.
    } Jetzt halten die ehrlichen Knoten { $counts }.
narration-decided =
    { $count } von { $n } ehrlichen { $n ->
        [one] Knoten
       *[other] Knoten
    } { $count ->
        [one] hat
       *[other] haben
    } sich entschieden.
narration-item =
    { $count ->
        [0] Zahlung { $item } hat noch keinen Knoten erreicht.
       *[other] Zahlung { $item } hat { $count } von { narration-peers } erreicht: { $counts }.
    }
    .decided = Die ehrlichen Knoten haben sich entschieden: { $counts }.
    .future = Der Client hat Zahlung { $item } noch nicht gemacht.
    .none =
        { $links ->
            [0] Es gibt noch keine Zahlungen.
           *[other] Die Knoten verbinden sich miteinander. Es gibt noch keine Zahlungen.
        }
narration-blocks =
    { $height ->
        [one] 1 Block
       *[other] { $height } Blöcken
    }
narration-chains =
    { $all ->
        [true] Alle { $peers } ehrlichen Knoten haben dieselbe Kette mit { narration-blocks }.
       *[false]
            { $same ->
                [1] Jeder der { $peers } ehrlichen Knoten hat eine andere Kette.
               *[other]
                    { $same } von { $peers } ehrlichen Knoten haben dieselbe Kette mit
                    { narration-blocks }. Die anderen haben eine andere.
            }
    }

ending-violated = Verletzt: { $properties }.
ending-open = Noch offen: { $properties }.

ending-generals =
    { $validity ->
        [held] Die loyalen Generäle entscheiden sich für { $value }, wie der Befehlshaber befohlen
            hat.
        [vacuous] Die loyalen Generäle entscheiden sich für { $value }. Der Befehlshaber ist
            fehlerhaft.
       *[other] Die loyalen Generäle entscheiden sich für { $value }.
    }
    .nobody = Kein loyaler General ist übrig, der entscheidet.
narration-followed =
    Du siehst nur die Nachrichten an { INFLECT($node, "den") }. Bisher angekommen: { $count } von { $all }.


ending-rounds =
    { $rounds ->
        [one] 1 Runde
       *[other] { $rounds } Runden
    }
ending-votes =
    { $hasRounds ->
        [true] Alle korrekten Knoten sind sich nach { ending-rounds } einig: { $value }.
       *[false] Alle korrekten Knoten sind sich einig: { $value }.
    }
    .lost =
        In { $rounds } späteren { $rounds ->
            [one] Runde
           *[other] Runden
        } hielten einige von ihnen einen anderen Wert.

ending-network =
    .gossip =
        { $count ->
            [0] Es gab keine Zahlungen.
           *[other]
                Die ehrlichen Knoten haben { $share } der Zahlungen bekommen. Sie waren sich bei
                { $agreed } von { event-payments } einig.
        }
    .final =
        { $final } von { event-payments } { $final ->
            [one] ist
           *[other] sind
        } für alle endgültig.

## Changes in the state of a program. $role is a word of the program. $index counts from 1.

narration-leader =
    { CAPITALIZE($node) } führt{ $epoch ->
        [none] {""}
       *[other] {" "}in { $epoch }
    }{ $reach ->
        [majority] {" "}und erreicht { $count } von { $n } Knoten.
        [minority] , erreicht aber nur { $count } von { $n } Knoten.
       *[all] {"."}
    }
narration-log =
    { $count ->
        [0] Kein Eintrag des Logs ist festgeschrieben.
        [one] Ein Eintrag des Logs ist festgeschrieben.
       *[other] { $count } Einträge des Logs sind festgeschrieben.
    }
narration-state =
    .role = { CAPITALIZE($node) } ist jetzt „{ $role }“.
    .commit = { CAPITALIZE($node) } schreibt sein Log bis Eintrag { $index } fest.
    .replace = { CAPITALIZE($node) } ersetzt Eintrag { $index } seines Logs.
