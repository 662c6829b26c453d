### The share dialog.

share-export = Export pictures and data
share-copied = The link is copied. It opens this run at this moment.
share-not-copied = Copy this link. It opens this run at this moment.
share-link = Link
share-copy = Copy
share-long = This link has { $count } characters. Some mail and chat programs cut such links.
share-code = The link as a QR code
share-no-code = This link is too long for a QR code. Use the link or the file.
share-hide-code = Hide the QR code
share-show-code = Show a QR code
share-file = Save as a file
share-file-note = A file is never cut. Drop it onto the page to open it again.
share-left-out = The link does not contain what you selected, the zoom, the speed, and the results
    of many runs.
share-with-view = Open it with these views
share-too-long = This run is too long for a link of { $max } characters. Save it as a file. Drop the
    file onto the page to open it again.
share-unshared-edits = Your last changes to the program are not in the link. Run the program first.
share-title = Share this moment
