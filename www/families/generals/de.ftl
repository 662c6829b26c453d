
## Many runs.

runs-question-generals = Wie viele Generäle halten wie viele Verräter aus?
runs-question-loss = Wie oft einigen sich die Generäle, wenn Boten verloren gehen?
runs-setting-generals = Generäle
runs-setting-traitors = Verräter
runs-fact-heard_attack = Nachrichten „Angriff“
runs-fact-heard_retreat = Nachrichten „Rückzug“
runs-bound-n-3m-1 = mehr als drei Generäle je Verräter
runs-bound-m-traitors = höchstens m Verräter bei OM(m)
