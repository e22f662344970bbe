"""The import of a WordPress site, from its export file (WXR) and a ZIP archive of its uploads.

`wxr` reads the export, `restrictions` recognises what the old site hid, and `plan` decides what to import.
`shortcodes`, `builders`, `tablepress` and `content` turn the text of a post into blocks, and `plugins` marks
what they cannot rebuild. None of these use the database, so the preview runs them too. `importer` writes the
files, the pages, the redirects and the menu (`menus`), and records each as an `ImportedItem`: a second import
skips it, an undo deletes it, and `middleware` finds it from its old URL.
"""
