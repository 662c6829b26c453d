
## Many runs.

runs-question-generals = How many generals tolerate how many traitors?
runs-question-loss = How often do the generals agree if messengers get lost?
runs-setting-generals = generals
runs-setting-traitors = traitors
runs-fact-heard_attack = messages “attack”
runs-fact-heard_retreat = messages “retreat”
runs-bound-n-3m-1 = more than three generals for each traitor
runs-bound-m-traitors = at most m traitors for OM(m)
