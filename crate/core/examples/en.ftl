### The title of each example in this folder, and what to look for. The header opens the first
### example of an algorithm.

example-four-generals = Four generals, one traitor
    .text = The commander orders attack, but General 3 is a traitor and tells General 1 to retreat.
example-seven-generals = Seven generals, two traitors
    .text = The commander orders attack, but two of seven generals are traitors and always say retreat.
example-three-m = 3m generals: one too few
    .text = Six generals are too few to tolerate two traitors. The loyal generals do not decide the
        same.
example-paper-figure-1 = Lamport, figure 1: General 2 lies
    .text = The commander orders attack, but General 2 claims that the order was retreat.
example-paper-figure-2 = Lamport, figure 2: the commander lies
    .text = The commander gives two different orders, and General 1 hears the same as in figure 1.
example-paper-figure-3 = Lamport, figure 3: a lie is outvoted
    .text = General 3 lies to General 2 about the order.
example-three-signed = Three generals with signatures
    .text = General 2 changes the signed order to retreat, and General 1 rejects the forgery.
example-paper-figure-5 = Lamport, figure 5: two signed orders
    .text = The commander signs two different orders. Both generals get both, and retreat.
example-notebook-4-2 = Four generals, two traitors
    .text = Two of four generals are traitors. The order is to attack. After 15 messages the loyal
        general L retreats.
example-notebook-9-3 = Nine generals, three traitors
    .text = The generals send about 2,000 messages, and every message counts as a vote. Each loyal
        general hears “attack” 41 times and “retreat” 219 times.
example-fifteen-ten = Fifteen generals, ten traitors
    .text = The generals would have to send 19,029,436,804 messages. The page does not send them. It
        uses a formula for the result.
example-small-grid = A small grid
    .text = Each node takes the value that most of its neighbours have: will all end with the same?
example-neighbours-cell = Majority of neighbours: one by one
    .text = Each node hears only its neighbours, and they vote one by one. So later nodes hear the
        new values of earlier ones. Two rounds are enough.
example-neighbours-sync = Majority of neighbours: all at once
    .text = Each node hears only its neighbours, and all nodes vote at the same time. So they hear
        the values of the previous round. This takes three rounds.
example-neighbours-ring = A ring that never agrees
    .text = Twelve nodes stand in a ring, and all vote at the same time. Nobody lies, and yet they
        never hold the same value.
example-karate-club = Zachary’s karate club
    .text = A real club of 34 members split in two (Zachary, 1977). Each starts on the side that
        they joined. Only node 8 has more friends on the other side, so the split stays.
example-neighbours-field = Regions grow on a large grid
    .text = Each of 4,096 nodes follows the four beside it, and tosses a coin in a tie. Watch how
        regions form and grow.
example-four-miners = Four miners, one fork
    .text = Each miner throws its own dice, and the winner adds a block to the chain.
example-lottery-forks = Blockchain: too many blocks
    .text = The nodes mine blocks almost as fast as the network can pass them on. There are many
        forks, and almost half of the blocks are lost.
example-blockchain = A blockchain orders payments
    .text = Chance decides which node mines the next block. When two nodes mine at the same time,
        the chain has a fork.
example-lottery-rounds = How many blocks until all agree?
    .text = A client sends two versions of one payment to 25 miners. How many blocks does it take
        until all keep the same one?
example-double-spend = Double spend: the merchant loses
    .text = An attacker pays a merchant, and then takes the payment back.
example-majority-same = Majority of all nodes
    .text = Every node tells all others its value, once. D is the most common value of the honest
        nodes. But five faulty nodes say B, so all decide B.
example-majority-equivocate = Majority of all nodes: different lies
    .text = Here each faulty node tells every node something else. The honest nodes need three
        rounds until they hold the same value.
example-benor-b = Ben-Or: two faulty nodes
    .text = Two of eleven nodes lie. In each round more honest nodes propose B: one, two, four,
        nine. Then all decide B.
example-benor-cell = Ben-Or: tossing coins
    .text = No value has enough votes. So every node proposes nothing (“?”) and tosses a coin. This
        repeats until enough coins show the same value.
example-push-waves = Gossip: one payment spreads
    .text = Each time a node receives the payment, it passes it on to three others. After four hops
        all nodes have it. Each node receives it about five times.
example-crash-gossip = Gossip: a client spends twice
    .text = A client spends its money twice. Half of its neighbours get version A, the others get
        version B. Each node keeps the version that arrives first.
example-two-places = Gossip between two continents
    .text = Nodes 0 to 5 are on one continent, and nodes 6 to 11 on another. A payment reaches all
        nodes of one continent before it reaches the other.
example-partition = Gossip: the network is split
    .text = For almost two seconds no message can pass between the two halves of the network. Each half
        gets another version. It keeps it when the halves are connected again.
example-tampering-relays = Gossip: forged payments
    .text = Seven of 25 nodes change the payments that they pass on. The payments are not signed, so
        nobody notices.
example-own-program = Your own algorithm
    .text = Every node runs a short program in Python: a majority in one round. Change a line of its code,
        and run it again.
