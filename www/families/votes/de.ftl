## Many runs.

runs-question-votes = Wie viele Runden brauchen die Knoten, um sich zu einigen?
runs-setting-values = Werte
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
        haben. Klicke auf ein Feld, um dorthin zu springen.
    .without-counts =
        Der Wert jedes Knotens nach jeder Runde. Klicke auf ein Feld, um dorthin zu springen.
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
neighbours-was = war { $was }
neighbours-keeps = bleibt bei { $is }
neighbours-changes = wechselt von { $was } zu { $is }
neighbours-tie =
    .first = Gleichstand: Der Nachbar mit der kleinsten Nummer gewinnt
    .own = Gleichstand: Der Knoten behält seinen Wert
    .random = Gleichstand: Der Zufall entscheidet
    .lowest = Gleichstand: Der erste Buchstabe gewinnt
neighbours-too-few = kein Wert hat genug Stimmen
neighbours-node = Knoten
neighbours-start = Anfang
neighbours-round = Runde { $round }
neighbours-agreement = Einigung
    .note = Alle { story-honest }en Knoten haben einen Wert.
neighbours-fixed-point = Fixpunkt
    .note = Uneinig, und nichts ändert sich mehr.
neighbours-cycle = Zyklus der Periode 2
    .note = Zwei Runden wiederholen sich ewig.
neighbours-input = beginnt mit
pick-edges = Kanten…
    .hint = Wähle die anderen Enden: Klick, oder Pfeile und Enter.
    .done = Ändern

field-shares = Anteil jedes Werts
    .short = Anteile
field-hears = Er hört { $votes }.
    .faulty = { $count } Lügner
    .round = Runde { $round }: Er hörte { $votes }.
field-caption =
    .square = { $columns } × { $columns } Knoten, je ein Quadrat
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
story-round =
    In Runde { $round } { $changed ->
        [one] hat 1 { story-honest }er Knoten seinen Wert geändert.
       *[other] haben { $changed } { story-honest }e Knoten ihren Wert geändert.
    } Danach hielten die { story-honest }en Knoten { $counts }.
story-frozen = Was jeder Knoten hört, lässt ihn bei seinem Wert bleiben.
story-observer = Ein Beobachter sah das und beendete den Lauf.
    .liars = Später könnte ein Lügner noch einen Knoten umstimmen.
neighbours-story-faulty =
    { CAPITALIZE($nodes) } { $strategy ->
        [crash] { $count ->
            [one] kann ausfallen.
           *[other] können ausfallen.
        }
       *[other] { $count ->
            [one] ist ein Lügner.
           *[other] sind Lügner.
        }
    }
neighbours-name-run =
    { $algorithm }: { $n } Knoten{ $faulty ->
        [0] { "" }
       *[other] , { $faulty } Lügner
    }
neighbours-stage-byzantine = Lügner
neighbours-details-role =
    .faulty = Lügner
neighbours-reason-faulty =
    Er ist ein Lügner: Er kann anderen etwas anderes sagen und muss nicht zustimmen.
neighbours-event-corrupt = { CAPITALIZE($node) } wurde zum Lügner.
neighbours-event-restore = { CAPITALIZE($node) } hörte auf zu lügen, zählt aber nicht als ehrlich.
neighbours-fault-edited =
    .corrupt = { CAPITALIZE($node) } wird zum Lügner
neighbours-fault-make-now =
    .faulty = Jetzt zum Lügner machen
neighbours-fault-make-start =
    .faulty = Zum Lügner machen
votes-violation =
    .not_most_common = Am Anfang war { $other } unter ihnen häufiger als { $one }.

reason-vote =
    Runde { $round }: { $count ->
        [0] Er hört niemanden
       *[other] { $votes }
    }.
    .silent = Nicht gehört hat er { $who }.
    .unknown = Für { $who } zeichnet dieser Lauf keine Stimmen auf. Sie können gelogen sein.
    .own = Sein eigenes { $value } zählt auch als Stimme.
    .keeps = Also behält er { $is }.
    .changes = Also wechselt er von { $was } zu { $is }.
    .not-yet = Er hat noch keine Stimmen gezählt.
    .unchanged = Keine Abstimmung hat das geändert.
    .last-change = Zuletzt ändert er seinen Wert in Runde { $round }.
    .since = Seitdem hat keine Abstimmung das geändert.
    .decided =
        { $stable ->
            [0] Er hat sich für diesen Wert entschieden.
            [one] Nach 1 Runde ohne Änderung hat er sich für diesen Wert entschieden.
           *[other] Nach { $stable } Runden ohne Änderung hat er sich für diesen Wert entschieden.
        }
    .old = Für { $who } zählt eine ältere Nachricht: Es kam keine neuere.
reason-rule =
    { $value } hat { $rule ->
        [strict] mehr als die Hälfte der Stimmen
        [two_thirds] mindestens zwei Drittel der Stimmen
       *[plurality] die meisten Stimmen
    }: { $count } von { $all }.
    .too-few = Es gibt keinen Wert mit { story-enough }.
reason-tie =
    .first = Das ist ein Gleichstand. Unter diesen Werten gewinnt der Nachbar mit der kleinsten Nummer.
    .own = Das ist ein Gleichstand, bei dem ein Knoten seinen Wert behält.
    .random = Das ist ein Gleichstand, den der Zufall entscheidet.
    .lowest = Das ist ein Gleichstand, bei dem der erste Buchstabe gewinnt.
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
