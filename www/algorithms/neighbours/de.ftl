## Many runs.

runs-question-votes = Wie viele Runden brauchen die Knoten, um sich zu einigen?
    .lasting = Wie oft einigen sich die ehrlichen Knoten? Gibt es fehlerhafte Knoten, muss die Einigung auch { $rounds } Runden später noch bestehen.
    .listed = Wie oft gewinnt A mit diesen Anfangswerten?
    .sampled = Wie hängt die Wahrscheinlichkeit, dass A gewinnt, von seinem Anfangsanteil ab?
    .counted = Wie hängt die Wahrscheinlichkeit, dass A gewinnt, von der Zahl der Knoten ab, die mit
        A beginnen?
    .noise = Wie groß ist die Mehrheit am Ende, wenn Knoten manchmal einen zufälligen Wert annehmen?
runs-proportional = laut Voter-Modell: Wahrscheinlichkeit = Anfangsanteil, wenn alle Läufe enden
runs-setting-neighbours-values = Werte
runs-setting-shares = Anfangsanteil von A, zufällig verteilt
runs-setting-neighbours-t = Lügner
runs-setting-counts = Knoten, die mit A beginnen
runs-setting-noise = Rauschen
runs-setting-degree = Nachbarn pro Knoten
runs-fact-winner = der häufigste Wert am Ende
    .is = { $value } ist am Ende der häufigste Wert
    .is-vacuous = mehrere Werte sind am Ende gleich häufig
    .is-open = nicht beendet
runs-fact-lost_rounds = Runden, in denen die Einigkeit wieder verloren war
runs-fact-stuck_period = Länge des Zyklus (Runden)
runs-fact-stuck_since = Runde, in der der Zyklus begann
runs-fact-wrong_stops = Knoten, die gegen die Mehrheit entschieden
runs-fact-winner_pm = Knoten mit dem häufigsten Wert, in Promille
## The table of nodes by rounds.

votes-diagram = Der Wert jedes Knotens nach jeder Runde
    .note =
        Der Wert jedes Knotens nach jeder Runde. Außerdem siehst du, wie viele ehrliche Knoten die
        häufigsten Werte haben.
    .without-counts = Der Wert jedes Knotens nach jeder Runde.
    .click = Wähle ein Feld, um zu diesem Zeitpunkt zu springen.
    .liars = Ein Feld ohne Farbe zeigt, was ein Lügner zuletzt gesagt hat, nicht seinen Wert.
    .skipped = Ein schmales Feld bedeutet, dass der Knoten in dieser Runde nicht am Zug war.
    .some = Nur { $count } der { $n } Knoten passen in die Tabelle.
neighbours-graph-node =
    { $node } hat den Wert { $value }. { $count ->
        [0] Er hat keine Nachbarn
        [one] Sein einziger Nachbar ist { $neighbours }
       *[other] Seine Nachbarn sind { $neighbours }
    }.
exam-chance = Diese Aufgabe lässt sich nicht von Hand lösen, weil der Lauf vom Zufall abhängt: Die
    Knoten werfen Münzen, fragen zufällige Nachbarn, kommen zufällig an die Reihe oder unterliegen
    Rauschen.
exam-rounds =
    .early = In der Lösung würden Runden fehlen, weil sie den Lauf nur bis zu diesem Zeitpunkt zeigt. Gehe
        ans Ende des Laufs.
    .late = In der Lösung würden die ersten Runden fehlen, weil nur die letzten in die Tabelle passen.
        Wähle einen früheren Zeitpunkt.
exam-vote =
    Trage die Werte nach jeder Runde ein. Du kannst aufhören, wenn sich alle Knoten einig sind oder
    sich eine Zeile wiederholt. { $update ->
        [sync] Alle Knoten stimmen gleichzeitig ab und verwenden dabei die Werte der vorigen Runde.
       *[in_place] In jeder Runde stimmen die Knoten in der Reihenfolge { $order } ab, und ein neuer
            Wert gilt sofort.
    } Ein Knoten zählt die Werte seiner Nachbarn{ $own_vote ->
        [on] {" "}und seinen eigenen.
       *[off] , aber nicht seinen eigenen.
    } { $rule ->
        [strict] Hat ein Wert mehr als die Hälfte der Stimmen, übernimmt ihn der Knoten. Andernfalls
            behält er seinen bisherigen Wert.
        [two_thirds] Hat ein Wert mindestens zwei Drittel der Stimmen, übernimmt ihn der Knoten.
            Andernfalls behält er seinen bisherigen Wert.
       *[plurality] Er übernimmt den häufigsten Wert. Bei Gleichstand { $tie ->
            [own] behält er seinen Wert.
            [lowest] nimmt er von den häufigsten Werten den ersten im Alphabet.
           *[first] folgt er dem Nachbarn mit der kleinsten Nummer, der einen der häufigsten Werte
                hat.
        }
    } { $stop ->
        [decided] Er stimmt nicht mehr ab, sobald sein Wert in seinen letzten { $stable } Zügen
            gleich geblieben ist.
       *[agreed] {""}
    } { $liars ->
        [0] {""}
       *[other] Ein Knoten mit Maske nennt immer seinen Anfangswert.
    } { $edges ->
        [all] Alle Knoten sind Nachbarn.
       *[other] Kanten: { $edges }.
    }

## The controls above the stage.

param-neighbours-t = Lügner
param-neighbours-faulty = IDs der Lügner
param-neighbours-strategy = Was Lügner tun
control-asked = Wen fragen
    .all = alle Nachbarn
    .all-own = alle und sich selbst
    .voter = Voter-Modell
    .two-choices = 2-Choices
    .three-majority = 3-Majority
    .other =
        { $sample } zufällige{ $own_vote ->
            [on] {" "}und sich selbst
           *[off] {""}
        }

## The messages of phase 2.

votes-view-diagram = Stimmen
details-no-messages =
    Bei einem so großen Lauf werden nur die Werte der Knoten aufgezeichnet. Mit höchstens 256 Knoten
    kannst du Nachrichten und Lügen sehen, Fehler hinzufügen und nach Fehlern suchen.

neighbours-asked = fragte { $who }
neighbours-noise = Rauschen: Zufallswert
neighbours-flaw =
    .lie =
        { CAPITALIZE($who) } { $count ->
            [one] hat
           *[other] haben
        } gelogen.
    .altered =
        { CAPITALIZE($who) }: Die { $count ->
            [one] Stimme wurde
           *[other] Stimmen wurden
        } verändert oder gefälscht.
    .outdated =
        { CAPITALIZE($who) }: Die { $count ->
            [one] Stimme war
           *[other] Stimmen waren
        } veraltet.
neighbours-down =
    { CAPITALIZE($who) } { $count ->
        [one] war ausgefallen, sodass seine letzte Stimme zählte.
       *[other] waren ausgefallen, sodass ihre letzten Stimmen zählten.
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
    .first = Bei Gleichstand gewinnt der Nachbar mit der kleinsten Nummer.
    .own = Bei Gleichstand behält der Knoten seinen Wert.
    .random = Bei Gleichstand entscheidet der Zufall.
    .lowest = Bei Gleichstand gewinnt der erste Buchstabe.
neighbours-too-few = Es gibt keinen Wert mit { story-enough }.
votes-said = was ein Lügner zuletzt sagte (≠: nicht allen dasselbe)
    .short = sendete Verschiedenes
neighbours-node = Knoten
neighbours-start = Anfang
neighbours-round = Runde { $round }
neighbours-rounds = Runde
neighbours-fixed-point = Fixpunkt
neighbours-cycle = Zyklus der Periode 2
neighbours-input = beginnt mit
neighbours-move =
    .inputs = Seinen Anfangswert ändern
    .faulty = Zwischen Lügner und ehrlichem Knoten wechseln
neighbours-drag = Ziehe zwischen Knoten, um Kanten zu ändern
neighbours-no-drag = Kanten sind nur bis { $max } Knoten änderbar
neighbours-remove-edge = Kante { $from }–{ $to } entfernen
pick-edges = Kanten…
    .hint = Knoten wählen (Pfeiltasten, Enter): { $nodes }.
    .done = Ändern

field-shares = Anteil der Knoten
    .short = Anteile
field-neighbours =
    { $count ->
        [0] Er hat keine Nachbarn.
       *[other] Nachbarn: { $parts }.
    }
    .asked = In Runde { $round } fragte er { $parts }.
    .part =
        { $state ->
            [liar] { $count } Lügner
            [crashed] { $count } ausgefallen
           *[other] { $count } × { $letter }
        }
field-caption =
    .complete = alle Knoten sind Nachbarn
    .grid = angrenzende Felder sind Nachbarn
    .torus = angrenzende Felder sind Nachbarn, auch über den Rand
    .ring = der Ring läuft zeilenweise hin und her
    .other = die Anordnung zeigt nicht, wer Nachbar ist
    .network = { $n } Knoten und { $edges } Kanten
neighbours-resting =
    { $own ->
        [on] erhaltene/eigene Stimme
       *[off] erhaltene Stimme
    }
neighbours-sole-receiver = nur die Stimmen für { $node } sind zu sehen
neighbours-travelling = unterwegs
neighbours-border = fett: Werte ungleich
neighbours-turn = Runde { $round }, Zug { $turn }
neighbours-skipped = hat nicht abgestimmt
neighbours-sample = wurde gefragt
field-brush = Zum Malen ziehen

story-enough =
    { $rule ->
        [strict] mehr als der Hälfte der Stimmen
        [two_thirds] mindestens zwei Dritteln der Stimmen
       *[plurality] den meisten Stimmen
    }
story-sample =
    { $sample } { $sample ->
        [one] zufälligen
       *[other] zufällige
    } Nachbarn. Er übernimmt den Wert mit { story-enough }.
story-rule =
    .majority = Jeder Knoten sieht die Werte aller anderen. Er übernimmt den Wert mit
        { story-enough }.
    .neighbours = Jeder Knoten sieht nur die Werte seiner Nachbarn. Er übernimmt den Wert mit
        { story-enough }.
    .sampled =
        Jeder Knoten { $own_vote ->
            [on] fragt in jedem Zug sich selbst und { story-sample }
           *[off] { $sample ->
                [one] übernimmt in jedem Zug die Stimme eines zufälligen Nachbarn.
               *[other] fragt in jedem Zug { story-sample }
            }
        }
    .ben-or = In jeder Runde schlägt ein Knoten einen Wert vor, wenn er ihn oft genug gehört hat.
        Erhält er zu wenige solche Vorschläge, wirft er eine Münze.
story-noise = Dieser Lauf hat Rauschen: In jedem Zug nimmt ein Knoten mit einer Wahrscheinlichkeit
    von { $chance } einen zufälligen Wert an.
    .ending = Mit Rauschen gilt kein Ergebnis als endgültig, deshalb bleiben die Urteile offen.
story-running =
    { $hasCrash ->
        [true] die noch laufenden ehrlichen Knoten
       *[false] die ehrlichen Knoten
    }
story-round =
    In Runde { $round } { $changed ->
        [one] änderte 1 Knoten seinen
       *[other] änderten { $changed } Knoten ihren
    } Wert. Jetzt steht es { $counts }.
story-votes = { story-votes.when } haben { story-running } insgesamt
    { $counts }{ story-votes.decided }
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
            [one] {"."} Ein Knoten hat sich entschieden.
           *[other] {"."} { $decided } Knoten haben sich entschieden.
        }
story-values = { $size } verschiedene Werte
votes-story-wrong =
    .convergence =
        { $end ->
            [cycle] Die Knoten stecken fest und werden sich nie einig.
            [rounds] Nach { story-rounds } sind sich die Knoten noch immer nicht einig.
           *[other] Am Ende sind sich die Knoten noch immer nicht einig.
        }
story-ring = Bei zwei Nachbarn und dieser Gleichstandsregel folgt jeder Knoten dem Nachbarn mit der
    kleineren Nummer.
story-observer =
    Der Beobachter beendete den Lauf, ohne zu prüfen, ob fehlerhafte Knoten die Einigkeit später
    zerstören könnten.
ben-or-story-votes = Jetzt haben { story-running } insgesamt { $counts }{ story-votes.decided }
votes-event-unanimous = Nach Runde { $round } sah ein Beobachter, dass sich die Knoten auf
    { $value } geeinigt hatten. Die Knoten erfuhren davon nichts.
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
neighbours-reason-faulty = Als Lügner (byzantinischer Knoten) kann er einen anderen
    Wert melden und muss sich nicht mit den anderen einigen.
neighbours-event-corrupt =
    { CAPITALIZE($node) } wurde { $strategy ->
        [crash] fehlerhaft
       *[other] zum Lügner
    }.
votes-event-restore = { CAPITALIZE($node) } wurde ehrlich, zählt aber weiterhin als fehlerhaft.
neighbours-fault-edited =
    .corrupt =
        { CAPITALIZE($node) } wird { $strategy ->
            [stubborn] stur
           *[other] zum Lügner
        }
neighbours-fault-make =
    .faulty = Zum Lügner machen
neighbours-stubborn = Stur
    .tooltip = Ein sturer Knoten ist ein Lügner, der im ganzen Lauf seinen Anfangswert sendet.
        Alle Lügner folgen derselben Strategie, deshalb werden auch die anderen Lügner stur.
votes-neutral =
    .not_most_common = Ein seltenerer Wert gewann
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
        [0] Er erhält keine Stimmen
       *[other] { $votes }
    }.
    .sampled =
        In Runde { $round } fragt er { $asked }{ $count ->
            [0] , erhält aber keine Stimmen
           *[other] {"."} { CAPITALIZE($votes) }
        }.
    .times =
        { $who } { $times ->
            [1] einmal
            [2] zweimal
           *[other] { $times }-mal
        }
    .silent = Für { $who } liegt ihm keine Stimme vor.
    .own = Sein eigener Wert { $value } zählt auch als Stimme.
    .noise = In Runde { $round } nimmt er wegen des Rauschens einen zufälligen Wert an, statt Stimmen
        zu zählen.
    .last-noise = Zuletzt hat er seinen Wert in Runde { $round } geändert, als er wegen des
        Rauschens einen zufälligen Wert annahm.
    .stubborn = Er ist stur und ignoriert deshalb die Stimmen, die er erhält.
    .keeps = Also behält er { $is }.
    .changes = Also wechselt er von { $was } zu { $is }.
    .unchanged = Sein Anfangswert { $input } hat sich in keiner Abstimmung geändert.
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
    .random = einzeln, zufällig gewählt
param-own_vote = Eigene Stimme
    .on = zählt
    .off = zählt nicht
param-sample = Zufällig gefragte Nachbarn
param-noise = Rauschen
param-stable = Runden ohne Änderung

## How it works. A word in brackets links to the glossary.

about-majority = { core-algorithms.majority }
    .summary = Jeder Knoten sendet seinen Wert an alle anderen und übernimmt dann den Wert, den die
        meisten Knoten haben.
    .guarantee-1 = Wenn jeder Knoten allen denselben Wert sendet, sind sich nach einer [round:Runde]
        alle einig, außer bei einem [tie:Gleichstand].
    .guarantee-2 = Wenn ein Lügner (ein byzantinischer Knoten) verschiedenen Knoten verschiedene
        Werte sendet, ist nichts garantiert.
    .assumption-1 = Jeder Knoten kann jeden anderen erreichen, und jede Nachricht kommt innerhalb
        einer Runde an.
    .step-tell = Jeder Knoten sendet seinen aktuellen Wert an alle anderen.
    .step-choose = Jeder Knoten zählt die erhaltenen Werte und übernimmt den Wert, der genug Stimmen
        hat. Je nach Regel heißt das: mehr als die Hälfte, mehr als jeder andere Wert oder
        mindestens zwei Drittel. Bei [tie:Gleichstand] entscheidet eine eigene Regel.
    .step-stop = Die Abstimmung endet, wenn ein [oracle:Beobachter] sieht, dass alle ehrlichen
        Knoten denselben Wert haben. Alternativ hört jeder Knoten auf, sobald sich sein Wert einige
        Runden lang nicht geändert hat. Das kann allerdings zu früh sein.

about-neighbours = { core-algorithms.neighbours }
    .summary = Jeder Knoten erfährt nur die Werte seiner Nachbarn und schließt sich der Mehrheit
        unter ihnen an.
    .guarantee-1 = Im Allgemeinen ist nichts garantiert. Das Ergebnis hängt davon ab, wie die Knoten
        verbunden sind und in welcher Reihenfolge sie abstimmen.
    .guarantee-2 = Angenommen, es gibt zwei Werte, keine Fehler, kein Rauschen und keine Münzwürfe.
        Wenn alle Knoten gleichzeitig abstimmen und dabei die Stimmen aller Nachbarn zählen, ändern sich die
        Werte irgendwann nicht mehr oder wechseln zwischen zwei Zuständen hin und her.
    .guarantee-3 = Angenommen, der Graph ist zusammenhängend, es gibt weder Fehler noch Rauschen,
        und alle Knoten stimmen gleichzeitig ab. Im Voter-Modell entspricht die Gewinnwahrscheinlichkeit eines Werts
        dann dem Anteil der Knoten, die mit ihm beginnen. Dabei wird jeder Knoten mit seinem Grad
        gewichtet (Hassin und Peleg). Die Ausnahme sind bipartite Graphen wie das Gitter, deren zwei
        Seiten ihre Werte endlos tauschen können. Das kann auch bei 2-Choices und 3-Majority
        passieren.
    .guarantee-4 = Auf einem großen vollständigen Graphen mit zwei Werten und ohne Fehler oder
        Rauschen gewinnt eine klare Mehrheit fast immer in O(log n) Runden, sowohl mit 2-Choices (Cooper et al.) als
        auch mit 3-Majority (Becchetti et al.).
    .assumption-1 = Jede Nachricht kommt innerhalb einer [round:Runde] an.
    .step-tell = Jeder Knoten sendet seinen Wert an seine Nachbarn. Stimmen die Knoten nacheinander
        ab, sieht jeder schon die neuen Werte seiner Vorgänger. Stimmen alle gleichzeitig ab,
        sehen sie die Werte der vorigen Runde. { story-last-vote }
    .step-choose = Jeder Knoten übernimmt den Wert, für den genügend Nachbarn stimmen.
        Bei [tie:Gleichstand] entscheidet eine eigene Regel. Alternativ fragt ein Knoten nur wenige
        Nachbarn, die er in jeder Runde zufällig auswählt. Wer zweimal ausgewählt wird, zählt
        doppelt. Im Voter-Modell übernimmt der Knoten den Wert eines Nachbarn. Bei 2-Choices fragt
        er zwei und übernimmt ihren Wert, wenn sie übereinstimmen. Bei 3-Majority fragt er drei und
        übernimmt den häufigsten Wert oder, wenn alle drei verschieden sind, einen zufälligen davon.
        Mit Rauschen ignoriert ein Knoten manchmal die Stimmen und nimmt einen zufälligen Wert an.
    .step-stop = Die Abstimmung endet, wenn ein [oracle:Beobachter] sieht, dass alle ehrlichen
        Knoten denselben Wert haben. Die Knoten selbst können das nicht sehen, und Lügner
        (byzantinische Knoten) könnten die Einigkeit später wieder zerstören. Alternativ hört jeder
        Knoten auf, sobald sich sein Wert eine Weile nicht geändert hat. Das kann allerdings zu früh
        sein. Mit Rauschen geht die Abstimmung auch dann weiter, wenn sich die Knoten einig sind.

question-rounds = Wie viele Runden dauert es bis zur Einigung?
    .answer = Eine Abstimmung unter allen Knoten dauert eine Runde, sofern es keinen Gleichstand
        gibt und jeder fehlerhafte Knoten allen dasselbe sagt. Bei einer Abstimmung unter Nachbarn
        hängt es vom Graphen ab: Die Knoten einigen sich vielleicht nach zwei Runden, vielleicht
        nie. Der Ben-Or-Algorithmus ist randomisiert und kann eine Runde brauchen oder sehr viele.
    .see = Eine Einigung in zwei Runden ansehen

question-stopping = Woher weiß ein Knoten, wann er aufhören kann?
    .answer = Sicher wissen kann er es nicht, denn nur ein Beobachter von außen sieht alle Knoten
        zugleich. Ein Knoten kann aufhören, sobald sich sein Wert einige Runden lang nicht geändert
        hat, aber das kann zu früh sein.
    .see = Jeden Knoten selbst aufhören lassen
