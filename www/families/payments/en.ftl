
## Many runs.

runs-question-gossip = How long does it take until the last node has heard?
runs-question-forks = How many blocks go stale if the network is slow?
runs-question-attacker = When does the attack pay? Where the points are above the dashed line.
runs-question-merchant = How often does the merchant lose its money?
runs-honest = if it were honest
runs-setting-power = attacker’s power
runs-setting-confirmations = confirmations
runs-fact-faulty_blocks = attacker’s blocks of 100
runs-fact-stale = stale blocks
runs-fact-forks = forks
runs-fact-shipped_lost = goods delivered without payment
    .is-0 = the merchant does not lose
    .is-1 = the merchant loses
runs-fact-last_heard_ms = ms until the last node hears
runs-fact-coverage_pm = payments received, per mille
runs-fact-tampered_pm = forged versions, per mille
runs-bound-block_gap-10-delay = at least ten delays between two blocks
runs-formula-rosenfeld = Rosenfeld’s formula
    .note =
        Rosenfeld (2014). As in these runs, the attacker starts one block ahead and has time to
        catch up.
runs-formula-eyal-sirer = Eyal and Sirer’s formula
    .note = Eyal and Sirer (2014), equation 8, with the power and the ties of these runs.
runs-formula-power = its share of the power
    .note = An honest miner’s share of the blocks is its share of the computing power.

## The controls above the stage.

control-miners = Miners
control-attacker = Attacker
    .none = none
    .selfish = selfish miner
    .private = spends twice
    .withhold = keeps its blocks
    .silent = stays silent
    .honest = mines honestly
control-power = Its computing power
control-block-time = Time for a block
control-confirmations = Confirmations
