## One sentence for each kind of event: event-KIND. An attribute is a variant for a special case;
## variantsOf in ui/events.js lists them. $node and $peer are names, $value is what is sent or
## decided, $held is what an honest node would have sent, and $message is event-message.

event-send = { CAPITALIZE($node) } tells { $peer }: { $value }.
    .named = { CAPITALIZE($node) } sends { $content } to { $peer }.
event-depart = { CAPITALIZE($message) } from { $node } is on its way to { $peer }.
event-arrive = { CAPITALIZE($node) } hears { $content } from { $peer }.
event-lose = { CAPITALIZE($message) } from { $node } to { $peer } is lost.
event-miss = { CAPITALIZE($node) } has crashed and misses the message from { $peer }.
event-reject =
    { CAPITALIZE($node) } rejects { $message } from { $peer }: a signature is not genuine.
event-withhold = { CAPITALIZE($node) } should tell { $peer } { $content }, but sends nothing.
event-cut = The run ends before { $message } from { $node } arrives at { $peer }.
event-silence = { CAPITALIZE($node) } notices that no message came from { $peer }.
event-decide = { CAPITALIZE($node) } decides { $value }.
    .round = { CAPITALIZE($node) } decides { $value } in round { $round }.
event-hold = { CAPITALIZE($node) } changes to value { $value }.
    .start = { CAPITALIZE($node) } starts with value { $value }.
    .round = { CAPITALIZE($node) } changes to value { $value } in round { $round }.
event-toss = { CAPITALIZE($node) } tosses a coin. The result is { $value }.
    .round = { CAPITALIZE($node) } tosses a coin in round { $round }. The result is { $value }.
event-unanimous =
    After round { $round } all honest nodes hold { $value }. None of them knows this: each hears
    only what the others claim.

## Gossip and blockchains.

event-offline = { CAPITALIZE($node) } goes offline.
event-online = { CAPITALIZE($node) } is online again.

## Entries of the fault schedule.

event-corrupt = { CAPITALIZE($node) } becomes faulty.
event-restore = { CAPITALIZE($node) } becomes honest.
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
event-signed = The message is signed by { $signers }.
    .chain = { $earlier }, then by { $next }
event-fields = Also in the message: { $fields }.
event-printed = { CAPITALIZE($node) } prints “{ $text }”.

## The arguments of the sentences above.

event-itself = itself
event-message = the message { $content }
# A message to which a program gave a kind.
event-content =
    { $letter ->
        [u] “{ $kind }”
       *[other] “{ $kind }” { $value }
    }

## The view with all events.

events-find = Find an event
    .next = Next match
    .previous = Previous match
    .none = Nothing found.
    .unfinished = Nothing found in { $searched } events. Press again to continue.
