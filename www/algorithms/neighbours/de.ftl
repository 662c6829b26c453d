## Many runs.

runs-question-votes = Wie viele Runden brauchen die Knoten, um sich zu einigen?
    .lasting = Wie oft einigen sich die ehrlichen Knoten und sind auch { $rounds } Runden später einig?
runs-setting-values = Werte
runs-setting-share = Anteil von A am Anfang
runs-setting-liars = Lügner
runs-setting-degree = Nachbarn
runs-fact-winner = der häufigste Wert am Ende
    .is = { $value } ist am Ende der häufigste Wert
    .is-vacuous = mehrere Werte sind am Ende gleich häufig
runs-fact-winner_pm = Knoten mit dem häufigsten Wert, in Promille
runs-fact-tosses = geworfene Münzen
runs-bound-n-5f-1 = mehr als fünf Knoten je byzantinischem Knoten
runs-bound-n-2f-1 = mehr als zwei Knoten je Absturz

## The table of nodes by rounds.

votes-key = Kreis: von einer Münze · Rahmen: entschieden · ohne Farbe: fehlerhaft
votes-diagram = Der Wert jedes Knotens nach jeder Runde
    .note =
        Der Wert jedes Knotens nach jeder Runde, und wie viele ehrliche Knoten die häufigsten Werte
        haben.
    .without-counts = Der Wert jedes Knotens nach jeder Runde.
    .click = Klicke auf ein Feld, um dorthin zu springen.
    .liars = Ein Feld ohne Farbe zeigt, was ein Lügner zuletzt gesagt hat, nicht seinen Wert.
    .some = Es ist nur Platz für { $count } der { $n } Knoten.

## The controls above the stage.

control-strategy = Was sie tun
control-liars = Lügner
control-tie = Bei Gleichstand
    .first = erster Nachbar
    .own = Wert behalten
    .random = Münze werfen
    .lowest = erster Buchstabe
control-graph = Graph
    .ring = Ring
    .grid = Gitter
    .random = zufällig
    .regular = zufällig, regulär
    .complete = alle verbunden
    .edges = von Hand gewählt

## The messages of phase 2.

votes-event-send = { event-send }
    .proposal = { CAPITALIZE($node) } schlug { $peer } { $value } vor.
    .no-proposal = { CAPITALIZE($node) } schlug { $peer } nichts vor ({ $value }).
votes-view-diagram = Stimmen
details-no-messages =
    Ein so großer Lauf zeichnet nur die Werte der Knoten auf. Wähle höchstens 256 Knoten, um
    Nachrichten und Lügen zu sehen oder Fehler hinzuzufügen und zu suchen.

neighbours-hears = Runde { $round }: Knoten { $name } hört
neighbours-nothing = nichts
neighbours-flaw =
    .lie =
        { $count ->
            [one] Lüge
           *[other] Lügen
        }: { $who }.
    .altered =
        { $count ->
            [one] Veränderte oder gefälschte Stimme
           *[other] Veränderte oder gefälschte Stimmen
        }: { $who }.
    .late =
        { $count ->
            [one] Verspätete Stimme
           *[other] Verspätete Stimmen
        }: { $who }.
    .outdated =
        { $count ->
            [one] Veraltete Stimme
           *[other] Veraltete Stimmen
        }: { $who }.
neighbours-down =
    { CAPITALIZE($who) } { $count ->
        [one] war ausgefallen, also zählte seine letzte Stimme.
       *[other] waren ausgefallen, also zählten ihre letzten Stimmen.
    }
neighbours-keeps = bleibt bei { $is }
neighbours-changes = wechselt von { $was } zu { $is }
neighbours-tie =
    .first = Gleichstand: Der Nachbar mit der kleinsten Nummer gewinnt.
    .own = Gleichstand: Der Knoten behält seinen Wert.
    .random = Gleichstand: Der Zufall entscheidet.
    .lowest = Gleichstand: Der erste Buchstabe gewinnt.
neighbours-too-few = Es gibt keinen Wert mit { story-enough }.
votes-said = was ein Lügner zuletzt sagte; ≠: nicht allen dasselbe
neighbours-node = Knoten
neighbours-start = Anfang
neighbours-round = Runde { $round }
neighbours-agreement = Einigung
neighbours-fixed-point = Fixpunkt
neighbours-cycle = Zyklus der Periode 2
neighbours-input = beginnt mit
neighbours-drag = Ziehen zwischen Knoten setzt oder entfernt eine Kante
pick-edges = Kanten…
    .hint = Wähle die anderen Enden (Tasten: Pfeile und Enter).
    .done = Ändern

field-shares = Anteil jedes Werts
    .short = Anteile
field-neighbours =
    { $count ->
        [0] Er hat keine Nachbarn.
       *[other] Seine Nachbarn: { $parts }.
    }
    .part =
        { $state ->
            [liar] { $count } Lügner
            [crashed] { $count } ausgefallen
           *[other] { $count } × { $letter }
        }
field-caption =
    .grid = jeder hört die neben sich
    .ring = der Ring wendet am Ende jeder Zeile
    .other = Nachbarn stehen nicht nebeneinander
field-brush = Ziehen malt

story-enough =
    { $rule ->
        [strict] mehr als der Hälfte der Stimmen
        [two_thirds] zwei Dritteln der Stimmen
       *[plurality] den meisten Stimmen
    }
story-rule =
    .majority = In jeder Runde hört jeder Knoten alle anderen und nimmt den Wert mit { story-enough }.
    .neighbours =
        In jeder Runde hört jeder Knoten nur seine Nachbarn und nimmt den Wert mit { story-enough }.
    .ben-or =
        In jeder Runde schlägt jeder Knoten einen Wert vor, den er oft genug gehört hat. Schlagen zu
        wenige einen vor, wirft er eine Münze.
story-running =
    { $hasCrash ->
        [true] die noch laufenden ehrlichen Knoten
       *[false] die ehrlichen Knoten
    }
story-round =
    In Runde { $round } { $changed ->
        [one] hat 1 ehrlicher Knoten seinen Wert geändert.
       *[other] haben { $changed } ehrliche Knoten ihren Wert geändert.
    } Danach hielten { story-running } { $counts }.
story-votes =
    In Runde { $round } halten { story-running } { $counts }.{ $decided ->
        [0] { "" }
        [one] { " " }1 von ihnen hat sich entschieden.
       *[other] { " " }{ $decided } von ihnen haben sich entschieden.
    }
votes-event-unanimous =
    Nach Runde { $round } sah ein Beobachter Einigkeit über { $value }. Er sagte es keinem Knoten.
neighbours-story-faulty =
    { CAPITALIZE($nodes) } { $strategy ->
        [crash] { $count ->
            [one] kann ausfallen.
           *[other] können ausfallen.
        }
        [silent] { $count ->
            [one] schweigt.
           *[other] schweigen.
        }
        [honest] { $count ->
            [one] ist fehlerhaft.
           *[other] sind fehlerhaft.
        }
       *[other] { $count ->
            [one] ist ein Lügner.
           *[other] sind Lügner.
        }
    }
neighbours-stage-byzantine = Lügner
neighbours-details-role =
    .faulty = Lügner
neighbours-reason-faulty =
    Er ist ein Lügner: Er kann anderen etwas anderes sagen und muss nicht zustimmen.
neighbours-event-corrupt =
    { CAPITALIZE($node) } wurde { $strategy ->
        [crash] fehlerhaft
       *[other] zum Lügner
    }.
votes-event-restore = { CAPITALIZE($node) } wurde ehrlich, zählt aber weiter als fehlerhaft.
neighbours-fault-edited =
    .corrupt = { CAPITALIZE($node) } wird zum Lügner
neighbours-fault-make-now =
    .faulty = Jetzt zum Lügner machen
neighbours-fault-make-start =
    .faulty = Zum Lügner machen
votes-neutral =
    .not_most_common = Der seltenere Wert gewann
votes-violation =
    .not_most_common =
        { $faulty ->
            [0] { $one } gewann, obwohl mehr Knoten mit { $other } begannen.
           *[other] { core-violation.not_most_common }
        }

reason-vote =
    Runde { $round }: { $count ->
        [0] Er hört niemanden
       *[other] { $votes }
    }.
    .silent = Nicht gehört hat er { $who }.
    .own = Sein eigenes { $value } zählt auch als Stimme.
    .keeps = Also behält er { $is }.
    .changes = Also wechselt er von { $was } zu { $is }.
    .unchanged = Keine Abstimmung hat seinen Anfangswert { $input } geändert.
    .last-change = Zuletzt hat er seinen Wert in Runde { $round } geändert.
    .decided = Er hat sich für diesen Wert entschieden.
reason-rule =
    { $value } hat { $rule ->
        [strict] mehr als die Hälfte der Stimmen
        [two_thirds] mindestens zwei Drittel der Stimmen
       *[plurality] die meisten Stimmen
    }: { $count } von { $all }.
reason-proposals = In Runde { $round } zählt er die Vorschläge: { $proposals }.
    .value = { $count } für { $value }
    .empty = { $count } für keinen Wert
    .decides = Das reicht für eine Entscheidung. Also entscheidet er sich für { $value }.
    .adopts =
        Das reicht, um einen Wert zu übernehmen, aber nicht für eine Entscheidung. Also übernimmt er
        { $value }.
    .tosses =
        Das reicht nicht, um einen Wert zu übernehmen. Also wirft er eine Münze. Sie zeigt
        { $value }.
