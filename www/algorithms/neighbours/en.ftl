## Many runs.

runs-question-votes = How many rounds do the nodes need to agree?
    .lasting = How often do the honest nodes agree? With faulty nodes, they must still agree { $rounds } rounds later.
    .listed = How often does A win from these starting values?
    .sampled = How does the chance that A wins depend on its starting share?
runs-proportional = chance = starting share, as in the voter model if all runs finish
runs-setting-values = values
runs-setting-shares = starting share of A, placed at random
runs-setting-liars = liars
runs-setting-degree = random neighbours
runs-fact-winner = the most common value at the end
    .is = { $value } is the most common value at the end
    .is-vacuous = several values are equally common at the end
    .is-open = unfinished
runs-fact-winner_pm = nodes with the most common value, per mille
## The table of nodes by rounds.

votes-diagram = The value of each node after each round
    .note =
        The value of each node after each round, and how many honest nodes hold the most common
        values.
    .without-counts = The value of each node after each round.
    .click = Choose a cell to go there.
    .liars = A cell without a colour shows what a liar last said, not its value.
    .skipped = A narrow cell means that the node had no turn.
    .some = There is room for only { $count } of the { $n } nodes.
worksheet-value = Which value does { $node } hold after the round?
    .facts =
        { $node } holds { $was }. { $count ->
            [0] It has no neighbours
           *[other] Of its neighbours, { $votes }
        }.
    .reason =
        { $outcome ->
            [no-votes] It has no neighbours, so it keeps
           *[other] { $own ->
                [on] With its own vote, it counts
               *[off] Its neighbours say
            } { $votes }: { $outcome ->
                [tie] in a tie, { $tie ->
                    [own] it keeps its own value,
                    [lowest] the first letter wins,
                   *[first] the neighbour with the lowest number wins,
                }
                [too-few] no value has { story-enough }, so it keeps
               *[winner] the value with { story-enough } is
            }
        } { $is }.
    .unfit = This query needs alg=neighbours with update=sync.
    .no-round = The run ends before all honest nodes have voted.
exam-chance = This is no fair question: the nodes toss coins, or draw neighbours or turns, which nobody can work out.
exam-vote =
    Fill in the values after each round. You may stop when all agree or a row repeats.
    { $update ->
        [sync] All nodes vote at once, with the values of the previous round.
       *[in_place] In each round the nodes vote in the order { $order }, and a new value counts at once.
    } A node counts the values of its neighbours, { $own_vote ->
        [on] and its own.
       *[off] but not its own.
    } { $rule ->
        [strict] It takes a value with more than half of the votes, or else keeps its value.
        [two_thirds] It takes a value with at least two thirds of the votes, or else keeps its value.
       *[plurality] It takes the most common value. In a tie, { $tie ->
            [own] it keeps its value.
            [lowest] it takes the tied value that is first in the alphabet.
           *[first] it follows the lowest-numbered neighbour that has a tied value.
        }
    } { $stop ->
        [decided] It stops for good after a turn, if its value has not changed in its last { $stable } turns.
       *[agreed] {""}
    } { $liars ->
        [0] {""}
       *[other] A node with a mask always says its starting value.
    } { $edges ->
        [all] All nodes are neighbours.
       *[other] Edges: { $edges }.
    }

## The controls above the stage.

control-strategy = What they do
control-liars = Liars
control-asked = Whom to ask
    .all = all neighbours
    .all-own = all, and itself
    .voter = voter model
    .two-choices = 2-choices
    .three-majority = 3-majority
    .other =
        { $sample } at random{ $own_vote ->
            [on] , and itself
           *[off] {""}
        }
control-tie = In a tie
    .first = first neighbour
    .own = keep the value
    .random = toss a coin
    .lowest = first letter
control-graph = Graph
    .ring = ring
    .star = star
    .grid = grid
    .random = random
    .regular = random, regular
    .complete = all connected
    .edges = edge list

## The messages of phase 2.

votes-view-diagram = Votes
details-no-messages =
    So large a run records only the values of the nodes. To see messages and lies, or to add
    faults and search for them, choose at most 256 nodes.

## What a node hears, the table of nodes by rounds, and the buttons over the stage

neighbours-asked = asked { $who }
neighbours-flaw =
    .lie =
        { $count ->
            [one] Lie
           *[other] Lies
        } from { $who }.
    .altered =
        { $count ->
            [one] Altered or forged vote
           *[other] Altered or forged votes
        } from { $who }.
    .late =
        { $count ->
            [one] Late vote
           *[other] Late votes
        } from { $who }.
    .outdated =
        { $count ->
            [one] Outdated vote
           *[other] Outdated votes
        } from { $who }.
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
    .first = A tie: the neighbour with the lowest number wins.
    .own = A tie: the node keeps its value.
    .random = A tie: chance decides.
    .lowest = A tie: the first letter wins.
neighbours-too-few = No value has { story-enough }.
votes-said = what a liar last said; ≠ if not the same to all
    .short = sent different values
neighbours-node = node
neighbours-start = start
neighbours-round = round { $round }
neighbours-rounds = round
neighbours-agreement = Agreement
neighbours-fixed-point = Fixed point
neighbours-cycle = Cycle of period 2
neighbours-input = starts with
neighbours-move =
    .inputs = Change its starting value
    .faulty = Make it a liar, or honest again
neighbours-drag = Drag between nodes to add or remove an edge
neighbours-no-drag = You can drag edges with up to { $max } nodes
neighbours-remove-edge = Remove the edge { $from }–{ $to }
pick-edges = Edges…
    .hint = Pick the ends (arrows, Enter): { $nodes }.
    .done = Add or remove

## The field

field-shares = Share of each value
    .short = Shares
field-neighbours =
    { $count ->
        [0] It has no neighbours.
       *[other] Its neighbours: { $parts }.
    }
    .asked = In round { $round }, it drew { $parts }.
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
    .complete = all are neighbours
    .grid = each hears those beside it
    .ring = the ring turns at the end of each row
    .other = neighbours do not stand beside each other
    .network = { $n } nodes and { $edges } edges
neighbours-resting =
    { $own ->
        [on] received or own vote
       *[off] received vote
    }
neighbours-travelling = on its way
neighbours-border = disagree
neighbours-turn = round { $round }, turn { $turn }
neighbours-skipped = narrow: no turn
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
    } at each turn. It takes the value with { story-enough }.
story-rule =
    .majority = Every node hears all others, and takes the value with { story-enough }.
    .neighbours =
        Every node hears only its neighbours, and takes the value with
        { story-enough }.
    .sampled =
        Every node { $own_vote ->
            [on] asks itself and { story-sample }
           *[off] { $sample ->
                [one] copies the vote of one random neighbour at each turn.
               *[other] asks { story-sample }
            }
        }
    .ben-or =
        In each round, every node proposes a value that it heard often enough. If too few propose
        one, it tosses a coin.
story-running =
    { $hasCrash ->
        [true] the honest nodes that still run
       *[false] the honest nodes
    }
story-round =
    Round { $round }: { $changed ->
        [one] 1 node
       *[other] { $changed } nodes
    } changed. { $counts }.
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
            [cycle] The nodes are stuck, and will never agree.
            [rounds] After { story-rounds }, the nodes still disagree.
           *[other] In the end, the nodes still disagree.
        }
story-ring = With two neighbours and this tie rule, a node just copies the first one.
story-observer =
    The observer ended the run without checking whether faulty nodes could undo the agreement later.
ben-or-story-votes = Now { story-running } hold { $counts }{ story-votes.decided }
votes-event-unanimous =
    After round { $round }, an observer saw agreement on { $value }. It told no node.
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
neighbours-reason-faulty = It is a liar: it may tell others something else, and need not agree.
neighbours-event-corrupt =
    { CAPITALIZE($node) } became { $strategy ->
        [crash] faulty
       *[other] a liar
    }.
votes-event-restore = { CAPITALIZE($node) } became honest, but still counts as faulty.
neighbours-fault-edited =
    .corrupt = { CAPITALIZE($node) } becomes a liar
neighbours-fault-make =
    .faulty = Make it a liar
votes-neutral =
    .not_most_common = The rarer value won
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
        [0] it hears nobody
       *[other] { $votes }
    }.
    .sampled =
        In round { $round }, it asks { $asked }{ $count ->
            [0] , but gets no vote
           *[other] {"."} { CAPITALIZE($votes) }
        }.
    .times =
        { $who } { $times ->
            [1] once
            [2] twice
           *[other] { $times } times
        }
    .silent = It has no vote from { $who }.
    .own = Its own { $value } is a vote, too.
    .keeps = So it keeps { $is }.
    .changes = So it changes from { $was } to { $is }.
    .unchanged = No vote has changed its starting value { $input }.
    .last-change =
        It last changed its value in round { $round }{ $isSampled ->
            [true] , when it asked { $asked }
           *[false] {""}
        }.
    .decided = It has decided on this value.
reason-rule = { $value } has { story-enough }: { $count } of { $all }.

## The names of settings and of their values

param-positions = Positions of the nodes
param-update = Nodes vote
    .in_place = one by one
    .sync = at the same time
    .random = at random turns
param-own_vote = Own vote
    .on = counts
    .off = does not count
param-sample = Random neighbours to ask
param-stable = Rounds without a change

## How it works. A word in brackets links to the glossary.

about-majority = { core-algorithms.majority }
    .summary = Every node tells all others which value it holds. Then it takes the value that most
        nodes hold.
    .guarantee-1 = If every node tells all others the same, all hold one value after one [round].
        Only a [tie] can prevent this.
    .guarantee-2 = If a faulty node tells every node something else, nothing is guaranteed.
    .assumption-1 = Every node can send to every other node. A round takes longer than any message.
    .step-tell = Every node sends the value that it holds to all others.
    .step-choose = Each node counts the values that it received. It takes the value with enough
        votes: more than half, more than any other, or two thirds. A rule decides a [tie].
    .step-stop = The vote ends when an [oracle:observer] sees that all honest nodes hold the same
        value. Or each node stops when its value has not changed for some rounds. That can be too
        early.

about-neighbours = { core-algorithms.neighbours }
    .summary = Every node hears only its neighbours, and follows their votes.
    .guarantee-1 = In general, nothing. The result depends on the connections and on the order of
        the votes.
    .guarantee-2 = If all count all their neighbours at the same time, with two values, no faults
        and no coins, the vote stops changing or alternates between two states.
    .guarantee-3 = In the voter model, if all vote at the same time on a connected graph without
        faults, a value’s chance to win is its nodes’ share of all degrees at the start (Hassin and
        Peleg). The exception is a bipartite graph, such as a grid: its two sides can swap their
        values for ever. That can also happen with 2-choices and 3-majority.
    .guarantee-4 = On a large complete graph with two values and no faults, 2-choices (Cooper et al.)
        and 3-majority (Becchetti et al.) almost always let a clear majority win, in O(log n) rounds.
    .assumption-1 = A [round] takes longer than any message.
    .step-tell = Each node tells its neighbours which value it holds. If the nodes vote one by one,
        later nodes hear the new values of earlier ones. If all vote at the same time, they hear the
        values of the last round. { story-last-vote }
    .step-choose = Each node takes the value that enough of its neighbours hold. A rule decides
        a [tie]. A node can also ask only a few neighbours, which it draws at random in each round;
        one that is drawn twice counts twice. In the voter model, it copies one neighbour. In
        2-choices, it asks two, and takes their value if they agree. In 3-majority, it asks three,
        and takes the most common value, or a random one of the three if all differ.
    .step-stop = The vote ends when an [oracle:observer] sees that all honest nodes hold the same
        value. No node can see this, and liars might undo it later.
        A node can stop when nothing has changed for some time, but
        that is sometimes too early.

question-rounds = How many rounds does it take?
    .answer = A majority of all nodes takes one round, if there is no tie and the faulty nodes say
        the same to all. Among neighbours it depends on the graph: they may agree in two rounds, or
        never. With Ben-Or’s algorithm chance decides: it may take one round or very many.
    .see = See two rounds

question-stopping = How does a node know when to stop?
    .answer = It cannot know. An observer sees all nodes at once, but a node does not. A node can
        stop when nothing has changed for some rounds. This can be too early.
    .see = Let every node stop on its own
