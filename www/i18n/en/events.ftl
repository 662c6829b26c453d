## One sentence for each kind of event, in the past tense: event-KIND.
## An attribute is a variant for a special case;
## applicableVariants in ui/events.js lists them. $node and $peer are names, $value is what is sent or
## decided, $held is what an honest node would have sent, and $message is event-message.

event-send = { CAPITALIZE($node) } told { $peer }: { $value }.
    .named = { CAPITALIZE($node) } sent { $content } to { $peer }.
event-depart = { CAPITALIZE($message) } from { $node } set out for { $peer }.
event-arrive = { CAPITALIZE($node) } heard { $content } from { $peer }.
event-lose = { CAPITALIZE($message) } from { $node } to { $peer } was lost.
event-late =
    The message from { $peer } reached { $node } after round { $round } had ended. { details-outcome.late }
    .extra =
        An extra message from { $peer } reached { $node } after round { $round } had ended.
        { details-outcome.late }
event-miss = { CAPITALIZE($node) } was down and missed a message from { $peer }.
event-reject = { CAPITALIZE($node) } rejected { $message } from { $peer }, because a signature was
    forged.
event-withhold = { CAPITALIZE($node) } should have sent { $content } to { $peer }, but sent nothing.
event-cut = The run ended before { $message } from { $node } reached { $peer }.
event-silence = { CAPITALIZE($node) } noticed that no message came from { $peer }.
event-decide = { CAPITALIZE($node) } decided { $value }.
    .round = { CAPITALIZE($node) } decided { $value } in round { $round }.
event-hold = { CAPITALIZE($node) } changed its value to { $value }.
    .start = { CAPITALIZE($node) } started with the value { $value }.
    .round = { CAPITALIZE($node) } changed its value to { $value } in round { $round }.
event-toss = { CAPITALIZE($node) } tossed a coin and got { $value }.
    .round = { CAPITALIZE($node) } tossed a coin in round { $round } and got { $value }.
event-unanimous = After round { $round }, no honest node could know that they all held { $value }. A
    node only hears what the others claim.

## Gossip and blockchains.

event-offline = { CAPITALIZE($node) } went offline.
event-online = { CAPITALIZE($node) } came back online.

## Entries of the fault schedule.

event-corrupt = { CAPITALIZE($node) } became faulty.
event-restore = { CAPITALIZE($node) } became honest.
event-crash = { CAPITALIZE($node) } crashed.
event-restart = { CAPITALIZE($node) } restarted.
event-partition = A partition separated { $side } from the other nodes.
event-heal = The broken connections were repaired.
event-fire_early = A timer on { $node } fired early.
    .payload = A timer on { $node } fired early ({ $payload }).
event-request = { CAPITALIZE($node) } received a request.
    .payload = { CAPITALIZE($node) } received a request ({ $payload }).
event-duplicate = The message from { $node } to { $peer } was duplicated.
event-inject = A message from { $node } to { $peer } was injected.
    .payload = A message from { $node } to { $peer } was injected ({ $payload }).
event-cut_link = { CAPITALIZE($node) } and { $peer } lost their connection.
event-drop = The message from { $node } to { $peer } was dropped.
event-delay = The message from { $node } to { $peer } was delayed.
event-alter = The message from { $node } to { $peer } was changed to { $value }.
    .payload =
        The message from { $node } to { $peer } was changed to { $changed ->
            [true] { $value }, { $payload }
           *[false] { $payload }
        }.

## Sentences that follow that of an event.

event-lie = This is a lie: the message should say { $held }.
event-signed = The message is signed by { $signers }.
    .chain = { $earlier }, then by { $next }
event-fields = The message also contains { $fields }.
event-printed = { CAPITALIZE($node) } printed “{ $text }”.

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
    .unfinished = No match in the { $searched } events searched so far. Search again to continue.
