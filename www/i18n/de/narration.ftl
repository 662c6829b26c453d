narration-starting = { narration-running }
    .heading = Start
narration-running = Der Lauf wird berechnet…
    .heading = Wird berechnet
narration-stopped = Du hast diesen Lauf angehalten. Du kannst ihn noch einmal starten.
    .heading = Angehalten
narration-failed =
    Der Lauf konnte nicht gezeigt werden. Dein Szenario bleibt erhalten. Du kannst es noch einmal
    versuchen.
    .heading = Fehler
narration-unreadable =
    Dieser Link enthält kein Szenario, das die Seite öffnen kann. Du kannst eines aus der Liste
    wählen.
    .heading = Kein Szenario
narration-question = Der Lauf ist bereit. Beantworte die Frage, um ihn zu sehen.
narration-progress = { $sent } von { inspector-all-messages } gesendet
    .open = { inspector-all-messages } gesendet
narration-button =
    .stop = Anhalten
    .gallery = Die Szenarien zeigen
    .again = Noch einmal starten
    .confirm = Trotzdem starten
    .dismiss = Schließen
    .play = Diesen Lauf abspielen
narration-next =
    .general = Weiter: ein General mehr
    .traitor = Weiter: ein Verräter mehr
    .rule = Weiter: jeden General einmal zählen
    .relay = Weiter: einmal öfter weitergeben
narration-not-shared = Das ist nicht der Lauf, der geteilt wurde.
narration-more-notices = { $count } weitere
narration-long = Das kann einige Sekunden dauern und viel Speicher brauchen.

narration-heading =
    .refused = Zu viele Nachrichten
    .asking = Ein langer Lauf
    .start = Anfang des Laufs
    .during = Während des Laufs
    .end = Ende des Laufs
    .change = Dein Eingriff
    .event = Was geschieht
    .round = Runde { $round } von { $rounds }
    .phase =
        { $phase ->
            [1] Phase 1, Werte
           *[2] Phase 2, Vorschläge
        }
    .ahead = einige Generäle sind voraus
    .order = der Befehl
    .relay = Weitergeben
    .receipt = eine Quittung
    .offline = { $count } offline
    .method =
        { $method ->
            [gossip] Gossip
           *[other] { event-method }
        }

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
narration-intro =
    .generals =
        { name-generals }, { inspector-all-messages }. Entscheiden die loyalen Generäle am Ende
        gleich?
    .votes =
        { narration-participants } Die ehrlichen Knoten beginnen mit { $counts }. Einigen sie sich
        auf einen Wert?
    .order = Knoten 0 ist der Befehlshaber und beginnt mit { $value }. Einigen sich die anderen?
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
    .client = { CAPITALIZE($node) } ist ein Client. Sein Wert zählt nicht.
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

ending-generals =
    .no-receipt =
        Eine Nachricht ging verloren, also blieben die Quittungen aus. Beide Generäle entscheiden
        sich für { $value }.
    .both = Beide Generäle entscheiden sich für { $value }.
    .nobody = Kein loyaler General ist übrig, der entscheidet.
    .capped = Der Lauf endete, bevor jeder loyale General entschieden hatte.
    .split =
        Die loyalen Generäle sind sich nicht einig: Einige greifen an, andere ziehen sich zurück.
    .obeyed =
        { $count ->
            [one] { CAPITALIZE($node) } entscheidet
           *[other] Alle loyalen Generäle entscheiden
        } sich für { $value }, wie der Befehlshaber befohlen hat.
    .traitor =
        { $count ->
            [one] { CAPITALIZE($node) } entscheidet
           *[other] Alle loyalen Generäle entscheiden
        } sich für { $value }. Der Befehlshaber ist ein Verräter.
    .disobeyed =
        Der loyale Befehlshaber hat { $order } befohlen, aber { $count ->
            [one] { $node } entscheidet
           *[other] alle anderen loyalen Generäle entscheiden
        } sich für { $value }.
ending-other-rule =
    { $flat ->
        [true] Mit OM({ $m })
       *[false] Wenn jede Nachricht als Stimme zählte,
    } { $agreed ->
        [true] wäre die Entscheidung { $value }.
       *[false] wären sie sich nicht einig.
    }
narration-followed =
    Du siehst nur die Nachrichten an { INFLECT($node, "den") }. Bisher angekommen: { $count } von { $all }.

ending-heard =
    { CAPITALIZE($node) } hat { $a ->
        [1] einmal
        [2] zweimal
       *[other] { $a }-mal
    } { $attack } und { $r ->
        [1] einmal
        [2] zweimal
       *[other] { $r }-mal
    } { $retreat } gehört.
    .only = { CAPITALIZE($node) } hat nur { $value } gehört.
    .tie = Gleichstand bedeutet { $retreat }.

ending-rounds =
    { $rounds ->
        [one] 1 Runde
       *[other] { $rounds } Runden
    }
ending-since =
    { $since ->
        [0] Seit dem Start
       *[other] Seit Runde { $since }
    }
ending-votes =
    .nobody = Kein ehrlicher Knoten nimmt teil.
    .agreed =
        { $hasRounds ->
            [true] Alle ehrlichen Knoten sind sich nach { ending-rounds } einig: { $value }.
           *[false] Alle ehrlichen Knoten sind sich einig: { $value }.
        }
    .split = Die ehrlichen Knoten sind sich nicht einig: { $counts }.
    .stuck =
        Die ehrlichen Knoten einigen sich nie. { $period ->
            [1] { ending-since } ändert sich kein Wert: { $counts }.
           *[other]
                { ending-since } wiederholen sich ihre Werte alle { $period } Runden. Jetzt:
                { $counts }.
        }
    .capped = Die ehrlichen Knoten haben sich in { ending-rounds } nicht geeinigt: { $counts }.
    .undecided =
        { $count ->
            [all] Kein ehrlicher Knoten entscheidet sich.
            [one] 1 von { $n } ehrlichen Knoten entscheidet sich nie.
           *[other] { $count } von { $n } ehrlichen Knoten entscheiden sich nie.
        } Am Ende halten sie { $counts }.
    .lost =
        In { $rounds } späteren { $rounds ->
            [one] Runde
           *[other] Runden
        } hielten einige von ihnen einen anderen Wert.
    .stopped =
        { $n ->
            [one] 1 Knoten hat
           *[other] { $n } Knoten haben
        } zu früh aufgehört, mit einem anderen Wert als die meisten.
ending-inputs = Die ehrlichen Knoten begannen mit { $counts }.
    .sender = Knoten 0 begann mit { $value }.
    .majority =
        { $validity ->
            [violated] Das war am Anfang nicht der häufigste Wert.
           *[other] Das war am Anfang der häufigste Wert.
        }
    .unanimous =
        { $validity ->
            [held] Alle haben mit diesem Wert begonnen.
           *[other] Die Knoten haben mit verschiedenen Werten begonnen.
        }
    .unknown = { $value } ist kein Wert des Szenarios. Um ihn zu erlauben, stelle „Gültige
        Entscheidung“ auf „Jeder Wert“.

ending-network =
    .gossip =
        { $count ->
            [0] Es gab keine Zahlungen.
           *[other]
                Die ehrlichen Knoten haben { $share } der Zahlungen bekommen. Sie waren sich bei
                { $agreed } von { event-payments } einig.
        }
    .vote =
        Dann haben sie abgestimmt ({ event-method }). Jetzt sind sie sich bei { $agreed } von
        { event-payments } einig.
    .final =
        { $final } von { event-payments } { $final ->
            [one] ist
           *[other] sind
        } für alle endgültig.
    .reversed =
        { $count ->
            [one] 1 endgültige Zahlung wurde rückgängig gemacht.
           *[other] { $count } endgültige Zahlungen wurden rückgängig gemacht.
        }
    .double-spend = Aber die Kette enthält beide Versionen von { event-payments }.
    .merchant =
        Der Händler hat die Ware geliefert, aber die Kette enthält die andere Version der Zahlung.
        { $count ->
            [0] Der Händler verliert die Ware.
           *[other] Der Händler verliert Ware im Wert von { $count }.
        }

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
