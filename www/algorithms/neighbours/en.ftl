## Many runs.

runs-question-votes = How many rounds do the nodes need to agree?
    .lasting = How often do the honest nodes agree? If there are faulty nodes, the agreement must
        still hold { $rounds } rounds later.
    .listed = How often does A win with these initial values?
    .sampled = How does A’s probability of winning depend on its initial share?
    .counted = How does A’s probability of winning depend on how many nodes start with A?
    .noise = How large is the final majority if nodes sometimes adopt a random value?
runs-proportional = the voter model predicts probability = initial share, if all runs finish
runs-setting-neighbours-values = values
runs-setting-shares = initial share of A, placed at random
runs-setting-neighbours-t = liars
runs-setting-counts = nodes that start with A
runs-setting-noise = noise
runs-setting-degree = neighbours per node
runs-fact-winner = the most common value at the end
    .is = { $value } is the most common value at the end
    .is-vacuous = several values are equally common at the end
    .is-open = unfinished
runs-fact-lost_rounds = rounds in which agreement was lost again
runs-fact-stuck_period = length of the cycle (rounds)
runs-fact-stuck_since = round in which the cycle began
runs-fact-wrong_stops = nodes that decided against the majority
runs-fact-winner_pm = nodes with the most common value (per 1,000)
## The table of nodes by rounds.

votes-diagram = The value of each node after each round
    .note =
        The value of each node after each round, and how many honest nodes hold the most common
        values.
    .without-counts = The value of each node after each round.
    .click = Choose a cell to jump to that moment.
    .liars = A cell without a colour shows what a liar last said, not its value.
    .skipped = A narrow cell means that the node did not get a turn to vote in that round.
    .some = Only { $count } of the { $n } nodes fit in the table.
neighbours-graph-node =
    { $node } holds { $value }. { $count ->
        [0] It has no neighbours
        [one] Its only neighbour is { $neighbours }
       *[other] Its neighbours are { $neighbours }
    }.
exam-chance = This question cannot be solved by hand, because the run is randomised. It involves
    coin tosses, random neighbours, a random voting order or noise.
exam-rounds =
    .early = The solution would show the run only up to this moment, so some rounds would be
        missing. Go to the end of the run.
    .late = The table has room only for the latest rounds, so the solution would not show the first
        ones. Choose an earlier moment.
exam-vote =
    Fill in the values after each round. You may stop when all nodes agree or a row repeats.
    { $update ->
        [sync] All nodes vote at the same time, using the values from the previous round.
       *[in_place] In each round, the nodes vote in the order { $order }, and a new value takes
            effect immediately.
    } A node counts the values of its neighbours{ $own_vote ->
        [on] {" "}and its own value.
       *[off] , but not its own value.
    } { $rule ->
        [strict] If a value has more than half of the votes, the node adopts it. Otherwise it keeps
            its current value.
        [two_thirds] If a value has at least two thirds of the votes, the node adopts it. Otherwise
            it keeps its current value.
       *[plurality] It adopts the most common value. In a tie, { $tie ->
            [own] it keeps its value.
            [lowest] it adopts the tied value that comes first in the alphabet.
           *[first] it follows the lowest-numbered neighbour that has a tied value.
        }
    } { $stop ->
        [decided] It stops voting once its value has not changed in its last { $stable } turns.
       *[agreed] {""}
    } { $liars ->
        [0] {""}
       *[other] A node with a mask always reports its initial value.
    } { $edges ->
        [all] All nodes are neighbours.
       *[other] Edges: { $edges }.
    }

## The controls above the stage.

param-neighbours-t = Liars
param-neighbours-faulty = Liar IDs
param-neighbours-strategy = What liars do
control-asked = Whom to ask
    .all = all neighbours
    .all-own = all, plus itself
    .voter = voter model
    .two-choices = 2-choices
    .three-majority = 3-majority
    .other =
        { $sample } at random{ $own_vote ->
            [on] , plus itself
           *[off] {""}
        }

## The messages of phase 2.

votes-view-diagram = Votes
details-no-messages = A run this large records only the nodes’ values. To see messages and lies, or
    to add or search for faults, choose at most 256 nodes.

## What a node hears, the table of nodes by rounds, and the buttons over the stage

neighbours-asked = asked { $who }
neighbours-noise = noise: a random value
neighbours-flaw =
    .lie = { CAPITALIZE($who) } lied.
    .altered =
        The { $count ->
            [one] vote from { $who } was
           *[other] votes from { $who } were
        } altered or forged.
    .outdated =
        The { $count ->
            [one] vote from { $who } was
           *[other] votes from { $who } were
        } out of date.
neighbours-down =
    { CAPITALIZE($who) } { $count ->
        [one] was down, so its last vote counted.
       *[other] were down, so their last votes counted.
    }
neighbours-keeps =
    { $outcome ->
        [tie] tie: keeps { $is }
       *[other] keeps { $is }
    }
neighbours-takes =
    { $outcome ->
        [tie] tie: takes { $is }
       *[other] takes { $is }
    }
neighbours-tie =
    .first = In a tie, the lowest-numbered neighbour wins.
    .own = In a tie, the node keeps its value.
    .random = A tie is broken at random.
    .lowest = In a tie, the first letter wins.
neighbours-too-few = No value has { story-enough }.
votes-said = what a liar last said (≠: different values)
    .short = sent different values
neighbours-node = node
neighbours-start = start
neighbours-round = round { $round }
neighbours-rounds = round
neighbours-fixed-point = Fixed point
neighbours-cycle = Cycle of period 2
neighbours-input = starts with
neighbours-move =
    .inputs = Change its initial value
    .faulty = Switch between liar and honest node
neighbours-drag = Drag between nodes to add or remove an edge
neighbours-no-drag = You can edit edges with up to { $max } nodes
neighbours-remove-edge = Remove the edge { $from }–{ $to }
pick-edges = Edges…
    .hint = Select nodes (arrow keys, Enter): { $nodes }.
    .done = Add or remove

## The field

field-shares = Share of the nodes
    .short = Shares
field-neighbours =
    { $count ->
        [0] It has no neighbours.
       *[other] Its neighbours: { $parts }.
    }
    .asked = In round { $round }, it asked { $parts }.
    .part =
        { $state ->
            [liar] { $count } { $count ->
                [one] liar
               *[other] liars
            }
            [crashed] { $count } crashed
           *[other] { $count } × { $letter }
        }
field-caption =
    .complete = all nodes are neighbours
    .grid = adjacent squares are neighbours
    .torus = adjacent squares are neighbours, also across borders
    .ring = the ring winds back and forth, row by row
    .other = the layout does not show who is a neighbour
    .network = { $n } nodes and { $edges } edges
neighbours-resting =
    { $own ->
        [on] received or own vote
       *[off] received vote
    }
neighbours-sole-receiver = only the votes for { $node } are shown
neighbours-travelling = on its way
neighbours-border = bold: values differ
neighbours-turn = round { $round }, turn { $turn }
neighbours-skipped = node did not vote
neighbours-sample = was asked
field-brush = Drag to paint

## The story and events

story-enough =
    { $rule ->
        [strict] more than half of the votes
        [two_thirds] at least two thirds of the votes
       *[plurality] the most votes
    }
story-sample =
    { $sample } random { $sample ->
        [one] neighbour
       *[other] neighbours
    } on each turn. It adopts the value with { story-enough }.
story-rule =
    .majority = Each node hears all the others and adopts the value with { story-enough }.
    .neighbours = Each node hears only its neighbours and adopts the value with { story-enough }.
    .sampled =
        Every node { $own_vote ->
            [on] asks itself and { story-sample }
           *[off] { $sample ->
                [one] copies the vote of one random neighbour on each turn.
               *[other] asks { story-sample }
            }
        }
    .ben-or = In each round, a node proposes a value if it has heard that value often enough. If it
        receives too few such proposals, it tosses a coin.
story-noise = This run has noise: on each turn, a node has a { $chance } chance of adopting a random
    value.
    .ending = With noise, no result counts as final, so the verdicts stay open.
story-running =
    { $hasCrash ->
        [true] the honest nodes still running
       *[false] the honest nodes
    }
story-round =
    In round { $round }, { $changed ->
        [one] 1 node changed its value
       *[other] { $changed } nodes changed their values
    }. The count is now { $counts }.
story-votes = { story-votes.when }, { story-running } hold { $counts }{ story-votes.decided }
    .when =
        { $round ->
            [0] At the start
           *[other] { $isSync ->
                [true] After round { $round }
               *[false] In round { $round }
            }
        }
    .decided =
        { $decided ->
            [0] {"."}
            [one] , and 1 has decided.
           *[other] , and { $decided } have decided.
        }
story-values = { $size } different values
votes-story-wrong =
    .convergence =
        { $end ->
            [cycle] The nodes are stuck and will never agree.
            [rounds] After { story-rounds }, the nodes still disagree.
           *[other] In the end, the nodes still disagree.
        }
story-ring = Each node’s two neighbours either agree or tie, so it always copies the lower-numbered
    one.
story-observer =
    The observer ended the run without checking whether faulty nodes could undo the agreement later.
ben-or-story-votes = Now { story-running } hold { $counts }{ story-votes.decided }
votes-event-unanimous = After round { $round }, an observer saw that the nodes agreed on { $value }.
    The nodes were not told.
neighbours-story-faulty =
    { CAPITALIZE($nodes) } { $strategy ->
        [crash] may crash.
        [silent] { $count ->
            [one] is silent.
           *[other] are silent.
        }
        [honest] { $count ->
            [one] is faulty.
           *[other] are faulty.
        }
       *[other] { $count ->
            [one] is a liar.
           *[other] are liars.
        }
    }
neighbours-stage-byzantine = liar
neighbours-details-role =
    .faulty = Liar
neighbours-reason-faulty = It is a liar (a Byzantine node), so it may report a different value and
    does not have to agree.
neighbours-event-corrupt =
    { CAPITALIZE($node) } became { $strategy ->
        [crash] faulty
       *[other] a liar
    }.
votes-event-restore = { CAPITALIZE($node) } became honest, but still counts as faulty.
neighbours-fault-edited =
    .corrupt =
        { CAPITALIZE($node) } becomes { $strategy ->
            [stubborn] stubborn
           *[other] a liar
        }
neighbours-fault-make =
    .faulty = Make it a liar
neighbours-stubborn = Stubborn
    .tooltip = A stubborn node is a liar that sends its initial value for the whole run. All liars
        share one strategy, so any other liars become stubborn too.
votes-neutral =
    .not_most_common = A less common value won
votes-violation =
    .not_most_common =
        { $faulty ->
            [0] { $one } won, although more nodes started with { $other }.
           *[other] { core-violation.not_most_common }
        }

## Why a node holds its value

reason-neighbours = Neighbours: { $who }.
    .votes = Received votes: { $votes }.
reason-vote =
    In round { $round }, { $count ->
        [0] it receives no votes
       *[other] { $votes }
    }.
    .sampled =
        In round { $round }, it asks { $asked }{ $count ->
            [0] , but receives no votes
           *[other] {"."} { CAPITALIZE($votes) }
        }.
    .times =
        { $who } { $times ->
            [1] once
            [2] twice
           *[other] { $times } times
        }
    .silent = It has received no vote from { $who }.
    .own = Its own value, { $value }, also counts as a vote.
    .noise = In round { $round }, it is affected by noise, so it ignores the votes and adopts a
        random value.
    .last-noise = It last changed its value in round { $round }, when it adopted a random value
        because of noise.
    .stubborn = It is stubborn, so it ignores the votes that it receives.
    .keeps = So it keeps { $is }.
    .changes = So it changes from { $was } to { $is }.
    .unchanged = It has kept its initial value, { $input }.
    .last-change =
        It last changed its value in round { $round }{ $isSampled ->
            [true] , when it asked { $asked }
           *[false] {""}
        }.
    .decided = It has decided on this value.
reason-rule = { $value } has { story-enough }: { $count } of { $all }.

## The names of settings and of their values

param-positions = Node positions
param-update = Nodes vote
    .in_place = one by one
    .sync = at the same time
    .random = one by one, picked at random
param-own_vote = Own vote
    .on = counts
    .off = does not count
param-sample = Random neighbours to ask
param-noise = Noise
param-stable = Rounds without a change

## How it works. A word in brackets links to the glossary.

about-majority = { core-algorithms.majority }
    .summary = Every node sends its value to all the others, and then adopts the value that most
        nodes hold.
    .guarantee-1 = If each node sends the same value to everyone, all nodes agree after one [round],
        unless there is a [tie].
    .guarantee-2 = If a liar (a Byzantine node) sends different values to different nodes, nothing
        is guaranteed.
    .assumption-1 = Every node can reach every other node, and every message arrives within one round.
    .step-tell = Every node sends its current value to all the others.
    .step-choose = Each node counts the values it received and adopts the one with enough votes.
        Depending on the rule, that means more than half of the votes, more than any other value, or
        at least two thirds. A separate rule breaks a [tie].
    .step-stop = The vote ends when an [oracle:observer] sees that all honest nodes hold the same
        value. Alternatively, each node stops once its value has not changed for a few rounds, but
        that may be too early.

about-neighbours = { core-algorithms.neighbours }
    .summary = Every node hears only from its neighbours and follows their majority.
    .guarantee-1 = In general, nothing is guaranteed. The result depends on how the nodes are
        connected and on the order in which they vote.
    .guarantee-2 = Suppose there are only two values, and the run has no faults, noise or coin
        tosses. If all nodes vote at the same time and count all their neighbours, the values
        eventually stop changing or alternate between two states.
    .guarantee-3 = Suppose all nodes vote at the same time on a connected graph without faults or
        noise. In the voter model, the probability that a value wins is then its initial share of the nodes,
        with each node weighted by its degree (Hassin and Peleg). The exception is a bipartite
        graph, such as a grid, whose two sides can keep swapping values forever. This can also
        happen with 2-choices and 3-majority.
    .guarantee-4 = Suppose the graph is large and complete, there are only two values, and the run
        has no faults or noise. A clear majority then almost always wins within O(log n) rounds,
        both with 2-choices (Cooper et al.) and with 3-majority (Becchetti et al.).
    .assumption-1 = Every message arrives within one [round].
    .step-tell = Each node sends its value to its neighbours. If the nodes vote one by one, later
        nodes already see the new values of earlier ones. If they all vote at the same time, they
        see the values from the previous round. { story-last-vote }
    .step-choose = Each node adopts the value that enough of its neighbours hold, and a separate
        rule breaks a [tie]. Alternatively, a node can ask just a few neighbours, chosen at random
        in each round. A neighbour that is chosen twice counts twice. In the voter model, the node
        copies one neighbour. In 2-choices, it asks two and adopts their value if they agree. In
        3-majority, it asks three and adopts the most common value, or picks one at random if all
        three differ. If the run has noise, a node sometimes ignores the votes and adopts a random
        value.
    .step-stop = The vote ends when an [oracle:observer] sees that all honest nodes hold the same
        value. The nodes themselves cannot see this, and liars (Byzantine nodes) might still break
        the agreement later. Alternatively, each node stops once its value has not changed for a
        while, but that may be too early. If the run has noise, the vote continues even when the
        nodes agree.

question-rounds = How many rounds does it take to agree?
    .answer = A majority vote among all nodes takes one round, provided there is no tie and each
        faulty node tells everyone the same thing. Among neighbours, it depends on the graph: the
        nodes may agree after two rounds, or never. Ben-Or’s algorithm is randomised, so it may take
        one round or a great many.
    .see = See agreement in two rounds

question-stopping = How does a node know when to stop?
    .answer = It cannot know for sure, because only an outside observer sees all nodes at once. A
        node can stop once its value has not changed for a few rounds, but that may be too early.
    .see = Let every node stop on its own
