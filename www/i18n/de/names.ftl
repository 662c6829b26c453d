node-name = Knoten { $name }
node-list = die Knoten { $list }
    .many = { $count } Knoten
node-client = Client { $name }
# INFLECT($node, "dem") ist der Dativ, "den" der Akkusativ.
# "von" und "zu" enthalten die Präposition.
node-inflected =
    { $key ->
        [der-Befehlshaber]
            { $form ->
                [von] vom Befehlshaber
                [zu] zum Befehlshaber
                [den] den Befehlshaber
               *[dem] dem Befehlshaber
            }
       *[other]
            { $form ->
                [von] von { $name }
                [zu] zu { $name }
               *[other] { $name }
            }
    }
value-a = Angriff
    .inline = Angriff
value-r = Rückzug
    .inline = Rückzug
value-none = nichts

name-run =
    { $algorithm }: { $n } { $n ->
        [one] Knoten
       *[other] Knoten
    }{ $faulty ->
        [0] { "" }
       *[other] , { $faulty } fehlerhaft
    }
name-message = { CAPITALIZE($from) } an { INFLECT($to, "den") }
name-seconds = { $seconds } s
name-milliseconds = { $ms } ms
