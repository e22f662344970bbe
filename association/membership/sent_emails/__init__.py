"""The e-mails that the outbox sent to a record. Those of a member include its representatives'."""
