## Proposals, coins and bounds

runs-fact-tosses = geworfene Münzen
runs-bound-n-5f-1 = mehr als fünf Knoten je byzantinischem Knoten
runs-bound-n-2f-1 = mehr als zwei Knoten je Absturz

votes-key = Kreis: von einer Münze · Rahmen: entschieden · ohne Farbe: fehlerhaft
ben-or-event-send = { event-send }
    .proposal = { CAPITALIZE($node) } schlug { $peer } { $value } vor.
    .no-proposal = { CAPITALIZE($node) } schlug { $peer } nichts vor ({ $value }).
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

## The names of settings and of their values

param-variant = Protokoll
    .byzantine = Ben-Or B (Lügen)
    .crash = Ben-Or A (Ausfälle)
    .course = feste Schwellen (5 und 15)
param-coin = Münze
    .local = eine je Knoten
    .common = eine für alle
param-miss = Nachrichten, die nie ankommen

## How it works. A word in brackets links to the glossary.

about-ben-or = { core-algorithms.ben-or }
    .summary = Wenn Nachrichten beliebig lange brauchen dürfen und ein Knoten ausfallen kann, kann
        kein Algorithmus ohne Zufall immer entscheiden (der Satz [flp:FLP]). Darum werfen die
        Knoten [coin:Münzen], wenn die Stimmen nichts entscheiden.
    .guarantee-1 = [agreement:Übereinstimmung]: Keine zwei ehrlichen Knoten entscheiden verschieden.
    .guarantee-2 = [validity:Gültigkeit]: Wenn alle ehrlichen Knoten mit demselben Wert beginnen,
        entscheiden sich die korrekten für diesen Wert. Das dauert eine Runde.
    .guarantee-3 = [termination:Terminierung]: Jeder korrekte Knoten entscheidet sich. Das geschieht
        mit Wahrscheinlichkeit 1. Wie viele Runden es dauert, entscheidet der Zufall.
    .assumption-1 = Protokoll B wird mit f Knoten fertig, die lügen oder ausfallen, wenn n > 5f ist.
        Protokoll A wird mit f Knoten fertig, die ausfallen, wenn n > 2f ist.
    .assumption-2 = Jede Nachricht kommt irgendwann an. Sie darf beliebig lange brauchen.
    .step-report = Phase 1. Jeder Knoten sendet seinen Wert an alle und wartet auf n − f Werte. Wenn
        mehr als (n + f) / 2 davon v sind, schlägt er v vor. Sonst schlägt er nichts vor („?“).
        (Protokoll A: mehr als n / 2.)
    .step-propose = Phase 2. Jeder Knoten sendet seinen Vorschlag an alle und wartet auf n − f
        Vorschläge.
    .step-decide = Wenn mehr als (n + f) / 2 Vorschläge v sind, entscheidet sich der Knoten für v.
        (Protokoll A: mehr als f.)
    .step-adopt = Wenn mindestens f + 1 Vorschläge v sind, hält der Knoten in der nächsten Runde v.
        (Protokoll A: mindestens einer.)
    .step-toss = Wenn es weniger sind, wirft der Knoten eine Münze. Ihr Ergebnis hält er in der
        nächsten Runde.

question-coins = Warum werfen die Knoten Münzen?
    .answer = Wenn Nachrichten beliebig lange brauchen dürfen und ein Knoten ausfallen kann, kann
        kein Algorithmus ohne Zufall immer entscheiden (Fischer, Lynch, Paterson 1985).
    .see = Die Münzen entscheiden sehen
