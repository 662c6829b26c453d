
## Many runs.

runs-question-gossip = How long does it take until the last node has heard?
runs-question-forks = How many blocks go stale if the network is slow?
runs-question-attacker = When does the attack pay? Where the points are above the dashed line.
runs-question-merchant = How often does the merchant lose its money?
runs-honest = if it were honest
runs-setting-power = attacker’s power
runs-setting-confirmations = confirmations
runs-fact-faulty_blocks = attacker’s blocks of 100
runs-fact-stale = stale blocks
runs-fact-forks = forks
runs-fact-shipped_lost = goods delivered without payment
    .is-0 = the merchant does not lose
    .is-1 = the merchant loses
runs-fact-last_heard_ms = ms until the last node hears
runs-fact-coverage_pm = payments received, per mille
runs-fact-tampered_pm = forged versions, per mille
runs-bound-block_gap-10-delay = at least ten delays between two blocks
runs-formula-rosenfeld = Rosenfeld’s formula
    .note =
        Rosenfeld (2014). As in these runs, the attacker starts one block ahead and has time to
        catch up.
runs-formula-eyal-sirer = Eyal and Sirer’s formula
    .note = Eyal and Sirer (2014), equation 8, with the power and the ties of these runs.
runs-formula-power = its share of the power
    .note = An honest miner’s share of the blocks is its share of the computing power.

## The controls above the stage.

control-miners = Miners
control-attacker = Attacker
    .none = none
    .selfish = selfish miner
    .private = spends twice
    .withhold = keeps its blocks
    .silent = stays silent
    .honest = mines honestly
control-power = Its computing power
control-block-time = Time for a block
control-confirmations = Confirmations

## These replace sentences of the same id without “payments-”.

payments-event-send = { CAPITALIZE($node) } sends { $message } to { $peer }.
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
payments-event-arrive = { CAPITALIZE($message) } from { $peer } arrives at { $node }.
payments-event-miss = { CAPITALIZE($node) } is offline and misses { $message } from { $peer }.
payments-event-reject = { CAPITALIZE($node) } rejects { $message } from { $peer }, because it is not valid.
payments-event-withhold = { CAPITALIZE($node) } should send { $peer } { $message }, but sends nothing.
payments-event-lie = This message is forged.
payments-event-decide = { CAPITALIZE($node) } stops.
payments-event-message = { event-message }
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
payments-event-handle =
    { $waited ->
        [none] { CAPITALIZE($node) } reads { $message } from { $peer }.
       *[other]
            { CAPITALIZE($node) } reads { $message } from { $peer }, { $waited } after it arrived.
    }
payments-event-refuse = { CAPITALIZE($node) } is not connected to { $peer } and ignores { $message }.
payments-event-link = { CAPITALIZE($node) } connects to { $peer }.
payments-event-unlink = { CAPITALIZE($node) } ends its connection to { $peer }.
payments-event-produce =
    { $amountA ->
        [0] { CAPITALIZE($node) } makes payment { $item }.
       *[other] { CAPITALIZE($node) } makes payment { $item } and pays { $amountA }.
    }
    .conflict =
        { CAPITALIZE($node) } cheats: it sends payment { $item } in two versions. Version { $a }
        pays { $amountA }, version { $b } pays { $amountB }.
payments-event-skip = { CAPITALIZE($node) } does not pay, because it has too little money.
payments-event-store = { CAPITALIZE($node) } keeps { $value } from { $peer }.
    .alone = { CAPITALIZE($node) } keeps { $value }.
payments-event-mine = { CAPITALIZE($node) } mines { $block }.
payments-event-head = The chain of { $node } now ends with { $block }.
payments-event-reorganise =
    { CAPITALIZE($node) } changes to a longer chain. { $round ->
        [one] 1 block of its old chain no longer counts.
       *[other] { $round } blocks of its old chain no longer count.
    }
payments-event-confirm =
    For { $node } { $value } is final after { $round } { $round ->
        [one] confirmation
       *[other] confirmations
    }.
payments-event-reverse = For { $node } { $value } was final, but now it is reversed.
payments-event-ship = The merchant ({ $node }) delivers the goods for { $value }.
payments-timeline-mark =
    .first-item = first payment
    .first-tampered = first forged payment
    .first-crash = first node offline
    .partition = network split
    .heal = network connected
    .first-block = first block
    .first-reorganise = first reorganisation
    .first-confirm = first final payment
    .ship = goods delivered
    .first-reverse = first reversal
payments-view-diagram = Payments

## Sentences that only payments have.

details-peer =
    .items = Payments
    .chain = Chain
    .fork = { $blocks }, not the chain of most nodes
    .region = Place
    .inbox = Unread messages
    .version = Version of { $item }
    .received = Received
    .source = from { $node } at { $time }, after { details-hops }
    .own = made it itself
    .faulty = This node is faulty. It may forge messages or send nothing.
    .part = { $count } of { $all }
details-content = Contains
    .listed = Lists
    .hop = Hop
    .forged = Forged. A node has changed what the client sent.
stage-count =
    .item = { $item } at { stage-honest-peers }
    .versions = versions of the payment at { stage-honest-peers }
    .items = all payments at { stage-honest-peers }
    .chains =
        { $count ->
            [one] last block of { $count } chain
           *[other] last block of { $count } chains
        }
    .head = block { $height }: { stage-peers }
