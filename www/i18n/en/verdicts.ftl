## The badges. $verdict is held, violated, vacuous or open.

verdict-list = Verdicts so far
verdict-label =
    { $verdict ->
        [vacuous] { CAPITALIZE($property) } does not apply
       *[other] { CAPITALIZE($property) }
    }
# Titles that name a setting on which the verdict depends.
verdict-title =
    .vector-agreement = agreement on vectors
    .finality = finality after { $depth } { $depth ->
            [one] block
           *[other] blocks
        }
verdict-violated = { CAPITALIZE($property) } is violated
    .python = “{ CAPITALIZE($property) }” does not hold
    .linearizability = Not linearizable
    .convergence = The nodes do not converge
    .delivery = A payment did not arrive
    .same_chain = The chains differ
    .finality = A confirmed block was not final
    .no_double_spend = A coin was spent twice
    .error = The program has an error
    .property_error = A property has an error
verdict-why = Explain
verdict-explained = Required: { $definition } In this run: { $status }
verdict-unseen =
    .no_double_spend = The merchant has seen no double spend
verdict-many =
    .held = { $first } and { $more } more hold
    .open = { $count } properties
verdict-here =
    { $verdict ->
        [held] This holds in the current run.
        [violated] This does not hold in the current run.
        [vacuous] This requirement does not apply to the current run.
       *[other] It is not yet known whether this holds in the current run.
    }
    .so-far = This has held so far.

## The definitions of the properties. An attribute takes the place of verdict-here.

property-generals-agreement = No two loyal lieutenants decide differently.
property-generals-validity = No loyal lieutenant decides against a loyal commander’s order.
    .vacuous = In this run, the commander is a traitor or has crashed, or no loyal lieutenant has
        decided.
property-generals-termination = Every loyal lieutenant decides, unless it crashes permanently.
property-agreement = No two honest nodes decide differently, even if one of them crashes later.
property-nonuniform-agreement = No two correct nodes that never crash decide differently.
property-termination = Every correct node that is required to decide eventually does so.
property-all-or-none = All correct nodes decide. However, if node 0 is faulty or ever crashes, it is
    also acceptable that none of them decides.
property-convergence = In the end, all correct nodes hold the same value.
property-majority = If the correct nodes converge, they do so on a value that was the most common
    among them at the start.
property-some_input = If the correct nodes converge, they do so on a value that one of them started
    with.
property-unanimous = If all honest nodes start with the same value, no honest node decides a
    different one.
property-all-unanimous = If all nodes start with the same value, no honest node decides a different
    one.
property-any-value = Honest nodes decide only a value from me.values or a command that was
    requested.
property-sender = If node 0 is correct and never crashes, honest nodes decide only node 0’s input.
property-commit = Honest nodes commit only if they all start with the value that means “commit”. If
    they all do and nothing fails, they do not abort.
property-election = An honest node’s decision is the input of some node, and no correct node has a
    larger input.
property-log-agreement = No two honest nodes commit different entries at the same index, and an
    honest node never loses a committed entry unless it crashes.
property-requested = Honest nodes commit only commands that a client has requested, or None.
property-log-termination = All correct nodes commit every command that the client sends.
property-linearizability = Each operation appears to take effect at a single instant between its
    request and its reply.
property-answered = Every command from a client receives a reply.
property-answered-if-reached = A command receives a reply if it reaches a correct node that never
    crashes.
property-delivery = In the end, every correct node has received every payment.
property-payments-convergence = In the end, no two correct nodes hold different versions of the same
    payment.
property-same-chain = In the end, all correct miners share the confirmed blocks of the longest chain
    among them, except perhaps its newest block. Their chains may differ after this common prefix.
property-finality = No honest miner abandons a confirmed block, and no two honest miners confirm
    different blocks at the same height.
property-no-double-spend = Once an honest merchant has shipped the goods, the other version of the
    payment never appears in its chain.
property-python =
    { $kind ->
        [always] The function { $name } returns true at all times.
       *[eventually] The function { $name } returns true in the end.
    }
