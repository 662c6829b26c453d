### A run in another page.

## The dialog that writes the HTML.

embed-title = Embed this run in a page
embed-from-share = Embed in your own page
embed-preview = Preview: { $title }
embed-code = Copy this code into your page
embed-note = The run needs no other server and stores no data. If the address of this page changes,
    you must change the code. You can also copy the file embed.html next to your page.
embed-copied = Copied.
embed-not-copied = The page cannot copy here. Please copy it yourself.
embed-option =
    .width = Width
    .height = Height
    .controls = Controls
    .view = View
    .theme = Colours
    .mode = Text size
    .form = Embed as
    .moment = Begin at this moment
    .autoplay = Play automatically
    .narration = Say what happens
    .links = Buttons to open, share and export
    .seedlock = Do not allow another seed
embed-choice-controls =
    .full = all views and settings
    .basic = timeline
    .none = none
embed-choice-theme =
    .auto = as the system
    .light = light
    .dark = dark
embed-choice-mode =
    .explore = normal
    .present = large
embed-choice-form =
    .iframe = iframe: works everywhere
    .element = element: scripts can control it

## What the frame says about its parameters and commands.

frame-an-origin = an origin such as https://example.org
frame-no-run = There is no run yet.
frame-bad-command = The page does not know this command, or a value in it is wrong.
frame-too-long = A command has more than { $max } bytes.
frame-too-many = There were more than { $max } commands in one second.
frame-too-large = The picture has more than { $max } bytes, so the page does not send it.
frame-superseded = Another scenario was opened before this one was ready.
frame-not-opened = The scenario could not be opened.
frame-stopped = The run was stopped.
frame-bad-value = { $key } cannot be “{ $got }”. Allowed: { $allowed }.
frame-bad-value-replaced = { frame-bad-value } The page uses { $used }.
frame-number-from = a whole number from { $min }
frame-number-between = a whole number from { $min } to { $max }
frame-costs = The run can send up to { $count } messages. The reader must confirm it, or it is
    refused.
