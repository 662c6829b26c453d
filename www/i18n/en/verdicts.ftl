## The label of a verdict. $status is held, reached, violated, capped, vacuous or undecided.

verdict-list = Verdicts so far
verdict-violation = Violated: { $property }
verdict-error = No verdict: the program fails
verdict-agreement =
    { $status ->
        [violated] Agreement broken
        [vacuous] Agreement: no payments
       *[other] Agreement
    }
verdict-validity =
    { $status ->
        [violated] Validity broken
        [vacuous] { verdict-validity-vacuous }
       *[other] Validity
    }
verdict-validity-vacuous =
    { $definition ->
        [generals-validity] Validity: no loyal commander
        [payments-validity] Validity: no agreement
       *[other] Validity: any value
    }
verdict-termination =
    { $status ->
        [capped] Termination broken
       *[other] Termination
    }
verdict-no_double_spend =
    { $status ->
        [violated] Double spend
       *[other] No double spend
    }
verdict-finality = Final payment reversed
verdict-merchant =
    { $status ->
        [violated] The merchant loses
        [held] The merchant is paid
       *[other] The merchant waits
    }
    .help = Whether the merchant’s chain contains every payment for which it has shipped goods.
verdict-coverage =
    { $all ->
        [0] Received
       *[other] Received { $share }
    }
    .help = How many of the payments the honest nodes have received.
verdict-heads = Same chain: { $count } of { $all }
    .help = How many honest nodes have the same last block as most others.
verdict-confirmed = Final { $count } of { $all }
    .help = How many payments are final for all honest nodes.
verdict-log-leaders =
    { $status ->
        [violated] Two leaders in one { $epoch }
       *[other] At most one leader per { $epoch }
    }
    .help = Whether two nodes have ever been leader with the same { $epoch }.
verdict-log-entries =
    { $status ->
        [violated] Committed entries differ
       *[other] Committed entries agree
    }
    .help = Whether two nodes have ever committed different entries at the same index.
verdict-log-committed = Committed: { $count }
    .help = How many entries at least one node has committed.
verdict-decided = Decided { $count } of { $all }

## The definition of a property. A sentence on its status follows: its own attribute, or else that
## of verdict-status.

verdict-status =
    .held = Here this is true.
    .reached = Here this is true.
    .violated = Here this is not true.
    .capped = Here the run ended before that.
    .vacuous = Here they did not agree.
    .undecided = Some have not decided yet.
verdict-nodes = See { $nodes }.
property-generals-agreement = All loyal generals decide the same.
property-generals-validity = The loyal generals obey a loyal commander.
    .violated = Here at least one of them disobeyed.
    .vacuous = Here the commander is a traitor, so nobody has to obey.
property-generals-termination = Every loyal general decides.
property-agreement = All honest nodes decide the same.
property-termination = Every honest node decides.
    .observer = Here a value that all of them hold counts as their decision.
    .order = The commander does not have to decide.
property-majority = The honest nodes decide the value that was most common among them at the start.
    .violated = Here they decided another value.
property-unanimous = If all honest nodes start with the same value, they decide this value.
    .vacuous = Here they start with different values, so they may decide any of them.
property-sender = If node 0 is honest, all honest nodes decide the value that it starts with.
    .vacuous = Here node 0 is faulty, so they may decide any value.
property-commit = The honest nodes decide { $first } only if all of them start with { $first }.
    .vacuous = Here all start with { $first }, so they may decide any value.
property-any = The honest nodes may decide any value.
    .vacuous = So validity is not checked.
property-convergence = All honest nodes have the same version of every payment.
    .violated = Here two of them have different versions.
    .undecided = Some payments are still on their way.
    .vacuous = There are no payments yet.
property-payments-agreement = All honest nodes decide the same version of every payment.
property-payments-validity = The honest nodes decide a version that one of them had received.
property-payments-termination = Every honest node decides about every payment.
property-chain-agreement = Every payment is final in the same version for all honest nodes.
    .undecided = Some payments are not final yet.
    .vacuous = There are no payments yet.
property-no_double_spend = No honest node has both versions of a payment in its chain.
property-finality = A payment that is final for an honest node stays in its chain.

## The figures beside the verdicts.

verdict-flat = every message counts as a vote
verdict-too-many =
    { $bound }, but { $faulty } { $faulty ->
        [one] traitor
       *[other] traitors
    } > m = { $m }
verdict-honest = { $count } of { narration-peers } honest
verdict-messages = { $count } of { inspector-all-messages }
