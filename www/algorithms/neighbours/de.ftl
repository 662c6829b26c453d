## Many runs.

runs-question-votes = Wie viele Runden brauchen die Knoten, um sich zu einigen?
    .lasting = Wie oft einigen sich die ehrlichen Knoten? Gibt es fehlerhafte Knoten, muss die Einigung auch { $rounds } Runden später noch bestehen.
    .listed = Wie oft gewinnt A mit diesen Anfangswerten?
    .sampled = Wie hängt die Chance, dass A gewinnt, von seinem Anteil am Anfang ab?
runs-proportional = Chance = Anteil am Anfang, wie im Voter-Modell, wenn alle Läufe fertig werden
runs-setting-values = Werte
runs-setting-shares = Anteil von A am Anfang, zufällig verteilt
runs-setting-liars = Lügner
runs-setting-degree = zufällige Nachbarn
runs-fact-winner = der häufigste Wert am Ende
    .is = { $value } ist am Ende der häufigste Wert
    .is-vacuous = mehrere Werte sind am Ende gleich häufig
    .is-open = unfertig
runs-fact-winner_pm = Knoten mit dem häufigsten Wert, in Promille
## The table of nodes by rounds.

votes-diagram = Der Wert jedes Knotens nach jeder Runde
    .note =
        Der Wert jedes Knotens nach jeder Runde, und wie viele ehrliche Knoten die häufigsten Werte
        haben.
    .without-counts = Der Wert jedes Knotens nach jeder Runde.
    .click = Wähle ein Feld, um dorthin zu springen.
    .liars = Ein Feld ohne Farbe zeigt, was ein Lügner zuletzt gesagt hat, nicht seinen Wert.
    .skipped = Ein schmales Feld heißt, dass der Knoten nicht am Zug war.
    .some = Es ist nur Platz für { $count } der { $n } Knoten.
worksheet-value = Welchen Wert hat { $node } nach der Runde?
    .facts =
        { $node } hat { $was }. { $count ->
            [0] Er hat keine Nachbarn
           *[other] Seine Nachbarn: { $votes }
        }.
    .reason =
        { $outcome ->
            [no-votes] Er hat keine Nachbarn und behält
           *[other] { $own ->
                [on] Mit seiner eigenen Stimme zählt er
               *[off] Seine Nachbarn sagen
            } { $votes }: { $outcome ->
                [tie] Bei Gleichstand { $tie ->
                    [own] behält er seinen Wert,
                    [lowest] gewinnt der erste Buchstabe,
                   *[first] gewinnt der Nachbar mit der kleinsten Nummer,
                }
                [too-few] Es gibt keinen Wert mit { story-enough }, also behält er
               *[winner] Der Wert mit { story-enough } ist
            }
        } { $is }.
    .unfit = Diese Abfrage braucht alg=neighbours mit update=sync.
    .no-round = Der Lauf endet, bevor alle ehrlichen Knoten abgestimmt haben.
exam-chance = Das ist keine faire Aufgabe: Die Knoten werfen Münzen oder losen Nachbarn oder Züge aus, und das kann niemand ausrechnen.
exam-vote =
    Gesucht sind die Werte nach jeder Runde, bis alle einig sind oder sich eine Zeile wiederholt.
    { $update ->
        [sync] Alle Knoten stimmen gleichzeitig ab, mit den Werten der vorigen Runde.
       *[in_place] In jeder Runde stimmen die Knoten in der Reihenfolge { $order } ab, und ein neuer Wert gilt sofort.
    } Ein Knoten zählt die Werte seiner Nachbarn{ $own_vote ->
        [on] {" "}und seinen eigenen.
       *[off] , aber nicht seinen eigenen.
    } { $rule ->
        [strict] Er übernimmt einen Wert mit mehr als der Hälfte der Stimmen, sonst behält er seinen.
        [two_thirds] Er übernimmt einen Wert mit mindestens zwei Dritteln der Stimmen, sonst behält er seinen.
       *[plurality] Er übernimmt den häufigsten Wert. Bei Gleichstand { $tie ->
            [own] behält er seinen Wert.
            [lowest] nimmt er von den häufigsten Werten den ersten im Alphabet.
           *[first] folgt er dem Nachbarn mit der kleinsten Nummer, der einen der häufigsten Werte hat.
        }
    } { $stop ->
        [decided] Nach einem Zug hört er für immer auf, wenn sein Wert in seinen letzten { $stable } Zügen gleich blieb.
       *[agreed] {""}
    } { $liars ->
        [0] {""}
       *[other] Ein Knoten mit Maske nennt immer seinen Anfangswert.
    } { $edges ->
        [all] Alle Knoten sind Nachbarn.
       *[other] Kanten: { $edges }.
    }

## The controls above the stage.

control-strategy = Was sie tun
control-liars = Lügner
control-asked = Wen fragen
    .all = alle Nachbarn
    .all-own = alle und sich
    .voter = Voter-Modell
    .two-choices = 2-Choices
    .three-majority = 3-Majority
    .other =
        { $sample } per Zufall{ $own_vote ->
            [on] {" "}und sich
           *[off] {""}
        }
control-tie = Bei Gleichstand
    .first = erster Nachbar
    .own = Wert behalten
    .random = Münze werfen
    .lowest = erster Buchstabe
control-graph = Graph
    .ring = Ring
    .star = Stern
    .grid = Gitter
    .random = zufällig
    .regular = zufällig, regulär
    .complete = alle verbunden
    .edges = Kantenliste

## The messages of phase 2.

votes-view-diagram = Stimmen
details-no-messages =
    Ein so großer Lauf zeichnet nur die Werte der Knoten auf. Wähle höchstens 256 Knoten, um
    Nachrichten und Lügen zu sehen oder Fehler hinzuzufügen und zu suchen.

neighbours-asked = fragte { $who }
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
neighbours-keeps =
    { $outcome ->
        [tie] Gleichstand: behält { $is }
       *[other] behält { $is }
    }
neighbours-takes =
    { $outcome ->
        [tie] Gleichstand: nimmt { $is }
       *[other] nimmt { $is }
    }
neighbours-tie =
    .first = Gleichstand: Der Nachbar mit der kleinsten Nummer gewinnt.
    .own = Gleichstand: Der Knoten behält seinen Wert.
    .random = Gleichstand: Der Zufall entscheidet.
    .lowest = Gleichstand: Der erste Buchstabe gewinnt.
neighbours-too-few = Es gibt keinen Wert mit { story-enough }.
votes-said = was ein Lügner zuletzt sagte; ≠: nicht allen dasselbe
    .short = sagte Verschiedenes
neighbours-node = Knoten
neighbours-start = Anfang
neighbours-round = Runde { $round }
neighbours-rounds = Runde
neighbours-agreement = Einigung
neighbours-fixed-point = Fixpunkt
neighbours-cycle = Zyklus der Periode 2
neighbours-input = beginnt mit
neighbours-move =
    .inputs = Seinen Anfangswert ändern
    .faulty = Zum Lügner machen, oder wieder ehrlich
neighbours-drag = Ziehe zwischen Knoten, um Kanten zu ändern
neighbours-no-drag = Kanten ziehen geht mit bis zu { $max } Knoten
neighbours-remove-edge = Kante { $from }–{ $to } entfernen
pick-edges = Kanten…
    .hint = Enden (Pfeile, Enter): { $nodes }.
    .done = Ändern

field-shares = Anteil jedes Werts
    .short = Anteile
field-neighbours =
    { $count ->
        [0] Er hat keine Nachbarn.
       *[other] Nachbarn: { $parts }.
    }
    .asked = In Runde { $round } zog er { $parts }.
    .part =
        { $state ->
            [liar] { $count } Lügner
            [crashed] { $count } ausgefallen
           *[other] { $count } × { $letter }
        }
field-caption =
    .complete = alle sind Nachbarn
    .grid = jeder hört die neben sich
    .ring = der Ring wendet am Ende jeder Zeile
    .other = Nachbarn stehen nicht nebeneinander
    .network = { $n } Knoten und { $edges } Kanten
neighbours-resting =
    { $own ->
        [on] erhaltene/eigene Stimme
       *[off] erhaltene Stimme
    }
neighbours-travelling = unterwegs
neighbours-border = uneinig
neighbours-turn = Runde { $round }, Zug { $turn }
neighbours-skipped = schmal: kein Zug
neighbours-sample = wurde gefragt
field-brush = Ziehen malt

story-enough =
    { $rule ->
        [strict] mehr als der Hälfte der Stimmen
        [two_thirds] zwei Dritteln der Stimmen
       *[plurality] den meisten Stimmen
    }
story-sample =
    { $sample } { $sample ->
        [one] zufälligen
       *[other] zufällige
    } Nachbarn. Er nimmt den Wert mit { story-enough }.
story-rule =
    .majority = Jeder Knoten hört alle anderen und nimmt den Wert mit { story-enough }.
    .neighbours =
        Jeder Knoten hört nur seine Nachbarn und nimmt den Wert mit { story-enough }.
    .sampled =
        Jeder Knoten { $own_vote ->
            [on] fragt in jedem Zug sich selbst und { story-sample }
           *[off] { $sample ->
                [one] übernimmt in jedem Zug die Stimme eines zufälligen Nachbarn.
               *[other] fragt in jedem Zug { story-sample }
            }
        }
    .ben-or =
        In jeder Runde schlägt jeder Knoten einen Wert vor, den er oft genug gehört hat. Schlagen zu
        wenige einen vor, wirft er eine Münze.
story-running =
    { $hasCrash ->
        [true] die noch laufenden ehrlichen Knoten
       *[false] die ehrlichen Knoten
    }
story-round =
    Runde { $round }: { $changed ->
        [one] 1 Knoten wechselte
       *[other] { $changed } Knoten wechselten
    }. { $counts }.
story-votes = { story-votes.when } halten { story-running } { $counts }{ story-votes.decided }
    .when =
        { $round ->
            [0] Am Anfang
           *[other] { $isSync ->
                [true] Nach Runde { $round }
               *[false] In Runde { $round }
            }
        }
    .decided =
        { $decided ->
            [0] {"."}
            [one] , und 1 hat sich entschieden.
           *[other] , und { $decided } haben sich entschieden.
        }
story-values = { $size } verschiedene Werte
votes-story-wrong =
    .convergence =
        { $end ->
            [cycle] Die Knoten stecken fest und werden sich nie einig.
            [rounds] Nach { story-rounds } sind sich die Knoten noch immer nicht einig.
           *[other] Am Ende sind sich die Knoten noch immer nicht einig.
        }
story-ring = Mit zwei Nachbarn und dieser Regel für Gleichstand kopiert ein Knoten nur den ersten.
story-observer =
    Der Beobachter beendete den Lauf, ohne zu prüfen, ob fehlerhafte Knoten die Einigkeit später
    zerstören könnten.
ben-or-story-votes = Jetzt halten { story-running } { $counts }{ story-votes.decided }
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
neighbours-fault-make =
    .faulty = Zum Lügner machen
votes-neutral =
    .not_most_common = Der seltenere Wert gewann
votes-violation =
    .not_most_common =
        { $faulty ->
            [0] { $one } gewann, obwohl mehr Knoten mit { $other } begannen.
           *[other] { core-violation.not_most_common }
        }

reason-neighbours = Nachbarn: { $who }.
    .votes = Erhaltene Stimmen: { $votes }.
reason-vote =
    Runde { $round }: { $count ->
        [0] Er hört niemanden
       *[other] { $votes }
    }.
    .sampled =
        In Runde { $round } fragt er { $asked }{ $count ->
            [0] , bekommt aber keine Stimme
           *[other] {"."} { CAPITALIZE($votes) }
        }.
    .times =
        { $who } { $times ->
            [1] einmal
            [2] zweimal
           *[other] { $times }-mal
        }
    .silent = Nicht gehört hat er { $who }.
    .own = Sein eigenes { $value } zählt auch als Stimme.
    .keeps = Also behält er { $is }.
    .changes = Also wechselt er von { $was } zu { $is }.
    .unchanged = Keine Abstimmung hat seinen Anfangswert { $input } geändert.
    .last-change =
        Zuletzt hat er seinen Wert in Runde { $round } geändert{ $isSampled ->
            [true] , als er { $asked } fragte
           *[false] {""}
        }.
    .decided = Er hat sich für diesen Wert entschieden.
reason-rule =
    { $value } hat { $rule ->
        [strict] mehr als die Hälfte der Stimmen
        [two_thirds] mindestens zwei Drittel der Stimmen
       *[plurality] die meisten Stimmen
    }: { $count } von { $all }.

## The names of settings and of their values

param-positions = Positionen der Knoten
param-update = Knoten stimmen ab
    .in_place = nacheinander
    .sync = gleichzeitig
    .random = zufällig
param-own_vote = Eigene Stimme
    .on = zählt
    .off = zählt nicht
param-sample = Zufällig gefragte Nachbarn
param-stable = Runden ohne Änderung

## How it works. A word in brackets links to the glossary.

about-majority = { core-algorithms.majority }
    .summary = Jeder Knoten sagt allen anderen, welchen Wert er hält. Dann nimmt er den Wert, den die
        meisten Knoten halten.
    .guarantee-1 = Wenn jeder Knoten allen anderen dasselbe sagt, halten nach einer [round:Runde] alle
        denselben Wert. Nur ein [tie:Gleichstand] kann das verhindern.
    .guarantee-2 = Wenn ein fehlerhafter Knoten jedem etwas anderes sagt, ist nichts garantiert.
    .assumption-1 = Jeder Knoten kann an jeden anderen senden. Eine Runde dauert länger als jede
        Nachricht.
    .step-tell = Jeder Knoten sendet den Wert, den er hält, an alle anderen.
    .step-choose = Jeder Knoten zählt die Werte, die er bekommen hat. Er nimmt den Wert mit genug
        Stimmen: mehr als die Hälfte, mehr als jeder andere oder zwei Drittel. Bei [tie:Gleichstand]
        entscheidet eine Regel.
    .step-stop = Die Abstimmung endet, wenn ein [oracle:Beobachter] sieht, dass alle ehrlichen Knoten
        denselben Wert halten. Oder jeder Knoten hört auf, wenn sich sein Wert einige Runden lang
        nicht geändert hat. Das kann zu früh sein.

about-neighbours = { core-algorithms.neighbours }
    .summary = Jeder Knoten hört nur seine Nachbarn und folgt ihren Stimmen.
    .guarantee-1 = Im Allgemeinen nichts. Das Ergebnis hängt von den Verbindungen ab und von
        der Reihenfolge der Stimmen.
    .guarantee-2 = Wenn alle gleichzeitig alle ihre Nachbarn zählen, mit zwei Werten und ohne
        Fehler oder Münzen, dann ändert sich irgendwann nichts mehr, oder die Abstimmung wechselt
        zwischen zwei Zuständen.
    .guarantee-3 = Stimmen im Voter-Modell alle gleichzeitig ab, auf einem zusammenhängenden Graphen
        ohne Fehler, dann ist die Gewinnchance eines Werts der Anteil seiner Knoten an allen Graden
        am Anfang (Hassin und Peleg). Die Ausnahme ist ein bipartiter Graph, etwa ein Gitter: Seine
        zwei Seiten können ihre Werte für immer tauschen. Das kommt auch bei 2-Choices und
        3-Majority vor.
    .guarantee-4 = Auf einem großen vollständigen Graphen mit zwei Werten und ohne Fehler lassen
        2-Choices (Cooper et al.) und 3-Majority (Becchetti et al.) eine klare Mehrheit fast immer
        gewinnen, in O(log n) Runden.
    .assumption-1 = Eine [round:Runde] dauert länger als jede Nachricht.
    .step-tell = Jeder Knoten sagt seinen Nachbarn, welchen Wert er hält. Wenn die Knoten nacheinander
        abstimmen, hören spätere Knoten die neuen Werte der früheren. Wenn alle gleichzeitig
        abstimmen, hören sie die Werte der letzten Runde. { story-last-vote }
    .step-choose = Jeder Knoten nimmt den Wert, den genug seiner Nachbarn halten.
        Bei [tie:Gleichstand] entscheidet eine Regel. Ein Knoten kann auch nur wenige Nachbarn fragen,
        die er in jeder Runde zufällig zieht; wer zweimal gezogen wird, zählt zweimal. Im
        Voter-Modell übernimmt er den Wert eines Nachbarn. Bei 2-Choices fragt er zwei und nimmt ihren
        Wert, wenn sie übereinstimmen. Bei 3-Majority fragt er drei und nimmt den häufigsten Wert,
        oder zufällig einen der drei, wenn alle verschieden sind.
    .step-stop = Die Abstimmung endet, wenn ein [oracle:Beobachter] sieht, dass alle ehrlichen Knoten
        denselben Wert halten. Kein Knoten kann das sehen, und Lügner könnten es später ändern.
        Ein Knoten kann aufhören, wenn sich eine Zeit
        lang nichts geändert hat, aber das ist manchmal zu früh.

question-rounds = Wie viele Runden dauert es?
    .answer = Die Mehrheit aller Knoten braucht eine Runde, wenn es keinen Gleichstand gibt und die
        fehlerhaften Knoten allen dasselbe sagen. Unter Nachbarn hängt es vom Graphen ab: Sie können
        sich in zwei Runden einigen oder nie. Beim Ben-Or-Algorithmus entscheidet der Zufall: Es
        kann eine Runde dauern oder sehr viele.
    .see = Zwei Runden sehen

question-stopping = Woher weiß ein Knoten, wann er aufhören kann?
    .answer = Er kann es nicht wissen. Ein Beobachter sieht alle Knoten zugleich, ein Knoten aber
        nicht. Ein Knoten kann aufhören, wenn sich einige Runden lang nichts geändert hat. Das kann
        zu früh sein.
    .see = Jeden Knoten selbst aufhören lassen
