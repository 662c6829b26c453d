## Nodes. $name is a number or the name that the scenario gives.

node-name = node { $name }
node-list = nodes { $list }
    .many = { $count } nodes
node-client = client { $name }
# What INFLECT($node, "form") gives in any sentence. A language with cases selects on $form, whose
# names it chooses itself, and for irregular names on $key, which is the name with hyphens for spaces.
node-inflected = { $name }

## The values of generals: alone, and inside a sentence.

value-a = Attack
    .inline = attack
value-r = Retreat
    .inline = retreat
value-none = nothing

## A run without a title, a message, and a time.

name-run =
    { $algorithm }: { $n } { $n ->
        [one] node
       *[other] nodes
    }{ $faulty ->
        [0] { "" }
       *[other] , { $faulty } faulty
    }
name-message = { CAPITALIZE($from) } to { $to }
name-seconds = { $seconds } s
name-milliseconds = { $ms } ms
