## The badges. $verdict is held, violated, vacuous or open.

verdict-list = Verdicts so far
verdict-label =
    { $verdict ->
        [vacuous] { CAPITALIZE($property) } does not apply
       *[other] { CAPITALIZE($property) }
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

property-generals-agreement = All loyal lieutenants decide the same.
property-generals-validity = The loyal lieutenants obey a loyal commander.
    .vacuous = Here the commander has betrayed or crashed, or no loyal lieutenant has decided.
property-generals-termination = Every loyal lieutenant decides.
property-agreement = No two honest nodes decide differently, even if one of them crashes later.
property-nonuniform-agreement = No two correct nodes decide differently.
property-termination = Every correct node that has to decide does so.
property-all-or-none = All correct nodes decide. If node 0 is faulty, all of them decide or none
    does.
property-convergence = In the end all honest nodes that still run hold the same value.
property-majority = The honest nodes that still run converge on a value that was most common among
    them at the start.
property-unanimous = If all honest nodes start with the same value, they decide this value.
property-any-value = Honest nodes decide one of me.values.
property-sender = If node 0 is correct, the honest nodes decide the value that it starts with.
property-commit = Nodes commit only if all start with the value for commit. If nothing fails, they
    then do not abort.
property-election = The nodes decide an input, and no correct node has a larger one.
property-log-agreement = Committed entries stay, and no two nodes commit different entries at the
    same index.
property-requested = Nodes commit only commands that a client has requested.
property-log-termination = All correct nodes commit every command of the client.
property-linearizability = Each operation seems to take effect at one moment between its request
    and its answer.
property-answered = Every command of a client is answered.
property-answered-if-reached = Every command that reaches a correct node gets a reply.
property-delivery = In the end every correct node has every payment.
property-payments-convergence = In the end all correct nodes have the same version of every payment.
property-same-chain = In the end all honest miners that still run have the same confirmed blocks.
property-finality = No honest miner gives up a confirmed block, and no two confirm different blocks
    at one height.
property-no-double-spend = No chain has both versions of a payment, and the merchant’s chain never
    gets the other version after it has shipped.
property-python =
    { $kind ->
        [always] The function { $name } is true at every moment.
       *[eventually] The function { $name } is true in the end.
    }
