## Many runs

runs-question-forks = How many blocks go stale if the network is slow?
runs-question-settled = How many blocks does it take until all keep one version of a payment?
runs-question-attacker = Does the attacker get a larger share of the blocks than it has of the power?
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
runs-power-share = its share of the power
runs-setting-power = attacker’s power
runs-setting-block_time = time for a block
runs-setting-confirmations = confirmations
runs-fact-faulty_blocks = attacker’s blocks in the chain
runs-fact-stale = stale blocks
runs-fact-forks = forks
runs-fact-shipped_lost = goods shipped without payment
    .is-0 = the merchant does not lose
    .is-1 = the merchant loses
    .is-open = the race was cut off
runs-fact-settled_blocks = blocks until all keep one version
runs-formula-rosenfeld = Rosenfeld’s formula
    .note =
        Rosenfeld (2014). As in these runs, the attacker starts one block ahead and has time to
        catch up.
runs-formula-eyal-sirer = Eyal and Sirer’s formula
    .note = Eyal and Sirer (2014), equation 8, with the power and the ties of these runs.
runs-formula-power = its share of the power
    .note = An honest miner’s share of the blocks is its share of the computing power.

## The controls above the stage

control-miners = Miners
param-lottery-strategy = Attacker
    .none = none
    .selfish = selfish miner
    .private = spends twice
    .withhold = keeps its blocks
    .silent = stays silent
    .honest = mines honestly
control-power = Attacker’s power
control-block-time = Time for a block
control-confirmations = Confirmations

## The tree of blocks. Texts inside a block have room for about ten letters.

blocks-genesis = genesis
blocks-by = by { $name }
blocks-more = +{ $count }
    .long =
        { $count } more { $count ->
            [one] block
           *[other] blocks
        }
blocks-version = version { $letter }
    .only = payment
blocks-pool = pool
blocks-builds = builds on
    .share = { $percent } build on it
blocks-payment = Payment { $name }:
payments-view-tree = Block tree
worksheet-stale = Is block { $block } stale?
    .link = Block { $block } follows block { $parent }.
    .reason =
        The longest chain is { $chain }, and block { $block } is { $answer ->
            [stale] not in it
           *[kept] in it
        }.
    .large = The tree is too large. Allowed: a height of { $height }, and { $lanes } branches side by side.
worksheet-stale-choice =
    .stale = stale
    .kept = not stale
exam-forks = Which blocks are stale?
    .long = This is no fair question: the figure has no room for all blocks. Choose an earlier moment.
    .open = This is no fair question: a fork is still open, and the tree does not show which branch
        each miner follows. Choose another moment.
lottery-check-others = Nothing failed with your choice of attackers, so the search went on with its own.
blocks-hint =
    .dice = press dice: the miner wins
    .win = Let it win a block
    .split = Split the network here
    .heal = Heal the network
blocks-legend = The longest chain counts.
    .summary = Red blocks are the attacker’s. Those below the chain are not in it.
    .win = newest winner
    .dice = more power, more dice
    .split = split the network
    .dot = miner, coloured by branch
    .secret = secret
    .merchant = pays the merchant
    .attacker = pays the attacker
    .confirmation = confirmation
    .stale = stale
    .hidden = Messages are not drawn.
blocks-power = { $percent } power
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
    } in { $hasLonger ->
        [true] their longer chain, which wins once the others get it
       *[false] the public chain
    }
blocks-strip =
    The whole chain: { $count } { $count ->
        [one] block
       *[other] blocks
    }
    .newest = Only the newest blocks, from height { $first }
blocks-stale = Stale blocks: { $count }
    .whose = Stale blocks: { $honest } by honest miners, { $attackers } by attackers
blocks-bars =
    .power = Attackers’ power: { $percent }
    .chain = Their part of the chain: { $percent }
    .secret = with secret chain: { $percent }
blocks-race =
    .equal = Secret chain: as long as the public one
    .ahead = Secret chain: leads by { $count }
    .behind = Secret chain: trails by { $count }
    .past = Mined in secret
blocks-twice = same coin
blocks-merchant =
    .name = The merchant ({ $miner })
    .waits = Waiting: { $depth } of { $needed }
    .shipped = Shipped
    .down = Closed
    .diverted = No sale
    .lost = Shipped, unpaid

stage-merchant = merchant

## The view “Blocks”

hashes-about =
    A block’s hash is the SHA-256 of its contents, and must start with 000. To save time, the run
    draws its winners at random, unless they were set by hand. These nonces are found afterwards.
    .copy = You edit a copy, so the run stays as it is.
hashes-editing = You are editing a copy of the run’s blocks.
hashes-none = No block has been mined so far.
hashes-limit = Hashes are computed only up to height { $max }.
hashes-around = Around block
hashes-newest = newest
hashes-block =
    Block { $name }{ $isSecret ->
        [true] , secret
       *[false] { "" }
    }
hashes-origin = height { $height } · { $miner } · { $time }
hashes-parent =
    { $height ->
        [1] Start of chain
       *[other] Hash of block { $name }
    }
hashes-field =
    .payments = Payments
    .nonce = Nonce
    .hash = Own hash
hashes-verdict =
    .valid = ✓ Starts with 000.
    .target = ✗ Does not start with 000.
    .link = ✗ Broken link: block { $name } has changed.
    .ancestor = ✗ Follows an invalid block.
    .nonce = ✗ The nonce must be a whole number from 0 to { $max }.
hashes-mine = Mine
hashes-tries =
    Found after { $tries ->
        [one] 1 try.
       *[other] { $tries } tries.
    }
hashes-invalid =
    In your copy, { $count ->
        [0] all blocks are valid.
        [one] 1 block is invalid.
       *[other] { $count } blocks are invalid.
    }
hashes-reset = Reset
hashes-verify = Verify
hashes-copy = Copy command
hashes-copied =
    { $isCopied ->
        [true] The command is copied. Paste it into a terminal.
       *[false] The browser does not allow copying. Select the command, and copy it yourself.
    }
hashes-progress = Earlier blocks
hashes-continue = Continue

## A lesson step in which the user chooses the winners

blocks-winners = Give the next block to
    .hint = After the shipment, a longer secret chain is published for you. You may also publish sooner.
    .diverted =
        Too early! The merchant has not shipped, and now sees the coin go to somebody else. Undo, or
        start over.

## These override the translations that have the same key without “lottery-”.

lottery-table-title = Which miner has which version?
lottery-table-versions =
    The version that each miner has { $stage ->
        [after] confirmed
       *[before] received first
    }. A pays the merchant, and B somebody else. True: the client keeps this version in its own
    record, whichever it has sent.
lottery-table-node-head = Miner
lottery-node-name = miner { $name }
lottery-node-list = miners { $list }
    .many = { $count } miners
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
    .win = { CAPITALIZE($node) } wins a block
    .publish = { CAPITALIZE($node) } publishes its secret chain
lottery-fault-make =
    .faulty = Make it an attacker
lottery-story-undelivered = Payment { $payment } did not spread to any miner.
lottery-story-wrong =
    .no_double_spend = The merchant was cheated: a coin was spent twice.
lottery-violation =
    .fork = { CAPITALIZE($first) } and { $last } did not confirm the same blocks.
    .reversed = { CAPITALIZE($first) } gave it up.
    .merchant = The merchant had already shipped.

## Events and messages about blocks

event-win = { CAPITALIZE($node) } was chosen to win { $block } for the pool of { $peer }.
    .alone = { CAPITALIZE($node) } was chosen to win { $block }.
event-publish = The pool of { $node } was told to publish its secret chain.
    .alone = { CAPITALIZE($node) } was told to publish its secret chain.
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
details-type-block = A block
details-type-block_request = A request for a block

event-block = block { $name }
    .unknown = a block

## Why a miner has its chain

reason-chain =
    It follows the longest valid chain that it has got. That ends with block { $name }, which
    { $miner } mined.
    .empty = Its chain is empty: it has not got a block that it could add.
    .secret = Its chain is still secret, and ends with block { $name }.
    .switch = At { $time } it { story-switch.change }
        The branch from block { $winner } of { $miner } { $isLonger ->
            [true] to block { $tip } of { $tipMiner } replaced
           *[false] replaced
        } { $depth ->
            [one] block { $name }
           *[other] { $depth } blocks
        }.
    .relay = It only passes blocks on. Its power belongs to its pool.
    .own-branch = But it mines a branch of its own, on block { $name }.
    .picked = It still mines on block { $name }, which it chose when it last won or began to wait.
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
        As the merchant, it ships the goods only when version A, which pays it, is in its chain with
        { $count ->
            [one] 1 confirmation
           *[other] { $count } confirmations
        }.
    .unpaid = That version has left its chain, so the goods are not paid for.

## The Story

story-lottery = Chance decides who mines the next block, and the longest chain counts.
    .attacker = { story-lottery.power } It is { $nodes }.
    .rivals =
        { CAPITALIZE($nodes) } are attackers. Together they have { $share } of the computing power, but
        each mines for itself.
    .power =
        The attacker has { $share } of the computing power{ $strategy ->
            [private] , and tries to spend a coin twice.
            [selfish] , and holds blocks back to make others stale.
           *[other] {"."}
        }
    .pool =
        { story-lottery.power } It is a pool of { $nodes }, in which { $node } mines for all.
    .luck = Even with all assumptions met, a lucky minority can win.
    .threat = If published, an attacker’s longer chain would replace public blocks.
    .never = This kind of attacker never publishes.
story-status =
    The longest public chain has { $height ->
        [one] 1 block
       *[other] { $height } blocks
    }.
story-block = { CAPITALIZE($node) } won block { $name }.
    .secret = { CAPITALIZE($node) } won block { $name }, and kept it secret.
    .given = { CAPITALIZE($node) } got a head start: the secret block { $name }.
story-fork =
    { CAPITALIZE($node) } won block { $name } { $isUnaware ->
        [true] before it knew of
       *[false] beside
    } block { $first }, so the chain forked.
story-publication =
    { CAPITALIZE($node) } published its secret chain up to block { $name }.
story-switch = { CAPITALIZE($nodes) } { story-switch.change }{ $depth ->
        [one] { "" }
       *[other] { " " }That replaced { $depth } blocks.
    }
    .change =
        changed to { $isLonger ->
            [true] a longer chain: { $height } blocks instead of { $oldHeight }
           *[false] an equally long chain
        }.
story-payment =
    { $payment ->
        [only] the payment
       *[other] payment { $payment }
    }
    .block = Block { $name } has { story-payment } to the merchant.
    .shipped =
        The merchant shipped after { $confirmations ->
            [one] 1 confirmation
           *[other] { $confirmations } confirmations
        }{ $payment ->
            [only] {"."}
           *[other] {" "}of payment { $payment }.
        }
    .reversed = The merchant lost { story-payment }.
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
    .diverted =
        The merchant shipped nothing for { $count ->
            [one] 1 payment
           *[other] { $count } payments
        } that went to somebody else, which is no violation.
    .stranded = Payment { $payment } is not in the merchant’s chain. Gossip spread it only to { $nodes }.
    .back = The merchant got { story-payment } back.
    .settled =
        It took { $count ->
            [one] 1 mined block
           *[other] { $count } mined blocks
        } until all { story-honest } miners kept version { $version } of { story-payment }.
story-chains =
    .same = All { story-honest } miners have the same chain, up to block { $name }.
    .confirmed = The { story-honest } miners agree on all but the newest blocks.
    .behind = The { story-honest } miners are on one branch, but some lag behind.
    .different =
        { $same ->
            [one] Each { story-honest } miner has a different chain.
           *[other] Of { $nodeCount } { story-honest } miners, at most { $same } share a chain.
        }
    .secret =
        In the end, { $count ->
            [one] 1 block
           *[other] { $count } blocks
        } stayed secret.
    .nobody = There is no { story-honest } miner.
    .no-blocks = No block was mined.

## The names of settings and of their values

param-draw = Blocks are mined
    .exponential = at any time
    .normal = after normally distributed times
    .slots = in time slots
param-block_time = Time between blocks
param-power = Computing power
param-winners = Blocks per time slot
param-leader = Who may mine
    .any = all nodes
    .honest = honest nodes only
param-confirmations = Final after
param-gamma = Miners who follow the attacker
param-blocks = Ends at chain length

## How it works. A word in brackets links to the glossary.

about-lottery = { core-algorithms.lottery }
    .summary = The nodes do not vote. Chance decides which node adds the next [block] to the chain,
        and every node follows the longest chain.
    .guarantee-1 = A payment is less likely to be reversed with every block after it. It is never
        impossible.
    .guarantee-2 = A chain puts its payments in one order, and has only one [version] of each.
    .assumption-1 = The honest nodes have more than half of the computing power.
    .assumption-2 = There is much more time between two blocks than a block needs to reach all
        nodes. If not, there are many [fork:forks].
    .assumption-3 = This model leaves out Bitcoin’s difficulty adjustment, Merkle trees, transaction
        outputs and fees. It draws the winners at random, and finds the nonces afterwards.
    .step-mine = A node mines a block: it adds the payments that it has in a new block at the end of
        its chain.
    .step-spread = The nodes pass the block on. A node that lacks the blocks before it asks the
        sender for them. So it catches up after a partition or a crash.
    .step-choose = Every node continues the longest chain that it has. If a node mines a block
        before it hears of the last one, there is a [fork]. If a node changes to a longer chain,
        this is a reorganisation.
    .step-pay = If a client pays, its payments spread by [gossip].
    .step-confirm = A payment counts as final after some [confirmation:confirmations]. Then the
        merchant ships the goods, but only for version A, because version B pays somebody else. An
        attacker that spends twice mines B in secret, and publishes it only after the shipment.
    .step-link = Only with network=p2psimpy: the nodes connect with hello messages and check their
        connections with pings. A node ends a connection while no answer comes.

question-confirmations = How many confirmations are enough?
    .answer = It depends on the attacker’s share of the computing power. With a tenth of it, six
        confirmations leave a chance of less than one in a thousand. With half of it, no number is
        enough. The table in Nakamoto’s paper is an approximation, and can be too low: with 30 % of
        the power and 10 confirmations it says 4.2 %. The exact result is 6.5 % (Rosenfeld). As in
        these runs, Rosenfeld gives the attacker a head start of one block. Nakamoto gives it none,
        but counts catching up as a win.
    .see = See a double spend
