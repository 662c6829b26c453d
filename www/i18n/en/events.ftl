## One sentence for each kind of event: event-KIND. An attribute is a variant for a special case;
## variantsOf in ui/events.js lists them. $node and $peer are names, $value is what is sent or
## decided, $held is what an honest node would have sent, and $message is event-message.

event-send = { CAPITALIZE($node) } tells { $peer }: { $value }.
    .generals = { CAPITALIZE($node) } orders { $peer } to { $value }.
    .relay = { CAPITALIZE($node) } tells { $peer }: “{ CAPITALIZE($claim) }”.
    .named = { CAPITALIZE($node) } sends { $content } to { $peer }.
    .proposal = { CAPITALIZE($node) } proposes { $value } to { $peer }.
    .no-proposal = { CAPITALIZE($node) } proposes nothing ({ $value }) to { $peer }.
    .network = { CAPITALIZE($node) } sends { $message } to { $peer }.
    .pong = { CAPITALIZE($node) } answers the ping of { $peer }.
    .bye = { CAPITALIZE($node) } says goodbye to { $peer }.
    .item = { CAPITALIZE($node) } passes { $value } on to { $peer }.
    .known =
        { $count ->
            [0] { CAPITALIZE($node) } tells { $peer } that it has no payments.
           *[other]
                { CAPITALIZE($node) } sends { $peer } a list of the { event-payments } that it has.
        }
    .request = { CAPITALIZE($node) } asks { $peer } for { event-payments }.
    .response = { CAPITALIZE($node) } answers { $peer } with { event-payments }.
    .block = { CAPITALIZE($node) } passes { $block } on to { $peer }.
    .block_request = { CAPITALIZE($node) } asks { $peer } for { $block }.
event-depart = { CAPITALIZE($message) } from { $node } is on its way to { $peer }.
    .generals = A messenger rides from { $node } to { $peer } with { $value }.
    .false-order = { CAPITALIZE($node) } is a traitor and orders { $peer } to { $value }.
    .false-relay =
        { CAPITALIZE($node) } heard { $held } from { $source }, but tells { $peer } { $value }.
event-arrive = { CAPITALIZE($node) } hears { $content } from { $peer }.
    .relay = { CAPITALIZE($node) } hears from { $peer }: “{ CAPITALIZE($claim) }”.
    .network = { CAPITALIZE($message) } from { $peer } arrives at { $node }.
event-handle =
    { $waited ->
        [none] { CAPITALIZE($node) } reads { $message } from { $peer }.
       *[other]
            { CAPITALIZE($node) } reads { $message } from { $peer }, { $waited } after it arrived.
    }
event-lose = { CAPITALIZE($message) } from { $node } to { $peer } is lost.
event-refuse = { CAPITALIZE($node) } is not connected to { $peer } and ignores { $message }.
event-miss = { CAPITALIZE($node) } has crashed and misses the message from { $peer }.
    .network = { CAPITALIZE($node) } is offline and misses { $message } from { $peer }.
event-reject =
    { CAPITALIZE($node) } rejects { $message } from { $peer }: a signature is not genuine.
    .network = { CAPITALIZE($node) } rejects { $message } from { $peer }, because it is not valid.
event-withhold = { CAPITALIZE($node) } should tell { $peer } { $content }, but sends nothing.
    .network = { CAPITALIZE($node) } should send { $peer } { $message }, but sends nothing.
event-cut = The run ends before { $message } from { $node } arrives at { $peer }.
    .generals = The message from { $node } to { $peer } comes too late.
event-silence = { CAPITALIZE($node) } notices that no message came from { $peer }.
event-decide = { CAPITALIZE($node) } decides { $value }.
    .round = { CAPITALIZE($node) } decides { $value } in round { $round }.
    .generals = { CAPITALIZE($node) } decides to { $value }.
    .commander = { CAPITALIZE($node) } chooses { $value }.
    .no-item = { CAPITALIZE($node) } is done.
event-hold = { CAPITALIZE($node) } changes to value { $value }.
    .start = { CAPITALIZE($node) } starts with value { $value }.
    .round = { CAPITALIZE($node) } changes to value { $value } in round { $round }.
    .network = { CAPITALIZE($node) } changes to { $value }.
event-toss = { CAPITALIZE($node) } tosses a coin. The result is { $value }.
    .round = { CAPITALIZE($node) } tosses a coin in round { $round }. The result is { $value }.
event-unanimous =
    After round { $round } all honest nodes hold value { $value }. They cannot know this. An
    observer sees it.
    .network = All honest nodes have { $value }.

## Gossip and blockchains.

event-offline = { CAPITALIZE($node) } goes offline.
event-online = { CAPITALIZE($node) } is online again.
event-link = { CAPITALIZE($node) } connects to { $peer }.
event-unlink = { CAPITALIZE($node) } ends its connection to { $peer }.
event-produce =
    { $amountA ->
        [0] { CAPITALIZE($node) } makes payment { $item }.
       *[other] { CAPITALIZE($node) } makes payment { $item } and pays { $amountA }.
    }
    .conflict =
        { CAPITALIZE($node) } cheats: it sends payment { $item } in two versions. Version { $a }
        pays { $amountA }, version { $b } pays { $amountB }.
event-skip = { CAPITALIZE($node) } does not pay, because it has too little money.
event-store = { CAPITALIZE($node) } keeps { $value } from { $peer }.
    .alone = { CAPITALIZE($node) } keeps { $value }.
event-mine = { CAPITALIZE($node) } mines { $block }.
event-head = The chain of { $node } now ends with { $block }.
event-reorganise =
    { CAPITALIZE($node) } changes to a longer chain. { $round ->
        [one] 1 block of its old chain no longer counts.
       *[other] { $round } blocks of its old chain no longer count.
    }
event-confirm =
    For { $node } { $value } is final after { $round } { $round ->
        [one] confirmation
       *[other] confirmations
    }.
event-reverse = For { $node } { $value } was final, but now it is reversed.
event-ship = The merchant ({ $node }) delivers the goods for { $value }.

## Entries of the fault schedule.

event-corrupt = { CAPITALIZE($node) } becomes faulty.
    .generals = { CAPITALIZE($node) } becomes a traitor.
event-restore = { CAPITALIZE($node) } becomes honest.
    .generals = { CAPITALIZE($node) } becomes loyal.
event-crash = { CAPITALIZE($node) } crashes.
event-restart = { CAPITALIZE($node) } restarts.
event-partition = A partition separates { $side } from all others.
event-heal = The connections that were cut work again.
event-fire_early = A timer of { $node } fires early.
    .payload = A timer of { $node } fires early ({ $payload }).
event-request = { CAPITALIZE($node) } gets a request.
    .payload = { CAPITALIZE($node) } gets a request ({ $payload }).
event-duplicate = The message from { $node } to { $peer } is duplicated.
event-inject = A message from { $node } to { $peer } is injected.
    .payload = A message from { $node } to { $peer } is injected ({ $payload }).
event-cut_link = { CAPITALIZE($node) } and { $peer } lose their connection.
event-drop = The message from { $node } to { $peer } will be lost.
event-delay = The message from { $node } to { $peer } is delayed.
event-alter = The message from { $node } to { $peer } is changed: it says { $value } now.
    .payload =
        The message from { $node } to { $peer } is changed: it says { $changed ->
            [true] { $value }, { $payload }
           *[false] { $payload }
        } now.

## Sentences that follow that of an event.

event-lie = This is a lie: it should say { $held }.
    .false-order = This is a lie: the order is { $held }.
    .false-relay = This is a lie: { $sender } heard { $held }.
    .network = This message is forged.
event-signed = The message is signed by { $signers }.
    .chain = { $earlier }, then by { $next }
event-fields = Also in the message: { $fields }.
event-printed = { CAPITALIZE($node) } prints “{ $text }”.

## The arguments of the sentences above.

event-itself = itself
event-message = the message { $content }
    .named = the message { $content }
    .hello = a hello
    .ping = a ping
    .pong = a pong
    .bye = a goodbye
    .item = { $value }
    .known = a list of { event-payments }
    .news =
        a list of { $count } new { $count ->
            [one] payment
           *[other] payments
        }
    .request = a request for { event-payments }
    .response = an answer with { event-payments }
    .block = { $block }
    .block_request = a request for { $block }
# A message to which a program gave a kind.
event-content =
    { $letter ->
        [u] “{ $kind }”
       *[other] “{ $kind }” { $value }
    }
    .network =
        { $letter ->
            [u] “{ $kind }” about payment { $item }
           *[other] “{ $kind }” about { $value }
        }
event-claim = { $node } said { $value }
    .nested = { $node } said that { $claim }
event-version =
    { $letter ->
        [u] no version
        [t] a forged version ({ $value })
       *[other] version { $value }
    } of { $item ->
        [none] a payment
       *[other] payment { $item }
    }
event-block = block { $height } of { $miner }
    .own = block { $height }
    .unknown = a block
event-payments =
    { $count ->
        [one] 1 payment
       *[other] { $count } payments
    }

## The view with all events.

events-find = Find an event
    .next = Next match
    .previous = Previous match
    .none = Nothing found.
    .unfinished = Nothing found in { $searched } events. Press again to continue.

## What led to a decision.

why-title = Why?
why-decides = Why does { $node } decide { $value }?
    .no-item = What leads to the decisions of { $node }?
why-holds = Why does { $node } hold { $value }?
why-close = Show all messages again
    .key = Esc
why-past =
    { $count ->
        [0] No message led to this decision.
       *[other]
            { $count } of { inspector-all-messages } led to this decision. Every view highlights
            them.
    }
why-result =
    { $decided ->
        [true] the decision
       *[false] the result so far
    }
why-pivots =
    { $count ->
        [0] A change of one message would not change { why-result }.
        [one] 1 message: a change of it would change { why-result }.
       *[other] { $count } messages: a change of any one of them would change { why-result }.
    }
    .title = Which messages matter?
    .more = and { $count } more, with a frame in “Who told whom”
