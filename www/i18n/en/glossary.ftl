### The glossary. It lists the terms in the order of the English file.

glossary-title = Glossary
glossary-intro = The words of the field, as this page uses them.
glossary-link = What “{ $term }” means

term-general = general
    .text = Someone who takes part in the agreement. In a network this is a node.
term-commander = commander
    .text = The general who gives the order. The others decide whether to obey. Lamport calls them
        lieutenants.
term-traitor = traitor
    .text = A general who may do anything: lie, tell everyone something else, or stay silent. All
        other generals are loyal.
term-node = node
    .text = A computer in a network, also called a peer. It votes and passes messages on. It is
        honest if it does not lie, and correct if it also does not crash for good. Clients
        only make payments.
term-round = round
    .text = A part of the run in which everyone sends its messages once. Among generals, round 1 is
        the order. In every later round the messages are passed on.
term-path = path
    .text = The generals who passed a message on, one after the other. Every path begins with the
        commander.
term-majority = majority
    .text = More than half of all votes. Some rules ask for less (more votes than any other value)
        or for more (two thirds).
term-tie = tie
    .text = No value has enough votes. Then a rule decides, for example: a tie means retreat.
term-om = OM
    .text = “Oral messages”, the algorithm of Lamport, Shostak and Pease. OM gives each general one
        vote, however often a message is passed on.
term-flat = counting every message
    .text = Every message counts as a vote. So a lie that is passed on five times counts five times.
term-silence = missing message
    .text = A message that should come, but does not. The receiver notices this and counts it as
        retreat.
term-agreement = agreement
    .text = All loyal generals decide the same. In a network: no two honest nodes decide differently.
        Lamport calls this IC1: “All loyal lieutenants obey the same order.”
term-validity = validity
    .text = The loyal generals obey a loyal commander. Lamport calls this IC2. In a network there is
        no commander. There the decision must fit the values at the start.
term-termination = termination
    .text = Every loyal general decides. In a network: every correct node decides.
term-oracle = observer
    .text = Someone outside the network who sees all nodes at once. No node can do this.
term-flp = FLP
    .text = A theorem of Fischer, Lynch and Paterson (1985). If messages may take any time and one
        node may crash, no algorithm without chance can always decide.
term-coin = coin
    .text = A random choice between values. Each node tosses its own coin, or all see the same one.
term-gossip = gossip
    .text = Each node passes new messages on to a few others, who do the same. Push: a node sends
        what is new. Pull: a node asks for it.
term-version = version
    .text = A dishonest client makes two payments with the same number, to spend its money twice.
        They are version A and version B of this payment.
term-block = block, chain
    .text = A block is a list of payments that names the block before it. All blocks back to the
        first one are a chain.
term-fork = fork
    .text = Two blocks that follow the same block. If a node changes to the longer chain, this is a
        reorganisation.
term-confirmation = confirmation
    .text = The block of a payment and each block after it is one confirmation. With enough of them
        a payment counts as final.
term-seed = seed
    .text = The number from which all chance in a run is computed. The same scenario with the same
        seed always gives the same run.
term-digest = digest
    .text = A short code for all events of a run. If two runs have the same digest, they are the
        same.
