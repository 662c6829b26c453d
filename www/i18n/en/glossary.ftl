### The glossary. It lists the terms in the order of the English file.

glossary-title = Glossary
glossary-intro = Technical terms, as they are used in Bivouac.
glossary-link = What “{ $term }” means

term-general = general
    .text = A participant in the Byzantine generals problem. The generals can communicate only by
        sending messages, and must agree on whether to attack or retreat. Each general represents
        one node in a network.
term-commander = commander
    .text = The general who gives the order to attack or retreat. Like any other general, the
        commander may be a traitor.
term-lieutenant = lieutenant
    .text = Any general other than the commander. The lieutenants receive the commander’s order and
        must decide what to do.
term-traitor = traitor
    .text = A general who does not have to follow the algorithm. A traitor may lie, tell different
        generals different things, or stay silent. All other generals are called loyal.
term-node = node
    .text = A computer that takes part in a distributed algorithm, also called a peer. A node is
        honest if it does not lie, and correct if it is honest and does not crash permanently. A
        client only submits requests, such as payments, and does not vote.
term-byzantine = Byzantine
    .text = A node is Byzantine if it may behave in any way at all, for example by lying or by
        sending conflicting messages. Traitors, liars and attackers are all Byzantine nodes. By
        contrast, a node that crashes simply stops.
term-agreement = agreement
    .text = The requirement that all loyal lieutenants reach the same decision. Lamport calls it
        IC1: “All loyal lieutenants obey the same order.” In a network, it means that no two honest
        nodes decide differently.
term-validity = validity
    .text = The requirement that every loyal lieutenant obeys the commander’s order if the commander
        is loyal. Lamport calls it IC2. Where there is no commander, validity ties the decision to
        the initial values. For example, if all honest nodes start with the same value, they must
        not decide a different one.
term-termination = termination
    .text = The requirement that every loyal lieutenant eventually decides. In a network, it means
        that every correct node eventually decides.
term-round = round
    .text = One stage of an algorithm, in which the participants send messages and process those
        that they receive. Among the generals, the commander sends the order in round 1, and the
        lieutenants relay what they have heard in the later rounds.
term-synchronous = synchronous
    .text = A system is synchronous if every message arrives within a known time limit, so a node
        can tell when a message is missing. An asynchronous system has no such limit, so a slow node
        cannot be distinguished from one that has crashed.
term-silence = missing message
    .text = A message that was expected but did not arrive in time. In OM, the receiver notices that
        it is missing and counts it as “retreat”.
term-path = path
    .text = The sequence of generals through whom a message has passed. Every path begins with the
        commander.
term-majority = majority
    .text = More than half of all votes. Some voting rules require less (more votes than any other
        value), and others require more (two thirds).
term-tie = tie
    .text = A vote in which no value receives enough votes to win. A tie-breaking rule then
        determines the result. In OM, for example, a tie means retreat.
term-quorum = quorum
    .text = A group of nodes that is large enough to approve a step of an algorithm. The size is
        chosen so that any two quorums overlap. Raft and Paxos use a majority. PBFT uses 2f + 1 of
        its 3f + 1 nodes, so that any two quorums share an honest node even if f nodes are
        Byzantine.
term-leader = leader
    .text = The node that puts all commands in order, so that the others only have to follow it. In
        Raft, the leader is elected by a majority, and sends regular heartbeats to show that it is
        still running. PBFT calls its leader the primary.
term-term = term
    .text = In Raft, the numbered period from one election to the next. A term has at most one
        leader, and a node that sees a higher term knows that its own is out of date.
term-log = log
    .text = The list of commands that every node executes in the same order. An entry in the log is
        committed when it is final, and only then is its command executed.
term-ballot = ballot
    .text = In Paxos, the unique number of one attempt to get a value chosen. A proposer first
        collects promises from a majority of the nodes that they will accept no lower ballot.
term-view = view
    .text = In PBFT, the numbered period in which one node is the primary. If the nodes wait too
        long for a decision, a view change makes the next node the primary.
term-om = OM
    .text = The “oral messages” algorithm of Lamport, Shostak and Pease (1982). In OM(m), the
        lieutenants spend m rounds relaying what they have heard, and then decide by taking
        majorities level by level. In each of these votes, a general counts only once, however often
        its message was relayed.
term-branch = branch (of OM)
    .text = All the reports that a lieutenant receives about what one other lieutenant said. They come
        from a smaller run of OM in which that other lieutenant is the commander, and their result
        counts as one vote.
term-sm = SM
    .text = The “signed messages” algorithm of Lamport, Shostak and Pease (1982). Every general signs
        the orders that it sends or passes on. Anyone can check a signature, but nobody can forge
        that of a loyal general.
term-reduction = reduction
    .text = A proof that a solution to one problem would also solve another. If the second problem is
        known to be unsolvable, the first must be unsolvable too.
term-flat = counting every message
    .text = A simpler but flawed alternative to the decision rule of OM, in which every message
        received counts as one vote. A lie that reaches a lieutenant five times therefore counts
        five times.
term-fixed_point = fixed point, cycle
    .text = A fixed point is a state of the network that no further round changes, whether or not the
        nodes agree. In a cycle, the network passes through the same states again and again.
term-oracle = observer
    .text = An imaginary onlooker who can see the state of all nodes at once. No node has this view,
        because a node knows only its own state and the messages that it has received.
term-flp = FLP
    .text = The impossibility theorem of Fischer, Lynch and Paterson (1985). It states that no
        deterministic algorithm can guarantee consensus if messages can take arbitrarily long and
        even one node may crash.
term-coin = coin
    .text = A random choice between values in a randomised algorithm. With local coins, each node
        tosses its own. With a common coin, all nodes see the same result.
term-gossip = gossip
    .text = A way of spreading information in which each node passes new messages on to a few
        others, which then do the same. In push gossip, a node sends its news without being asked.
        In pull gossip, it asks other nodes for theirs.
term-double_spend = double spend
    .text = An attack in which the same money is spent twice. For example, the attacker pays a
        merchant, waits for the goods to be shipped, and then gets the network to accept a
        conflicting payment instead.
term-version = version
    .text = One of the two conflicting payments in a double spend. Both have the same payment
        number, so Bivouac calls them version A and version B.
term-sybil = Sybil attack
    .text = An attack in which one participant creates many fake identities in order to outvote the
        others. Proof of work resists it, because influence depends on hash power, not on the number
        of identities.
term-block = block, chain
    .text = A block contains a list of payments and a reference to the previous block. Following
        these references back to the first block gives a chain.
term-proof_of_work = proof of work
    .text = A way of choosing who may add the next block. Miners compete to find a block whose hash
        (a short fingerprint of its contents) is below a target. This takes many attempts, but the
        result is easy to check. Because any attempt may win, Bivouac simulates it as a lottery.
term-nonce = nonce
    .text = A number in a block that the miner can choose freely. Each nonce gives the block a
        different hash, so the miner tries one after another until the hash is below the target.
term-hash_power = hash power
    .text = The number of hashes that a miner can compute per second. A miner with 10 % of the total
        hash power finds about 10 % of the blocks.
term-fork = fork
    .text = A point at which a chain splits, because two blocks extend the same previous block. When
        a node abandons its branch for a longer one, this is called a reorganisation.
term-stale = stale block
    .text = A valid block that is not part of the longest chain, because another branch of a fork
        won. Its payments do not count unless they are also included in the longest chain.
term-confirmation = confirmation
    .text = A payment receives its first confirmation when it is included in a block, and another
        with each block added after that one. The more confirmations it has, the harder it is to
        reverse.
term-finality = finality
    .text = The guarantee that a confirmed block is never replaced. Proof of work offers only
        probabilistic finality: as long as honest miners have most of the hash power and blocks
        spread quickly, each confirmation makes a reversal less likely, but never impossible.
term-selfish_mining = selfish mining
    .text = A strategy in which a miner keeps its new blocks secret and publishes them just in time
        to make honest miners’ blocks stale. With enough hash power, the miner ends up with more
        than its fair share of the blocks in the chain.
term-seed = seed
    .text = The number that determines all random choices in a run. The same scenario with the same
        seed always produces the same run.
term-digest = digest
    .text = A short fingerprint computed from all the events in a run. You can compare digests to
        check that two runs are identical.
