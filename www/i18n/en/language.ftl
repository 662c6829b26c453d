# The language's own name for the menu. This comes first.
language = English
language-percent = { $value }{ "\u00A0" }%
