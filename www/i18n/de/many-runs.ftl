## The tab Many runs. Each family has the names of its own settings, measures and formulas.

runs-choose =
    .show = Zeige
    .against = abhängig von
    .and = und
runs-status =
    .running = Läuft …
    .stopped = Angehalten.
    .failed = Die Läufe sind fehlgeschlagen. { $failure }
runs-stop = Anhalten
runs-again = Neu starten
runs-adjusted =
    { $setting }: an die Zahl der { $family ->
        [generals] Verräter
       *[other] fehlerhaften Knoten
    } angepasst.
runs-left-out = In diesen Läufen fehlt: { $settings }.
runs-schedule = Jeder Lauf wiederholt die von Hand gesetzten Fehler und Züge.
runs-settings = Einstellungen dieser Läufe: { $settings }.
    .fault-free = Für Läufe ohne fehlerhafte Knoten gilt stattdessen: { $settings }.
runs-stage = Das aktuelle Szenario wird gesondert gemessen
runs-strategy = { $who } in diesen Läufen: { $does }. Wenn sie etwas anderes tun, kann es schlechter ausgehen.
runs-placement =
    .random = Jeder Lauf verteilt sie zufällig.
    .last = Sie haben die höchsten Nummern.
runs-chart = Ergebnisse. Wähle eines, um seine Läufe zu sehen.
runs-logarithmic = { $label } (logarithmische Skala)
runs-legend =
    .held = ✓ in allen Läufen erfüllt. Sonst: in wie vielen.
    .unproven = ? in diesen Läufen erfüllt, aber der Korrektheitsbeweis gilt nicht für diese Einstellungen
    .interval = Die Striche zeigen das 95-%-Konfidenzintervall.
    .partial = ○ Läufe ohne Ergebnis fehlen im Mittelwert.
    .endless = ∞ kein Lauf endet
    .vacuous = – nichts zu beurteilen
    .error = ! ein Lauf hat einen Fehler
    .bound = die Schranke: { $bound }
    .open =
        { $isOmitted ->
            [true] Ein grauer Balken zeigt den Anteil der unfertigen Läufe. Die Punkte lassen sie aus.
           *[false] Ein blasser Balken zeigt die Läufe, die bei offenem Ergebnis endeten.
        }
    .at-least =
        { $isOmitted ->
            [true] * ohne die unfertigen Läufe
           *[false] ≥ einige Läufe endeten bei offenem Ergebnis
        }
runs-beyond = Jenseits der Schranke: { $bound }
runs-setting-n = Knoten
runs-setting-t = fehlerhafte Knoten
runs-setting-loss = verlorene Nachrichten
runs-setting-delay = Verzögerung
runs-fact-all = alle Eigenschaften
    .is-held = alle Eigenschaften sind erfüllt
    .is-violated = eine Eigenschaft ist verletzt
    .is-open = eine Eigenschaft ist noch offen
runs-fact-rounds = Runden
    .is-open = kein Ende
runs-fact-messages = Nachrichten

## The runs of a cell, or of a question of a lesson.

runs-heading = { $count } Läufe
    .squares = { $count } Läufe. Wähle einen, um ihn zu sehen.
    .bars = { $count } Läufe. Wähle einen Balken, um einen zu sehen.
    .same = { $count } Läufe, alle mit demselben Ergebnis.
    .shown = Das Bild zeigt einen dieser { $count } Läufe. Wähle einen anderen, um ihn zu sehen.
runs-watch = Einen ansehen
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
    .vacuous = nichts zu beurteilen
    .error = der Lauf hat einen Fehler
runs-count = { $count } von { $all } Läufen
    .open =
        { $result }; { $isOmitted ->
            [true] unfertig und nicht mitgezählt
           *[false] noch offen
        }: { $count }
runs-interval = 95-%-Konfidenzintervall: { $low } bis { $high }
runs-statistic =
    .mean = { $fact }, im Mittel
    .some = { $fact }, im Mittel der { $count } Läufe mit einem Ergebnis
    .greatest = { $fact }, höchstens
runs-none =
    .pending = Noch nicht berechnet.
    .impossible = Dieses Szenario ist nicht möglich oder zu groß
    .error = haben einen Fehler im Programm oder in einer Eigenschaft
runs-formula = nach der Formel
