"""The recipients of newsletters: saved lists, contacts, subscription preferences and the suppression list.

The models are Contact, SubscriptionPreference (a subscription or an opt-out) and Suppression. Only
services/recipients.py decides who receives a newsletter and why: the confirmation and the mailing both use
it. services/saved_lists.py opens each saved list with the rights of the sender.

A `Contact` is an e-mail address with its source. If exactly one person has that address, the contact is that
person. `select_owner()` computes this link and it is never stored, so imports and merges need no
synchronisation. Save or delete a `PersonEmail` instance to change an address: a bulk write would not carry
its opt-outs over.

A suppressed address is stored as a hash keyed with the first data key, because each other key would cost a
join for each e-mail. If that key is missing, newsletters stop rather than ignore opt-outs. For the same
reason, the status columns of an imported export can be neither remapped nor ignored.
"""
