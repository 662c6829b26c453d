## The badges. $verdict is held, violated, vacuous or open.

verdict-list = Verdicts so far
verdict-label =
    { $verdict ->
        [vacuous] { CAPITALIZE($property) } does not apply
       *[other] { CAPITALIZE($property) }
    }
# Titles that name a setting on which the verdict depends.
verdict-title =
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
verdict-many =
    .held = { $count } properties hold
    .open = { $count } properties
verdict-here =
    { $verdict ->
        [held] Here this is true.
        [violated] Here this is false.
        [vacuous] It demands nothing of this run.
       *[other] Here this is still open.
    }
    .so-far = So far this is true.

## The definitions of the properties. An attribute takes the place of verdict-here.

property-generals-agreement = No two loyal lieutenants decide differently.
property-generals-validity = No loyal lieutenant decides against a loyal commander’s order.
    .vacuous = Here the commander has betrayed or crashed, or no loyal lieutenant has decided.
property-generals-termination = Every loyal lieutenant decides, unless it crashes for good.
property-agreement = No two honest nodes decide differently, even if one of them crashes later.
property-nonuniform-agreement = No two correct nodes that never crash decide differently.
property-termination = Every correct node that has to decide does so.
property-all-or-none = All correct nodes decide. If node 0 is faulty or ever crashes, all of them
    decide or none does.
property-convergence = In the end all correct nodes hold the same value.
property-majority = If the correct nodes converge, then on a value that was most common among them
    at the start.
property-some_input = If the correct nodes converge, then on a value that one of them started with.
property-unanimous = If all honest nodes start with the same value, no honest node decides another.
property-all-unanimous = If all nodes start with the same value, no honest node decides another.
property-any-value = Honest nodes decide only one of me.values, or a requested command.
property-sender = If node 0 is correct and never crashes, honest nodes decide only the value that it
    starts with.
property-commit = Honest nodes commit only if they all start with the value for commit. If nothing
    fails, they then do not abort.
property-election = Honest nodes decide only an input, and no correct node has a larger one.
property-log-agreement = An honest node loses committed entries only in a crash, and no two commit
    different entries at the same index.
property-requested = Honest nodes commit only commands that a client has requested, or None.
property-log-termination = All correct nodes commit every command of the client.
property-linearizability = Each operation seems to take effect at one moment between its request
    and its answer.
property-answered = Every command of a client is answered.
property-answered-if-reached = A command gets a reply if it reaches a correct node that never
    crashes.
property-delivery = In the end every correct node has every payment.
property-payments-convergence = In the end no two correct nodes have different versions of a
    payment.
property-same-chain = In the end all correct miners have the confirmed blocks of their longest
    chain, except perhaps its newest block. Their chains may differ after this common prefix.
property-finality = No honest miner gives up a confirmed block, and no two confirm different blocks
    at one height.
property-no-double-spend = After an honest merchant has shipped, its chain never gets the other
    version of the payment.
property-python =
    { $kind ->
        [always] The function { $name } is true at every moment.
       *[eventually] The function { $name } is true in the end.
    }
