
## Many runs.

runs-question-generals = Wie viele Generäle halten wie viele Verräter aus?
runs-question-loss = Wie oft einigen sich die Generäle, wenn Boten verloren gehen?
runs-setting-generals = Generäle
runs-setting-traitors = Verräter
runs-fact-heard_attack = Nachrichten „Angriff“
runs-fact-heard_retreat = Nachrichten „Rückzug“
runs-bound-n-3m-1 = mehr als drei Generäle je Verräter
runs-bound-m-traitors = höchstens m Verräter bei OM(m)

## The controls above the stage.

control-generals = Generäle
control-traitors = Verräter
control-traitors-say = Verräter sagen
    .retreat = immer Rückzug
    .attack = immer Angriff
    .flip = das Gegenteil
    .alternate = manchen das Gegenteil
    .split = der Hälfte Angriff
    .equivocate = jedem irgendetwas
    .random = einen zufälligen Befehl
    .silent = nichts
    .honest = nur gewählte Lügen
control-commander = Befehlshaber
    .attack = loyal, befiehlt Angriff
    .retreat = loyal, befiehlt Rückzug
    .traitor = ist ein Verräter
control-rule = Regel
    .flat = jede Nachricht zählt
control-messengers = Boten

## The names of settings.

param-generals-n = Generäle
param-generals-t = Zahl der Verräter
param-generals-faulty = Ids der Verräter
param-generals-order =
    .attack = Angriff
    .retreat = Rückzug
    .random = zufällig
param-generals-rule = Entscheiden durch
    .recursive = OM
    .flat = jede Nachricht zählt
param-generals-tie =
    .retreat = Rückzug
    .first = der gehörte Befehl
param-generals-strategy = Verräter
    .honest = bleiben ehrlich
    .retreat = sagen immer Rückzug
    .attack = sagen immer Angriff
    .flip = sagen das Gegenteil
    .alternate = jedem Zweiten das Gegenteil
    .split = Angriff an gerade, Rückzug an ungerade
    .equivocate = sagen jedem einen zufälligen Wert
    .silent = schweigen
    .random = sagen allen denselben zufälligen Wert
param-generals-messengers =
    .own = einer je General
    .each = einer je Nachricht
