"""The messages that people write on the « Écrire » screen, and their place in the recipients' records.

The request stores one `Correspondence` with the ids of the selected records. The worker asks its `Audience`
for their addresses, and queues one e-mail for each mailbox in the outbox (`cms.mail`).

To write from another screen:

1. Register a `MessageKind`, and an `Audience` in the app's mail_audiences.py.
2. Subclass `ListWriteView` or `RecordWriteView` with that `audience`. In Mon espace, use `WriteMixin`.
3. Name it in the viewset's `write_view_class` or `record_write_view_class`.

Past 5 MB of attachments, the heaviest become links that last a year, and their e-mails are confidential. The
editor is Squire, because Draftail needs the admin's scripts and inline styles, which Mon espace has not.

A note and a letter received are `Correspondence` rows too, each on one record (notes.py). The text of an .eml
or a .msg is read once, when it is filed, and the attachments inside it are not checked. An erasure deletes
what concerns that person alone and the originals of the e-mails whose text names them; it does not read
other files. « Tout exporter » leaves the files out.
"""
