
## Many runs.

runs-question-generals = How many generals tolerate how many traitors?
runs-question-loss = How often do the generals agree if messengers get lost?
runs-setting-generals = generals
runs-setting-traitors = traitors
runs-fact-heard_attack = messages “attack”
runs-fact-heard_retreat = messages “retreat”
runs-bound-n-3m-1 = more than three generals for each traitor
runs-bound-m-traitors = at most m traitors for OM(m)

## The controls above the stage.

control-generals = Generals
control-traitors = Traitors
control-traitors-say = Traitors say
    .retreat = always retreat
    .attack = always attack
    .flip = the opposite
    .alternate = the opposite to some
    .split = attack to half
    .equivocate = anything to anybody
    .random = one random order
    .silent = nothing
    .honest = only chosen lies
control-commander = Commander
    .attack = loyal, orders attack
    .retreat = loyal, orders retreat
    .traitor = is a traitor
control-rule = Rule
    .flat = every message counts
control-messengers = Messengers

## The names of settings.

param-generals-n = Generals
param-generals-t = Number of traitors
param-generals-faulty = Ids of the traitors
param-generals-order =
    .attack = attack
    .retreat = retreat
    .random = random
param-generals-rule = Decide with
    .recursive = OM
    .flat = every message counts
param-generals-tie =
    .retreat = retreat
    .first = the order that it heard
param-generals-strategy = Traitors
    .honest = stay honest
    .retreat = always say retreat
    .attack = always say attack
    .flip = say the opposite
    .alternate = the opposite to every second one
    .split = attack to even, retreat to odd
    .equivocate = tell everybody a random value
    .silent = stay silent
    .random = tell all the same random value
param-generals-messengers =
    .own = one per general
    .each = one per message
