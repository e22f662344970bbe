"""The messages that people write on the « Écrire » screen, and their place in the recipients' records.

The request stores one `Correspondence` with the ids of the selected records. The worker asks its `Audience`
for their addresses, and queues one e-mail for each mailbox in the outbox (`cms.mail`).
"""
