# The language's own name for the menu, and its writing direction: ltr or rtl. This comes first.
language = Deutsch
    .direction = ltr
language-percent = { $value }{ "\u00A0" }%
