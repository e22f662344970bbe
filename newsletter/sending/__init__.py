"""Sending of newsletters: a `Campaign` sends one issue to one audience, with a `Delivery` per recipient.

Preparing a campaign freezes its recipients, excluded ones included. Releasing it, when sending starts,
publishes the latest draft of the issue and freezes the content. A delivery is queued,
claimed, sending, then accepted, rejected or uncertain (see `rules`). If a sender process is killed, at most
`NEWSLETTER_MAX_IN_FLIGHT` deliveries (one by default) become uncertain, and staff decide whether to resend
them. `services` prepares and controls campaigns, and `mail_queue` sends them.
"""
