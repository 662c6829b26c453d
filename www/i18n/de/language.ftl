# The language's own name for the menu. This comes first.
language = Deutsch
language-percent = { $value }{ "\u00A0" }%
