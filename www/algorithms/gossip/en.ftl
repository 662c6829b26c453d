## Many runs.

runs-question-gossip = How long does it take until the last node has heard?
runs-question-forks = How many blocks go stale if the network is slow?
runs-question-settled = How many blocks does it take until all keep one version of a payment?
runs-question-attacker = When does the attack pay? Where the points are above the dashed line.
runs-question-merchant = How often does the merchant lose its money?
runs-confirmations =
    .safe = Against { $power } of the power, the risk falls below 1 % at { $count ->
            [one] 1 confirmation
           *[other] { $count } confirmations
        }, by Rosenfeld’s formula for an ideal network.
    .beyond =
        Against { $power } of the power, even { $count } confirmations leave a risk of more than 1 %, by
        Rosenfeld’s formula for an ideal network.
    .never =
        Against { $power } of the power, no number of confirmations is enough: from 50 % on, an attacker
        who keeps mining catches up sooner or later.
runs-honest = if it were honest
runs-setting-power = attacker’s power
runs-setting-block-time = time for a block
runs-setting-confirmations = confirmations
runs-fact-faulty_blocks = attacker’s blocks in the chain
runs-fact-stale = stale blocks
runs-fact-forks = forks
runs-fact-shipped_lost = goods shipped without payment
    .is-0 = the merchant does not lose
    .is-1 = the merchant loses
    .is-open = the race was cut off
runs-fact-settled_blocks = blocks until all keep one version
runs-fact-last_heard_ms = ms until the last node hears
runs-fact-coverage_pm = payments received, per mille
runs-fact-tampered_pm = forged versions, per mille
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

payments-event-send = { CAPITALIZE($node) } sent { $message } to { $peer }.
payments-event-arrive = { CAPITALIZE($message) } from { $peer } arrived at { $node }.
payments-event-miss = { CAPITALIZE($node) } was down and missed { $message } from { $peer }.
payments-event-reject = { CAPITALIZE($node) } rejected { $message } from { $peer }, because it is not valid.
payments-event-withhold = { CAPITALIZE($node) } should have sent { $peer } { $message }, but sent nothing.
payments-event-decide = { CAPITALIZE($node) } stopped.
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
        [none] { CAPITALIZE($node) } read { $message } from { $peer }.
       *[other]
            { CAPITALIZE($node) } read { $message } from { $peer }, { $waited } after it arrived.
    }
payments-event-refuse = { CAPITALIZE($node) } was not connected to { $peer } and ignored { $message }.
payments-event-link = { CAPITALIZE($node) } connected to { $peer }.
payments-event-unlink = { CAPITALIZE($node) } ended its connection to { $peer }.
payments-event-produce =
    { $amountA ->
        [0] { CAPITALIZE($node) } made payment { $payment }.
       *[other] { CAPITALIZE($node) } made payment { $payment } and paid { $amountA }.
    }
    .conflict =
        { CAPITALIZE($node) } cheated: it made payment { $payment } in two versions. Version { $a }
        pays { $amountA }, version { $b } pays { $amountB }.
payments-event-skip = { CAPITALIZE($node) } did not pay, because it had too little money.
payments-event-store = { CAPITALIZE($node) } kept { $value } from { $peer }.
    .alone = { CAPITALIZE($node) } kept { $value }.
payments-event-mine = { CAPITALIZE($node) } mined { $block }.
payments-event-head = The chain of { $node } grew to { $block }.
payments-event-reorganise =
    { CAPITALIZE($node) } changed to another chain. { $round ->
        [one] 1 block of its old chain no longer counts.
       *[other] { $round } blocks of its old chain no longer count.
    }
payments-event-confirm =
    { CAPITALIZE($node) } confirmed { $value }, with { $round } { $round ->
        [one] confirmation
       *[other] confirmations
    }.
payments-event-reverse = { CAPITALIZE($node) } had confirmed { $value }, but its new chain lacks it.
payments-event-ship = The merchant ({ $node }) shipped the goods for { $value }.
payments-view-diagram = Payments

## Sentences that only payments have.

details-holder =
    .payments = Payments
    .region = Place
    .inbox = Unread messages
    .part = { $count } of { $all }
details-content = Contains
    .block = Contains
    .block_request = Asks for
    .listed = Lists
    .hop = Hop
    .forged = Forged. A node has changed what the client sent.
stage-count =
    .payment = payment { $payment } at { stage-honest-nodes }
    .versions = versions of the payment at { stage-honest-nodes }
    .payments = all payments at { stage-honest-nodes }

## The table of payments

table-title = Which node has which version?
lottery-table-title = Which miner has which version?
table-show-legend = What the table shows
table-show =
    .versions = Versions
    .balances = Balances
    .stores = Two nodes
table-stage-legend = Which versions the table shows
table-stage =
    .before = Received first
    .after = Confirmed
table-versions =
    True: the node has the same version as the client. False: it has another version. Empty: it does
    not have the payment.
lottery-table-versions =
    The version that each miner has { $stage ->
        [after] confirmed
       *[before] received first
    }. True: the client keeps this version in its own record, whichever it has sent.
table-legend =
    .balances =
        How much money the client has left after each payment, if the versions of this node are
        true.
    .stores = The payments of two nodes in the order in which they arrived.
table-node-head = Node
lottery-table-node-head = Miner
table-falses = False
table-record = Client’s record
table-balance = Balance
table-sum-false = False
table-sum-none = None
table-share = None, in percent
table-true = True
table-false = False
table-tampered = False, forged
table-empty = None
table-empty-key = none yet
table-overdraft-mark = overdraft
table-totals =
    Of { $cells } { $cells ->
        [one] cell
       *[other] cells
    }, { $falses } { $falses ->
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
table-payment-head = Payment
table-no-version = none

## The block tree. Texts inside a block have room for about ten letters.

blocks-genesis = genesis
blocks-by = by { $name }
blocks-more = +{ $count }
blocks-version = version { $letter }
blocks-pool = pool
blocks-builds = builds on
    .share = { $percent } build on it
blocks-payment = Payment { $name }:
blocks-legend = The longest chain counts.
    .win = has just won
    .dice = more power, more dice
    .dot = a miner, in the colour of its branch
    .secret = secret
    .merchant = pays the merchant
    .attacker = pays the attacker
    .confirmation = confirmation
    .stale = stale
    .hidden = Messages are not drawn.
blocks-miner =
    has { $share } of the computing power{ $isMining ->
        [true] , mines on { $secret ->
            [true] its secret block { $name }
           *[false] block { $name }
        }
       *[false] { "" }
    }
    .relay = gives its computing power to the pool
blocks-share =
    Attackers mined { $count } of { $all } { $all ->
        [one] block
       *[other] blocks
    } in the public chain
blocks-race =
    .equal = Secret chain: as long as the public one
    .ahead = Secret chain: leads by { $count }
    .behind = Secret chain: trails by { $count }
blocks-twice = same coin
blocks-confirmations =
    { $confirmations ->
        [one] 1 confirmation
       *[other] { $confirmations } confirmations
    }
blocks-merchant-waits = The merchant waits for { blocks-confirmations }, has { $depth }
    .short = The merchant waits: { $depth } of { $confirmations }
blocks-merchant-shipped = The merchant has shipped after { blocks-confirmations }
    .short = The merchant has shipped
blocks-merchant-down = The merchant is down
    .short = { blocks-merchant-down }
blocks-merchant-lost = The payment was reversed: the merchant loses
    .short = The merchant loses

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
stage-client = client
stage-undelivered = lost, ignored or missed
    .short = lost, missed
stage-rejected = rejected
stage-payment = payment { $letter }
    .forged = forged payment
    .signature = signature for { $letter }
stage-request = connects or asks
stage-pie = how many payments it has
stage-complete = all nodes are connected to all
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
event-block = block { $name }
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
    It follows the longest valid chain that it has got. That ends with block { $name }, which
    { $miner } mined.
    .empty = Its chain is empty: it has not got a block that it could add.
    .secret = Its chain is still secret, and ends with block { $name }.
    .switch = At { $time } it { story-switch.change }.
    .relay = It only passes blocks on. Its power belongs to its pool.
    .own-branch = But it mines a branch of its own, on block { $name }.
    .picked = It still mines on block { $name }, which it chose when it began to wait.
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
                The { story-honest } nodes received { $share } of the payments. They agreed on { $agreed } of
                { event-payments }.
        }
story-spread = Payment { $payment } had reached { $count } of { $n } nodes: { $counts }.

## The story of a lottery. These replace sentences of the same id without “lottery-”.

lottery-node-name = miner { $name }
lottery-node-list = miners { $list }
    .many = { $count } miners
lottery-story-participants =
    { $n ->
        [one] There is 1 miner.
       *[other] There are { $n } miners.
    }
lottery-name-run =
    { $algorithm }: { $n } { $n ->
        [one] miner
       *[other] miners
    }{ $faulty ->
        [0] { "" }
        [one] , with an attacker
       *[other] , with { $faulty } attackers
    }
lottery-stage-byzantine = attacker
lottery-details-role =
    .faulty = Attacker
lottery-reason-faulty = An attacker controls it.
lottery-event-corrupt = { CAPITALIZE($node) } became an attacker.
lottery-fault-edited =
    .corrupt = { CAPITALIZE($node) } becomes an attacker
lottery-fault-make-now =
    .faulty = Make it an attacker now
lottery-fault-make-start =
    .faulty = Make it an attacker
lottery-violation =
    .fork = { CAPITALIZE($first) } and { $last } did not confirm the same blocks.
    .reversed = { CAPITALIZE($first) } had confirmed it, and gave it up.
    .merchant = The merchant had already shipped.

## Sentences that only a lottery has.

story-lottery = Chance decides who mines the next block. The longest chain counts.
    .attacker = { CAPITALIZE($nodes) } is the attacker. { story-lottery.power }
    .rivals =
        { CAPITALIZE($nodes) } are attackers. Together they have { $share } of the computing power, but
        each mines for itself.
    .power =
        It has { $share } of the computing power{ $strategy ->
            [private] , and tries to spend a coin twice.
            [selfish] , and holds its blocks back to make those of others stale.
           *[other] {"."}
        }
    .pool =
        { CAPITALIZE($nodes) } are one attacker: a pool, in which { $node } mines for all.
        { story-lottery.power }
story-status =
    The longest public chain has { $height ->
        [one] 1 block
       *[other] { $height } blocks
    }.
    .gossip = The { story-honest } nodes have { $share } of the payments.
story-block = { CAPITALIZE($node) } won block { $name }.
    .secret = { CAPITALIZE($node) } won block { $name }, and kept it secret.
    .given = { CAPITALIZE($node) } got a head start: the secret block { $name }.
story-fork =
    { CAPITALIZE($node) } won block { $name } { $isUnaware ->
        [true] before it knew of
       *[false] beside
    } block { $first } of { $rival }. The chain forked.
story-publication =
    { CAPITALIZE($node) } published its secret chain up to block { $name }. { $isInvalid ->
        [true] That is not valid: it has a payment twice.
       *[false] The public chain had { $height ->
            [one] 1 block.
           *[other] { $height } blocks.
        }
    }
story-switch = { CAPITALIZE($nodes) } { story-switch.change }.
    .change =
        changed to { $isLonger ->
            [true] a longer
           *[false] an equally long
        } chain, and gave up { $depth ->
            [one] block { $name }
           *[other] { $depth } blocks
        }
story-payment =
    { $payment ->
        [only] the payment
       *[other] payment { $payment }
    }
    .block = Block { $name } has { story-payment } to the merchant, { $merchant }.
    .shipped =
        The merchant’s chain had { $confirmations ->
            [one] 1 confirmation
           *[other] { $confirmations } confirmations
        } of { story-payment }, so the merchant shipped the goods.
    .reversed = In the merchant’s new chain, { story-payment } did not go to the merchant.
    .end =
        { $unpaid ->
            [0] { $wasUnpaid ->
                [true] The merchant lost a payment for a while, but is paid in the end.
               *[false] The merchant is paid.
            }
           *[other] The merchant is not paid for { $shipped ->
                [one] its goods.
               *[other] { $unpaid } of { $shipped } shipments.
            }
        }
    .back = The merchant changed to a chain in which it got { story-payment } again.
    .settled =
        It took { $count ->
            [one] 1 mined block
           *[other] { $count } mined blocks
        } until all { story-honest } miners kept version { $version } of { story-payment }.
story-chains =
    .same = All { story-honest } miners have the same chain, up to block { $name }.
    .confirmed = The { story-honest } miners agree on all but the newest blocks.
    .different =
        { $same ->
            [one] Each { story-honest } miner has a different chain.
           *[other] Of { $nodeCount } { story-honest } miners, at most { $same } share a chain.
        }
    .secret =
        { $count ->
            [one] 1 block
           *[other] { $count } blocks
        } stayed secret.
    .nobody = There is no { story-honest } miner.
    .no-blocks = No block was mined.
