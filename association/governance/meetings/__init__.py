"""Meetings of the governing bodies: agenda, convocation, answers, proxies, attendance, quorum and minutes.

The main models are `Meeting`, `AgendaItem`, `Participant`, `Answer`, `Proxy` and `Presence`.
rules/meetings.py defines which action is allowed in which state, and services/ performs the actions. Staff
use backoffice/ to prepare a meeting and console/ to run it. Members use espace/ or a personal link
(convocation_link.py).

Convening fixes the rule set and the roll: one `Participant` per member or seat, with its votes and its
representative. Only `update_roll()` changes them, on a decision of the staff. It deletes nothing, and adds a
paragraph to `Meeting.later_changes`, which the minutes print. Answers are never edited: the latest one
counts.

Documents are linked from the convocation, because mailboxes reject large messages. `update_invitations()`
convenes new representatives and sends a cancellation to those who left. It reaches neither a person recorded
as deceased or out of the profession, nor an invitee's former address.

Nobody is e-mailed about their own action. People are told when somebody acts for them, and so when staff
check them in, even if they had accepted: staff could forge that acceptance by briefly holding the seat.

The minutes let a reader recompute each vote. Once signed or approved, they are their stored file, so that new
wording cannot change them. Each signed version is an issued document, and `ReplacedMinutes` says why it was
corrected.
"""
