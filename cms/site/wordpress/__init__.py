"""The import of a WordPress site, from its export file (WXR) and a ZIP archive of its uploads.

`wxr` reads the export, and `plan` decides what to import. `shortcodes` and `content` turn the text of a post
into blocks. None of these use the database, so the preview runs them too. `importer` writes the files, the
pages and the redirects, and records each as an `ImportedItem`: a second import skips it, an undo deletes it,
and `middleware` finds it from its old URL.
"""
