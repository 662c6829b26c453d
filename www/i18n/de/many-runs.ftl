## The map.

map-title = Welche Einstellungen sind sicher?
map-intro = Für jedes Feld startet die Seite dieses Szenario viele Male, mit verschiedenen Seeds.
map-show = Zeigen
map-measures = Durchschnitt
map-measure =
    .rounds = Runden
    .messages = Nachrichten
    .heard_attack = Nachrichten „Angriff“
    .heard_retreat = Nachrichten „Rückzug“
    .lost_rounds = Runden, in denen die Übereinstimmung verloren ging
    .stuck_period = Runden, bis sich die Werte wiederholen
    .stuck_since = erste Runde, die sich wiederholt
    .wrong_stops = Knoten, die zu früh aufgehört haben
    .tosses = geworfene Münzen
    .received = empfangene Nachrichten
    .bytes = Bytes
    .payments = Zahlungen
    .overdraft = überzogenes Geld
    .true_pm = wahre Versionen, Promille
    .false_pm = falsche Versionen, Promille
    .none_pm = keine Version, Promille
    .coverage_pm = bekommene Zahlungen, Promille
    .full_pm = von allen Knoten bekommen, Promille
    .unanimous_pm = gleiche Version bei allen Knoten, Promille
    .holders_true_pm = Knoten mit der wahren Version, Promille
    .tampered_pm = gefälschte Versionen, Promille
    .seen_pm = gesehen, Promille
    .duration_ms = Dauer in ms
    .delay_ms = Laufzeit in ms
    .delay_p95_ms = Laufzeit von 95 %, in ms
    .last_heard_ms = Laufzeit zum letzten Knoten, in ms
    .contested = Zahlungen ohne Übereinstimmung
    .blocks = Blöcke
    .height = Länge der Kette
    .forks = Forks
    .stale = verwaiste Blöcke
    .heads = verschiedene Ketten
    .faulty_blocks = Blöcke fehlerhafter Knoten
    .shipped = gelieferte Ware
    .shipped_lost = ohne Zahlung gelieferte Ware
    .settled = Zahlungen mit Übereinstimmung
    .missed_entries = Eingriffe ohne Wirkung
map-across = Spalten
map-down = Zeilen
map-values = Werte
map-values-of = Werte: { $setting }
map-seeds = Läufe je Feld
map-setting =
    .n = n, Zahl der Teilnehmer
    .t = t, Zahl der fehlerhaften
    .m = m, die Tiefe von OM
    .f = f, fehlerhafte Knoten, mit denen er fertig wird
map-axis =
    .n = n Generäle
    .t = t Verräter
    .m = Tiefe m
map-axis-of-peers =
    .n = n Knoten
    .t = t fehlerhaft
    .f = wird fertig mit f
map-settings = Einstellungen der Karte
map-draw = Karte zeichnen
map-again = Neu zeichnen
map-stop = Anhalten
map-wide = Die ganze Seite nutzen
map-narrow = Die Animation zeigen
map-done =
    { $all } { $all ->
        [one] Feld
       *[other] Felder
    }.
map-fault = Mit { $cell } hat das Programm oder eine Eigenschaft einen Fehler.
map-slow = Diese Läufe dauern einige Zeit. Drücke auf den Knopf, um zu beginnen.
map-no-values =
    Schreibe Werte wie 4..16 oder 4, 7, 10. Höchstens 40 verschiedene Werte sind möglich.
map-same-keys = Wähle zwei verschiedene Einstellungen.
map-no-seeds = Wähle 1 bis { $most } Läufe je Feld.
map-grid =
    Karte mit Zeilen für { $down } und Spalten für { $across }. Die Pfeiltasten wählen ein Feld aus,
    Enter öffnet seinen Lauf.
map-legend =
    .error = ein Lauf hat einen Fehler
    .pending = noch nicht berechnet
map-bound =
    .n-3m-1 = die Grenze n = 3m + 1
    .n-5f-1 = die Grenze n = 5f + 1
    .n-3f-1 = die Grenze n = 3f + 1
    .n-2f-1 = die Grenze n = 2f + 1
    .same_to_all = fehlerhafte Knoten sagen allen dasselbe
    .honest_power-faulty_power = ehrliche Knoten haben mehr Leistung
map-opens = Diesen Lauf zeigen
map-worst = Einen misslungenen Lauf zeigen
map-usual = Einen gelungenen Lauf zeigen
map-opens-mean = Einen durchschnittlichen Lauf zeigen
map-bars = Histogramm
map-bar =
    { $what }: { $isRange ->
        [true] { $from } bis { $to }
       *[false] { $from }
    }, in { $count } { $count ->
        [one] Lauf
       *[other] Läufen
    }. Klicke, um den ersten zu zeigen.
map-thousands = { $value } Tsd.
map-millions = { $value } Mio.
map-cell =
    .pending = Noch nicht berechnet.
    .none = Dieses Szenario ist nicht möglich oder zu groß.
    .error = Das Programm oder eine Eigenschaft hat in { map-of-runs } einen Fehler.
    .vacuous = Es gibt nichts zu beurteilen: Zu wenige sind loyal, oder kein Lauf kam so weit.
    .share = { $what }: in { map-of-runs }, { $share }, { sweep-interval }.
    .mean =
        { $what }: im Durchschnitt { $mean } in { $runs } { $runs ->
            [one] Lauf
           *[other] Läufen
        }.
map-open = Läufe, in denen das offen bleibt: { $open }.
map-of-runs =
    { $count } von { $all } { $all ->
        [one] Lauf
       *[other] Läufen
    }
map-distribution =
    Durchschnitt { $mean }, Median { $p50 }, 90 % höchstens { $p90 }, größter Wert { $max }.
map-progress =
    { $done } von { $all } { $all ->
        [one] Feld
       *[other] Feldern
    }.

## The sweep.

sweep-open-run = Einen Lauf zeigen mit: { $name }
sweep-intro =
    Starte dieses Szenario viele Male mit anderen Zahlen. Jeder Fall hat eine Zahl von Teilnehmern
    und eine Zahl von fehlerhaften. Jeder Lauf hat einen anderen Seed.
sweep-cases = Fälle: Teilnehmer, fehlerhaft; nächster Fall
sweep-runs = Läufe je Fall
sweep-run = Starten
sweep-stop = Anhalten
sweep-no-cases = Schreibe Fälle wie 9,3; 4,2. Höchstens { $most } sind möglich.
sweep-no-runs = Wähle 1 bis { $most } Läufe je Fall.
sweep-left =
    Noch { $left } { $left ->
        [one] Fall
       *[other] Fälle
    }.
sweep-failed = Die Läufe sind fehlgeschlagen. { $message }
sweep-stopped = Angehalten.
sweep-caption = Ergebnisse
sweep-columns =
    .case = Fall
    .runs = Läufe
    .heard = Gehört A / R
    .rounds = Runden: Durchschnitt, p90, max.
sweep-errors = Fehler
sweep-refused = nicht möglich
sweep-judged =
    von { $of } { $of ->
        [one] Lauf
       *[other] Läufen
    }
sweep-open = { $open } offen
sweep-note = In wie vielen Läufen jede Eigenschaft galt. Läufe, von denen sie nichts verlangt, zählen
    nicht.
sweep-others = Wenn sie etwas anderes tun, können die Ergebnisse schlechter sein.
sweep-interval = mit 95 % Sicherheit { $low } bis { $high }
sweep-honest =
    { $count ->
        [0] niemand ist ehrlich
       *[other] nur einer ist ehrlich
    }
