### Was ein Schritt einer Lektion zeigt: Läufe nebeneinander und den Posteingang eines Generals.

lesson-beside = Neben der Animation
lesson-picture = Bild
    .stage = Lauf
lesson-right-answer = die richtige Antwort
lesson-trial = Du hast alle ausprobiert
    .fails = versagt
    .works = funktioniert

worlds-number = Welt { $world }
worlds-moment = Du siehst alle Welten im selben Moment.
worlds-end = Die Läufe sind zu Ende.
worlds-violated = Welt { $world }: { $label }.
worlds-verdict =
    { $name ->
        [agreement] Überein{ "\u00AD" }stimmung
       *[other] { CAPITALIZE($property) }
    } { $verdict ->
        [held] gilt.
       *[other] verletzt.
    }

## Fehler im Text einer Lektion.

lesson-problem-value = „{ $got }“ ist bei { $name } nicht möglich. Erlaubt: { $allowed }.
lesson-problem-remark = Diese Anmerkung hat { $got } Zeichen. Erlaubt: 1 bis { $most }.
lesson-problem-worlds = Ein Schritt kann höchstens { $most } Welten haben.
lesson-problem-no-worlds = :::try braucht mindestens ein ::world in seinem Schritt.
lesson-problem-groups = Gruppen zu { $size } brauchen einen Befehlshaber und insgesamt dreimal so viele
    Generäle.
