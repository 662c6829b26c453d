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
runs-fact-shipped_lost = goods shipped without payment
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
control-power = Its power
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
        [0] { CAPITALIZE($node) } makes payment { $payment }.
       *[other] { CAPITALIZE($node) } makes payment { $payment } and pays { $amountA }.
    }
    .conflict =
        { CAPITALIZE($node) } cheats: it sends payment { $payment } in two versions. Version { $a }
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
payments-event-ship = The merchant ({ $node }) ships the goods for { $value }.
payments-view-diagram = Payments

## Sentences that only payments have.

details-holder =
    .payments = Payments
    .region = Place
    .inbox = Unread messages
    .part = { $count } of { $all }
details-content = Contains
    .listed = Lists
    .hop = Hop
    .forged = Forged. A node has changed what the client sent.
stage-count =
    .payment = payment { $payment } at { stage-honest-nodes }
    .versions = versions of the payment at { stage-honest-nodes }
    .payments = all payments at { stage-honest-nodes }
    .chains =
        { $count ->
            [one] last block of { $count } chain
           *[other] last block of { $count } chains
        }
    .head = block { $height }: { stage-nodes }

## The table of payments

table-title = Which node has which version?
table-show-legend = What the table shows
table-show =
    .versions = Versions
    .balances = Balances
    .stores = Two nodes
table-stage-legend = Before or after the decision
table-stage =
    .before = Received first
    .after = After the decision
table-legend =
    .versions =
        True: the node has the same version as the client. False: it has another version. Empty: it
        does not have the payment.
    .balances =
        How much money the client has left after each payment, if the versions of this node are
        true.
    .stores = The payments of two nodes in the order in which they arrived.
table-after = The version that each node decided.
table-caption = Nodes and payments: { $what }
table-node-head = Node
table-falses = False
table-record = Client’s version
table-balance = Balance
table-sum-false = False
table-sum-none = None
table-share = None, in percent
table-true = True
table-false = False
table-tampered = False, forged
table-empty = None
table-empty-key = none yet
table-faulty = faulty
table-overdraft-mark = overdraft
table-totals =
    Of { $cells } cells, { $falses } { $falses ->
        [one] is
       *[other] are
    } False and { $nones } { $nones ->
        [one] is
       *[other] are
    } empty.
table-page = { $what } { $from } to { $to } of { $all }
table-payments = Payments
table-nodes = Nodes
table-earlier = Previous
table-later = Next
table-payment = Payment { $name }, made at { $time }
table-version =
    Version { $version } pays { $amount }, new balance { $balance }{ $hasHash ->
        [true] , hash { $hash }
       *[false] { "" }
    }{ $recorded ->
        [true] , the client’s version.
       *[false] .
    }
table-overdrawn = An overdraft.
table-one-version = There is only one version.
table-cell-holds =
    { $who } received version { $version } of payment { $payment } { $hasSender ->
        [true] from { $sender } at { $since }.
       *[false] at { $since }.
    } That was { $delay } after the client made it.
table-cell-none = { $who } does not have payment { $payment } yet.
table-cell-settled = { $who } decided version { $version } of payment { $payment } at { $since }.
table-node = Node { $name }
table-left = First node
table-right = Second node
table-store-of = Node { $name }
table-other-version = version
table-missing = missing
table-elsewhere = place { $rank }
table-same = same
table-marks = Other node
table-version-head = Version
table-since = Since
table-stores-sum =
    Both nodes have { $both } { $both ->
        [one] payment
       *[other] payments
    }: { $versions } in different versions, { $places } in a different order. Only one of them has
    { $missing } { $missing ->
        [one] payment
       *[other] payments
    }.
table-balances =
    For node { $one } the client has { $left } left, for node { $other } { $same ->
        [true] the same.
       *[false] { $right }.
    }
table-empty-stores = Both nodes have no payments yet.
table-verdicts = The decision about each payment
table-verdict-columns =
    .payment = Payment
    .before = Received first
    .verdict = Decision
table-verdict-sum =
    The nodes agree on { $agreed } of { $all } { $all ->
        [one] payment
       *[other] payments
    }, { $good } of them in the client’s version.{ $open ->
        [0] { "" }
       *[other] { " " }{ $open } { $open ->
            [one] is
           *[other] are
        } not decided yet.
    }
table-agreed =
    All { $count } decided version { $version }, { $recorded ->
        [true] the client’s version
       *[false] not the client’s version
    }{ $heldBy ->
        [nobody] . No node had this version before.
        [few] . Fewer nodes had this version before.
       *[most] .
    }
table-split = No agreement: { $counts }.
table-open =
    { $left } { $left ->
        [one] node
       *[other] nodes
    } { $left ->
        [one] has
       *[other] have
    } not decided yet.
table-end-open =
    No agreement: { $left } { $left ->
        [one] node
       *[other] nodes
    } did not decide.
table-no-version = none

## The block tree. Texts inside a block have room for about ten letters.

blocks-title = Block { $height }
blocks-genesis = genesis
blocks-stale = stale
blocks-premined = head start
blocks-by = miner { $name }
blocks-more = +{ $count }
blocks-pays = pays the
    .version = version { $letter }
    .merchant = merchant
    .attacker = attacker
blocks-draw = Miner { $name } · { $percent }
    .wins = won block { $height }
blocks-next = next block
    .chance = chance
    .power = of power
blocks-team =
    .honest =
        { $count ->
            [one] Honest miner
           *[other] Honest miners
        }
    .attacker =
        { $count ->
            [one] Attacker
           *[other] Attackers
        }
    .any =
        { $count ->
            [one] Miner
           *[other] Miners
        }
blocks-miner =
    has { $share } of the computing power, mines on { $secret ->
        [true] its secret block { $height }
       *[false] block { $height }
    }
blocks-public = Public chain
    .note = Everyone sees it. The longest chain counts.
blocks-secret = Secret chain
    .note = Only the attacker sees the dashed blocks.
    .waits = Published if it is the longer one after the merchant has shipped.
blocks-attacker = The attacker’s blocks
    .note = It mines in secret, and publishes later.
blocks-split =
    { $count ->
        [one] Network split: node { $nodes } does not hear the others
       *[other] Network split: nodes { $nodes } do not hear the others
    }
    .over =
        { $count ->
            [one] Node { $nodes } was cut off, and is connected again
           *[other] Nodes { $nodes } were cut off, and are connected again
        }
blocks-race =
    .equal = Equal length
    .ahead = Attacker leads by { $count }
    .behind = Attacker trails by { $count }
blocks-followers =
    { $count ->
        [one] A tie. Miner { $name } heard the attacker’s block first, and extends it.
       *[other] A tie. { $count } honest miners heard the attacker’s block first, and extend it.
    }
blocks-twice = The same coin, spent twice
    .note = The longer chain decides who has it.
blocks-confirmations =
    { $ship ->
        [one] 1 confirmation
       *[other] { $ship } confirmations
    }
blocks-merchant-waits = The merchant waits
    .note = for { blocks-confirmations }, has { $depth }
blocks-merchant-shipped = The merchant has shipped
    .note = after { blocks-confirmations }
blocks-merchant-lost = Payment reversed: the merchant loses
    .note = It shipped after { blocks-confirmations }.
blocks-tally =
    .found = By power and luck, the attacker found { $count } of { $all } blocks ({ $share })
    .attacker = In the longest public chain, it has { $count } of { $all } ({ $share })
blocks-lost =
    .attacker = Stale: { $own } of its blocks, { $others } of the others’.
    .ties = Ties: it won { $won } of { $all }.
    .gain = So its share grows.
    .loss = So its share shrinks.
    .secret = With its secret chain it gets { $count } of { $all }.
blocks-power = its computing power: { $share }

## Details

details-type-hello = A hello: it opens a connection
details-type-ping = A ping: are you online?
details-type-pong = A pong: the answer to a ping
details-type-bye = A goodbye: it ends a connection
details-type-item = A payment
details-type-known = A list of the payments that the sender has
details-type-news = A list of payments that the receiver does not have
details-type-request = A request for payments
details-type-response = An answer with payments
details-type-block = A block
details-type-block_request = A request for a block

## The stage

stage-merchant = merchant
    .loss = loses { $amount }
stage-client = client
stage-final = final
stage-undelivered = lost, ignored or missed
    .short = lost, missed
stage-rejected = rejected
stage-payment = payment { $letter }
    .forged = forged payment
    .signature = signature for { $letter }
stage-partition = network split
stage-request = connects or asks
stage-block = block
stage-behind = another chain than most
stage-pie = how many payments it has
stage-height = length of its chain
stage-complete = all nodes are connected to all
stage-nodes =
    { $count ->
        [one] { $count } node
       *[other] { $count } nodes
    }
stage-layout-blocks = Blocks
    .title = The block tree: which chain is the longest, and who mines where?
stage-layout-network = Network
    .title = The nodes and their messages
stage-follow = Show
    .all = all payments

## The story and events

narration-decide = Decide this payment (no. { $payment }):
    .om = OM
    .majority = Majority
    .neighbours = Neighbours
    .ben-or = Ben-Or
    .program = Your program
event-version =
    { $letter ->
        [u] no version
        [t] a forged version
       *[other] version { $value }
    } of { $payment ->
        [none] a payment
       *[other] payment { $payment }
    }
event-block = block { $height } of { $miner }
    .own = block { $height }
    .unknown = a block
event-payments =
    { $count ->
        [one] 1 payment
       *[other] { $count } payments
    }
payments-word =
    .t = { stage-forged }

## Why a node has its version of a payment, or its chain

payments-reason-faulty = It is faulty: it may forge messages, send nothing, or keep blocks secret.
reason-version = version { $version } of payment { $payment }
    .forged = a forged version of payment { $payment }
reason-gossip =
    It has { $version }, because that reached it first: from { $node }, at { $time }. A node keeps
    the first version that it gets.
    .missing = It has not got payment { $payment } yet.
    .none = It has not got any payment yet.
reason-chain =
    It follows the longest valid chain that it has got. That has { reason-blocks }, and
    { $miner } mined the last one.
    .empty = Its chain is empty: it has not got a block that it could add.
    .secret = It keeps a chain of its own secret. That has { reason-blocks }.
    .published = At { $time } it published its secret chain.
    .longer =
        At { $time } it got a longer chain, with { $height } blocks against its { $old }, which ended
        in a block of { $miner }. For that it gave up { reason-replaced }.
    .as-long =
        At { $time } it changed to an equally long chain, which ended in a block of { $miner }. Some
        miners do so in a tie. For that it gave up { reason-replaced }.
    .behind = Other miners have a chain of { reason-blocks }, which has not reached it in full.
    .fork = Other miners have another chain, of { reason-blocks }, which is not longer.
reason-blocks =
    { $height ->
        [one] 1 block
       *[other] { $height } blocks
    }
reason-replaced =
    { $count ->
        [one] its last block
       *[other] its last { $count } blocks
    }
reason-payment =
    Its chain has { $version }, with { $depth ->
        [one] 1 confirmation
       *[other] { $depth } confirmations
    }.
    .missing = Payment { $payment } is not in its chain.
reason-merchant =
    As the merchant, it shipped the goods at { $time }, when { $version } had enough
    confirmations.
    .waits =
        As the merchant, it ships the goods when the payment is in its chain with { $count ->
            [one] 1 confirmation
           *[other] { $count } confirmations
        }.
    .unpaid = That version has left its chain, so the goods are not paid for.

story-gossip = Each keeps the version of a payment that it gets first, and passes it on.
    .end =
        { $count ->
            [0] There were no payments.
           *[other]
                The correct nodes received { $share } of the payments. They agreed on { $agreed } of
                { event-payments }.
        }
story-spread = Payment { $payment } has reached { $count } of { $n } nodes: { $counts }.

## The story of a lottery. These replace sentences of the same id without “lottery-”.

lottery-node-name = miner { $name }
lottery-node-list = miners { $list }
    .many = { $count } miners
lottery-story-participants =
    { $n ->
        [one] There is 1 miner.
       *[other] There are { $n } miners.
    }
lottery-story-faulty =
    { CAPITALIZE($nodes) } { $count ->
        [one] is the attacker.
       *[other] are the attacker.
    }
lottery-violation =
    .fork = { CAPITALIZE($first) } and { $last } have different confirmed blocks.
    .reversed = { CAPITALIZE($first) } had confirmed it, and gave it up.
    .merchant = The merchant has shipped, and loses.

## Sentences that only a lottery has.

story-lottery = Chance decides who mines the next block. The longest chain counts.
    .attacker =
        It has { $share } of the computing power{ $strategy ->
            [private] , and tries to spend a coin twice.
            [selfish] , and holds its blocks back to make those of others stale.
           *[other] {"."}
        }
story-block = { CAPITALIZE($node) } mines block { $height }, and sends it to the others.
    .secret = The attacker mines a block { $height } of its own, and keeps it secret.
story-fork =
    { CAPITALIZE($node) } mines a second block { $height }, beside that of { $rival }. The chain
    forks.
story-publication =
    The attacker publishes its secret chain up to block { $secret }. The public chain ends with
    block { $open }.
story-switch =
    { CAPITALIZE($nodes) } { $count ->
        [one] changes to a longer chain, and gives
       *[other] change to a longer chain, and give
    } up { $left ->
        [one] 1 block.
       *[other] { $left } blocks.
    }
story-payment =
    { $payment ->
        [only] the payment
       *[other] payment { $payment }
    }
    .block = Block { $height } has { story-payment } to the merchant, { $merchant }.
    .shipped =
        The merchant’s chain has { $confirmations ->
            [one] 1 confirmation
           *[other] { $confirmations } confirmations
        } of { story-payment }, so the merchant ships the goods.
    .reversed = In the merchant’s new chain, { story-payment } does not go to the merchant.
    .end =
        { $unpaid ->
            [0] The merchant is paid.
           *[other] The merchant is not paid for { $shipped ->
                [one] its goods.
               *[other] { $unpaid } of { $shipped } shipments.
            }
        }
story-chains =
    .same = All correct miners have the same chain, up to block { $height }.
    .confirmed = The correct miners agree on all confirmed blocks.
    .different = Of { $nodeCount } correct miners, at most { $same } share a chain.
    .attacker = The attacker has mined { $count } of the blocks.
    .secret = The attacker’s chain ends with block { $height }, and stays secret.
    .nobody = There is no correct miner.
    .no-blocks = No block was mined.
