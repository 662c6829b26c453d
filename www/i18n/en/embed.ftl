### A run in another page.

## The dialog that writes the HTML.

embed-title = Embed this run in a page
embed-from-share = Embed in your own page
embed-preview = Preview
embed-code = Copy this code into your page
embed-note = The run needs no other server. If the address of this page changes,
    you must change the code. You can also copy the file embed.html next to your page.
embed-copied = Copied.
embed-not-copied = The page cannot copy here. Please copy it yourself.
embed-option =
    .width = Width
    .height = Height
    .controls = Controls
    .view = View
    .theme = Colours
    .moment = Begin at this moment
    .autoplay = Play automatically
    .slide = On a slide, wait for Page Down
embed-choice-controls =
    .full = all views and settings
    .basic = timeline
    .none = none
embed-choice-theme =
    .auto = as the system
    .light = light
    .dark = dark

## What the frame says about its parameters.

frame-bad-value = { $key } cannot be “{ $got }”. Allowed: { $allowed }. { notice-ignored }
