## Proposals, coins and bounds

runs-fact-tosses = coins tossed
runs-bound-n-5f-1 = more than five nodes for each Byzantine one
runs-bound-n-2f-1 = more than two nodes for each crash

votes-key = circle: from a coin · frame: decided · no colour: faulty
ben-or-event-send = { event-send }
    .proposal = { CAPITALIZE($node) } proposed { $value } to { $peer }.
    .no-proposal = { CAPITALIZE($node) } proposed nothing ({ $value }) to { $peer }.
reason-proposals = In round { $round } it counts the proposals: { $proposals }.
    .value = { $count } for { $value }
    .empty = { $count } for no value
    .decides = That is enough to decide. So it decides { $value }.
    .adopts = That is enough to adopt a value, but not to decide. So it takes { $value }.
    .tosses = That is not enough to adopt a value. So it tosses a coin, which shows { $value }.

## The names of settings and of their values

param-variant = Protocol
    .byzantine = Ben-Or B (lies)
    .crash = Ben-Or A (crashes)
    .course = fixed thresholds (5 and 15)
param-coin = Coin
    .local = one for each node
    .common = one for all
param-miss = Messages that never arrive

## How it works. A word in brackets links to the glossary.

about-ben-or = { core-algorithms.ben-or }
    .summary = If messages may take any time and one node may crash, no algorithm without chance can
        always decide (the [flp:FLP] theorem). So the nodes toss [coin:coins] when the votes decide
        nothing.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: If all honest nodes start with the same value, the correct
        ones decide this value. This takes one round.
    .guarantee-3 = [termination:Termination]: Every correct node decides. This happens with
        probability 1. Chance decides how many rounds it takes.
    .assumption-1 = Protocol B tolerates f nodes that lie or crash, if n > 5f. Protocol A tolerates
        f nodes that crash, if n > 2f.
    .assumption-2 = Every message arrives at some time. It may take as long as it likes.
    .step-report = Phase 1. Each node sends its value to all and waits for n − f values. If more
        than (n + f) / 2 of them are v, it will propose v. If not, it will propose nothing (“?”).
        (Protocol A: more than n / 2.)
    .step-propose = Phase 2. Each node sends its proposal to all and waits for n − f proposals.
    .step-decide = If more than (n + f) / 2 proposals are v, the node decides v. (Protocol A: more
        than f.)
    .step-adopt = If at least f + 1 proposals are v, the node holds v in the next round. (Protocol
        A: at least one.)
    .step-toss = If there are fewer, the node tosses a coin. It holds the result in the next round.

question-coins = Why do the nodes toss coins?
    .answer = If messages may take any time and one node may crash, no algorithm without chance can
        always decide (Fischer, Lynch, Paterson 1985).
    .see = See the coins decide
