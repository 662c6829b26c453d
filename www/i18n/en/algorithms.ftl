### How each built-in algorithm works. A word in brackets links to the glossary: [general:text]
### shows the text and opens term-general.

algorithm-page = How it works
    .guarantees = What it guarantees
    .aims = What it should guarantee
    .assumptions = What it needs
    .here = In this run
    .steps = Steps
    .now = This step is happening now
    .sources = Sources
    .questions = Questions
    .glossary = Open the glossary

about-om = { core-algorithms.om }
    .summary = The [commander] gives an order. The other generals tell each other what they heard.
        So no traitor alone can decide what the others believe.
    .guarantee-1 = [agreement:Agreement]: All loyal generals decide the same.
    .guarantee-2 = [validity:Validity]: The loyal generals obey a loyal commander.
    .guarantee-3 = [termination:Termination]: Every loyal general decides. This takes m +
        1 [round:rounds].
    .assumption-1 = There are at most m [traitor:traitors] and at least 3m + 1 [general:generals].
    .assumption-2 = Every message arrives. The receiver knows who sent it. The receiver notices
        a [silence:missing message].
    .step-order = Step 1. The commander sends its order to every other general.
    .step-relay = Step 2. Each general passes on what it heard to everyone who has not handled that
        message yet. A general that heard nothing passes on “retreat”.
    .step-fold = Step 3. Each general takes the [majority] at each level, from the
        longest [path:paths] back to the order. The last majority is its decision. A [tie] means
        retreat. OM gives each general one vote, however often a message is passed on.
    .step-count = The other rule is [flat:counting every message] as a vote. It needs far more
        generals to tolerate the same number of traitors.

about-majority = { core-algorithms.majority }
    .summary = Every node tells all others which value it holds. Then it takes the value that most
        nodes hold.
    .guarantee-1 = If every node tells all others the same, all hold one value after one [round].
        Only a [tie] can prevent this.
    .guarantee-2 = If a faulty node tells every node something else, nothing is guaranteed.
    .assumption-1 = Every node can send to every other node. A round takes longer than any message.
    .assumption-2 = The faulty nodes are too few to be a [majority].
    .step-tell = Every node sends the value that it holds to all others.
    .step-choose = Each node counts the values that it received. It takes the value with enough
        votes: more than half, more than any other, or two thirds. A rule decides a [tie].
    .step-stop = The vote ends when an [oracle:observer] sees that all honest nodes hold the same
        value. Or each node stops when its value has not changed for some rounds. That can be too
        early.

about-neighbours = { core-algorithms.neighbours }
    .summary = Every node hears only its neighbours. All nodes still often agree on one value.
    .guarantee-1 = There is no theorem. The result depends on the connections and on the order of
        the votes.
    .guarantee-2 = If all vote at the same time, with two values and no faulty node, the vote stops
        changing or alternates between two states.
    .assumption-1 = A [round] takes longer than any message.
    .step-tell = Each node tells its neighbours which value it holds. If the nodes vote one by one,
        later nodes hear the new values of earlier ones. If all vote at the same time, they hear the
        values of the last round.
    .step-choose = Each node takes the value that enough of its neighbours hold. A rule decides
        a [tie].
    .step-stop = The vote ends when an [oracle:observer] sees that all honest nodes hold the same
        value. No node can see this. A node can stop when nothing has changed for some time, but
        that is sometimes too early.

about-ben-or = { core-algorithms.ben-or }
    .summary = If messages may take any time, no algorithm without chance can always decide
        (the [flp:FLP] theorem). So the nodes toss [coin:coins] when the votes decide nothing.
    .guarantee-1 = [agreement:Agreement]: All honest nodes decide the same.
    .guarantee-2 = [validity:Validity]: If all honest nodes start with the same value, they decide
        this value. This takes one round.
    .guarantee-3 = [termination:Termination]: Every honest node decides. This happens with
        probability 1. Chance decides how many rounds it takes.
    .assumption-1 = Protocol B tolerates f nodes that lie, if n > 5f. Protocol A tolerates f nodes
        that crash, if n > 2f.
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

about-program = { core-algorithms.program }
    .summary = Every node runs the program that you write. The messages, the faulty nodes and the
        network are those of the other algorithms.
    .guarantee-1 = [agreement:Agreement]: All honest nodes decide the same.
    .guarantee-2 = [validity:Validity]: The honest nodes decide a value that is allowed. The verdict
        below the animation explains the rule of this run.
    .guarantee-3 = [termination:Termination]: Every honest node decides.
    .guarantee-4 = This page judges whether a run keeps these promises. It cannot prove that every
        run does.
    .assumption-1 = A faulty node runs the program, too. But it can send another value than the
        program says, or nothing.
    .assumption-2 = Nobody can change a signed value without being noticed.
    .step-tell = A node sends a message: send or broadcast.
    .step-choose = A node holds another value, or tosses a coin: me.value and toss.
    .step-stop = A node decides: decide.

about-gossip = { core-algorithms.gossip }
    .summary = Each node passes new payments on to a few others, who do the same. In the end almost
        every node has every payment. But if a client spends twice, not all have the same version.
    .guarantee-1 = A payment reaches almost all nodes after about log n hops, if each node tells
        enough others.
    .guarantee-2 = Gossip does not give [agreement]. If a payment has two [version:versions], each
        node keeps the one that arrived first.
    .assumption-1 = The connections join all nodes, and the nodes are online often enough.
    .assumption-2 = Payments are signed. Without signatures a faulty node can pass on a forged
        payment.
    .step-link = The nodes connect with hello messages and check their connections with pings. A
        node ends a connection if no answer comes.
    .step-make = A client makes a payment. A client that spends twice makes two versions of it.
    .step-pass = Push: a node passes on each copy of a payment that it receives, also if it has the
        payment already. This stops after some hops. (Textbook: in each round every node tells one
        random node.)
    .step-ask = Pull: from time to time a node compares its list of payments with a few others. Then
        each sends what the other does not have. (Textbook: in each round every node asks one random
        node.)
    .step-keep = A node checks each payment that it receives. It keeps the first valid version.

about-lottery = { core-algorithms.lottery }
    .summary = The nodes do not vote. Chance decides which node adds the next [block] to the chain,
        and every node follows the longest chain.
    .guarantee-1 = A payment is less likely to be reversed with every block after it. It is never
        impossible.
    .guarantee-2 = All payments are in one order. So each payment has only one [version].
    .assumption-1 = The honest nodes have more than half of the computing power.
    .assumption-2 = There is much more time between two blocks than a block needs to reach all
        nodes. If not, there are many [fork:forks].
    .step-mine = A node mines a block: it adds the payments that it has in a new block at the end of
        its chain.
    .step-spread = The nodes pass the block on. A node that lacks the blocks before it asks the
        sender for them. So it catches up after a partition or a crash.
    .step-choose = Every node continues the longest chain that it has. If two nodes mine at the same
        time, there is a [fork]. If a node changes to a longer chain, this is a reorganisation.
    .step-pay = If a client pays, its payments spread by [gossip].
    .step-confirm = A payment counts as final after some [confirmation:confirmations]. Then the
        merchant ships the goods.
    .step-link = Only with network=p2psimpy: the nodes connect with hello messages and check their
        connections with pings. A node ends a connection while no answer comes.

## Questions. The button .see opens a run that shows the answer.

question-three-m = 3m generals are too few. Why do they sometimes agree all the same?
    .answer = If the traitors always say “retreat”, the same to everyone, the loyal generals
        still agree. But if the order is “attack”, they do not obey it. Traitors that say
        anything can break both agreement and validity.
    .see = See 3m generals fail

question-counting = Why is it not enough to count every message as a vote?
    .answer = A lie is passed on again and again, and every copy counts as a new vote. OM gives each
        general one vote, however often a message is passed on.
    .see = See this count fail

question-finished = How do the generals know when they are finished?
    .answer = They count rounds. After m + 1 rounds every message has arrived or will never come.
        A real system needs a time-out for this. On this page a run ends when no message is on its
        way.
    .see = See the last message arrive

question-rounds = How many rounds does it take?
    .answer = A majority of all nodes takes one round, if the faulty nodes say the same to all. A
        majority of neighbours usually takes two or three, sometimes many. With Ben-Or’s algorithm
        chance decides: it may take one round or very many.
    .see = See two rounds

question-stopping = How does a node know when to stop?
    .answer = It cannot know. An observer sees all nodes at once, but a node does not. A node can
        stop when nothing has changed for some rounds. This can be wrong, and the page counts how
        often.
    .see = Let every node stop on its own

question-coins = Why do the nodes toss coins?
    .answer = If messages may take any time, no algorithm without chance can always decide. This is
        true even if only one node may crash (Fischer, Lynch, Paterson 1985).
    .see = See the coins decide

question-versions = A payment has two valid versions. Which one should the nodes choose?
    .answer = Any of them, if all choose the same. Gossip alone cannot do this. A majority, oral
        messages, Ben-Or’s algorithm or a blockchain can. They need different numbers of messages.
    .see = See gossip, then decide a payment

question-order = What if the order of the payments matters?
    .answer = Then it is not enough to agree on each payment. All nodes must agree on one list of
        payments. A blockchain is such a list.
    .see = See a blockchain decide

question-confirmations = How many confirmations are enough?
    .answer = It depends on the attacker’s share of the computing power. With a tenth of it, six
        confirmations leave a chance of less than one in a thousand. With half of it, no number is
        enough. The table in Nakamoto’s paper is an approximation and too low: with 30 % of the
        power and 10 confirmations it says 4.2 %. The exact result is 6.5 % (Rosenfeld).
    .see = See a double spend
