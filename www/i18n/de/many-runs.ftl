## The tab Many runs. Each family has the names of its own settings, measures and formulas.

runs-choose =
    .show = Zeige
    .against = abhängig von
    .and = und
    .others = Weitere Einstellungen
    .other-measures = Weitere Messwerte
runs-details = Werte, Läufe und Export
    .values = { $setting }: Werte
    .syntax = Gib eine Liste wie 1,2,5 ein, einen Bereich wie 4..9 oder einen Bereich mit
        Schrittweite wie 0.1..0.4:0.05 oder 10ms..1s:10ms. Dezimalzahlen haben hier einen Punkt.
    .runs = Läufe pro Punkt
    .save = Als CSV speichern
    .copy = Befehl kopieren
    .copied = Kopiert:
    .not-copied = Der Browser hat das Kopieren nicht erlaubt. Markiere den Befehl und kopiere ihn selbst:
runs-wrong-value = Der Wert { $value } lässt sich nicht verwenden. { $reason }
runs-wrong-count = Gib eine ganze Zahl von 1 bis { $max } ein.
runs-status =
    .running = Läuft …
    .left = noch etwa { $time }
    .stopped =
        Angehalten. { $shortfall }{ $isLong ->
            [true] {" "}Der Rest würde etwa { $time } dauern.
           *[false] {""}
        }
    .failed = Die Läufe sind fehlgeschlagen. { $failure }
runs-shortfall =
    { $count ->
        [0] Noch ist kein Lauf fertig.
       *[other] Das Diagramm zeigt erst { $count } von { $all } Läufen.
    }
runs-stop = Anhalten
runs-continue = Fortsetzen
runs-unfit = „{ $name }“ lässt sich für dieses Szenario nicht darstellen. Deshalb siehst du das
    Standarddiagramm.
runs-adjusted =
    In jedem Lauf wird „{ $setting }“ an die Zahl der { $family ->
        [generals] Verräter
       *[other] fehlerhaften Knoten
    } angepasst.
runs-left-out = Diese Läufe ignorieren die folgenden Einstellungen: { $settings }.
runs-varying = { $values }, je nach Punkt
runs-own-graphs = Jeder Lauf erzeugt seinen eigenen Zufallsgraphen.
runs-schedule = Jeder Lauf enthält die Fehler und Züge, die dieses Szenario vorgibt.
runs-constants = Diese Läufe überschreiben das Programm mit { $settings }.
runs-settings = Diese Läufe verwenden die folgenden Einstellungen: { $settings }.
runs-strategy = In diesen Läufen steht „{ $who }“ auf „{ $does }“. Andere Strategien können zu
    schlechteren Ergebnissen führen.
runs-placement =
    .random = Die fehlerhaften Knoten werden in jedem Lauf zufällig gewählt.
    .last = Fehlerhaft sind die Knoten mit den höchsten Nummern.
runs-title = { $quantity }, abhängig von { $settings }
runs-chart = Ergebnisse. Wähle eines, um seine Läufe zu sehen.
runs-logarithmic = { $label } (logarithmische Skala)
runs-legend =
    .held =
        { $hasTicks ->
            [true] ✓ in allen Läufen erfüllt. Die anderen Zellen zeigen, wie oft das zutraf.
           *[false] Eine Prozentzahl ist der Anteil der Läufe ohne Verletzung.
        }
    .unproven =
        { $isProgram ->
            [true] ? in diesen Läufen erfüllt, kann in anderen aber verletzt sein
           *[false] ? in diesen Läufen erfüllt, aber der Korrektheitsbeweis gilt nicht für diese
                Einstellungen
        }
    .interval = Senkrechte Striche zeigen das 95-%-Konfidenzintervall.
    .partial =
        { $form ->
            [cells] Läufe, in denen die Eigenschaft entfällt, werden nicht mitgezählt.
            [shares] ○ { $fact ->
                [winner] Läufe ohne Sieger, etwa mit Gleichstand,
               *[other] Läufe, in denen die Eigenschaft entfällt,
            } werden nicht mitgezählt.
           *[means] ○ Läufe ohne Ergebnis fehlen im Mittelwert.
        }
    .endless = ∞ kein Lauf endete innerhalb des Limits
    .vacuous = – entfällt
    .error = ! ein Lauf endete mit einem Fehler
    .bound = theoretische Schranke: { $bound }
    .open =
        { $form ->
            [cells] ≥ einige Läufe wurden abgebrochen, bevor das Ergebnis feststand
           *[other] { $fact ->
                [winner] Ein grauer Balken zeigt den Anteil der unfertigen Läufe, die nicht in die
                    gezeigten Ergebnisse eingehen.
               *[other] Ein blasser Balken zeigt die Läufe, die abgebrochen wurden, bevor das Ergebnis
                   feststand.
            }
        }
runs-beyond = Außerhalb der theoretischen Schranke ({ $bound })
runs-setting-n = Knoten
runs-setting-t = fehlerhafte Knoten
runs-setting-loss = verlorene Nachrichten
runs-setting-delay = Verzögerung
runs-fact-all = alle Eigenschaften
    .is-held = alle Eigenschaften sind erfüllt
    .is-violated = eine Eigenschaft ist verletzt
    .is-open = eine Eigenschaft ist noch offen
    .is-vacuous = alle Eigenschaften entfallen
runs-fact-duration_ms = Dauer des Laufs (ms)
runs-fact-missed_entries = geplante Fehler ohne Wirkung
runs-fact-rounds = Runden
    .is-open = kein Ende
runs-fact-messages = Nachrichten

## The runs of a cell, or of a question of a lesson.

runs-heading = { $count } Läufe
    .squares =
        { $count ->
            [one] Ein Lauf. Wähle ihn, um ihn anzusehen.
           *[other] { $count } Läufe. Wähle einen, um ihn anzusehen.
        }
    .bars = { $count } Läufe. Wähle einen Balken, um einen seiner Läufe anzusehen.
    .same =
        { $count ->
            [one] Ein Lauf.
           *[other] { $count } Läufe, alle mit demselben Ergebnis.
        }
    .shown =
        { $count ->
            [one] Du siehst den einzigen Lauf.
           *[other] Du siehst einen dieser { $count } Läufe. Wähle einen anderen, um ihn anzusehen.
        }
runs-watch = Einen Lauf ansehen
runs-axis = Läufe
runs-square = Lauf { $run }: { $result }
runs-bar =
    { $result }, in { $count } { $count ->
        [one] Lauf
       *[other] Läufen
    }
runs-result = { $fact }: { $value }
runs-value =
    .held = die Eigenschaft „{ $fact }“ ist erfüllt
    .violated = die Eigenschaft „{ $fact }“ ist verletzt
    .open = die Eigenschaft „{ $fact }“ ist noch offen
    .vacuous = „{ $fact }“ entfällt
    .error = der Lauf endete mit einem Fehler
runs-count =
    { $count } von { $all } { $all ->
        [one] Lauf
       *[other] Läufen
    }
    .open =
        { $result } ({ $count } { $isOmitted ->
            [true] unfertig und nicht mitgezählt
           *[false] noch offen
        })
runs-interval = 95-%-Konfidenzintervall: { $low } bis { $high }
runs-statistic =
    .mean = { $fact }, im Mittel
    .some = { $fact }, gemittelt über die { $count } Läufe mit einem Ergebnis
    .greatest = { $fact }, höchstens
runs-none =
    .pending = Noch nicht berechnet.
    .impossible = Einstellungen ungültig oder Lauf zu groß
    .error = ein Fehler im Programm oder in einer Eigenschaft
runs-formula = laut Formel
runs-program =
    .faults = Diese Läufe suchen nicht nach dem schlimmsten Fall, etwa einem Absturz mitten in einem
        Broadcast. Danach sucht „Prüfen“ im Tab „Code“.
