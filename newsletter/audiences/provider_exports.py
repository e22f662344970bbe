"""Parsing of the subscription status in the contact exports of Brevo, Mailjet and Mailchimp.

- Brevo writes EMAIL_BLACKLISTED (Yes or No) or, in newer exports, _BLOCKLISTED and _SUBSCRIBED, which list
  channels: ['email_marketing', 'sms_marketing']. DOUBLE_OPT-IN and OPT_IN are empty for imported contacts.
- Mailjet writes unsubscribed (t or f) in a list, and counters (unsub, hard_bounce, spam) in its statistics.
- Mailchimp writes one file per status, named after it. Only the file of unsubscribed contacts has UNSUB_TIME,
  and only the file of cleaned (bounced) contacts has CLEAN_TIME.
"""

import re
from collections.abc import Callable, Mapping
from enum import StrEnum

from cms.imports.columns import normalise_label
from cms.imports.widgets import NO_WORDS


class ExclusionReason(StrEnum):
    """The reasons not to subscribe an address, gravest first. The first three are reasons to suppress it."""

    COMPLAINED = "complaint"
    OPTED_OUT = "objection"
    BOUNCED = "gone"
    UNCONFIRMED = "unconfirmed"


FALSE_WORDS = NO_WORDS | {"f"}
OTHER_CHANNEL_PATTERN = re.compile(r"\b(?:sms|whatsapp|push)\b")
#: The first word in the name of each file of a Mailchimp export.
FILE_STATUSES = {
    "unsubscribed": ExclusionReason.OPTED_OUT,
    "cleaned": ExclusionReason.BOUNCED,
    "nonsubscribed": ExclusionReason.UNCONFIRMED,
}


def is_flagged(cell: str) -> bool:
    """Return whether a cell is set for e-mail: yes, a cross, a date, a count above zero, or the channel."""
    words = normalise_label(cell)
    if OTHER_CHANNEL_PATTERN.search(words):
        return "email" in words
    return cell.strip() not in ("", "[]") and words not in FALSE_WORDS


def _is_false(cell: str) -> bool:
    # Brevo stores DOUBLE_OPT-IN as a category, in which 1 is Yes and 2 is No.
    return normalise_label(cell) in FALSE_WORDS | {"2"}


def _is_not_flagged(cell: str) -> bool:
    return not is_flagged(cell)


#: For each folded heading, the status of a row and the test that its cell must pass.
STATUS_COLUMNS: dict[str, tuple[ExclusionReason, Callable[[str], bool]]] = {
    **dict.fromkeys(("spam", "complaint date", "plainte"), (ExclusionReason.COMPLAINED, is_flagged)),
    **dict.fromkeys(
        ("email blacklisted", "email blocklisted", "emailblacklisted", "blacklisted", "blocklisted",
         "unsubscribed", "isunsubscribed", "unsub", "unsub time", "unsubscribe date", "opt out", "optout",
         "excluded", "is excluded from campaigns", "isexcludedfromcampaigns",
         "blackliste", "blockliste", "liste noire", "exclu", "date de desinscription"),
        (ExclusionReason.OPTED_OUT, is_flagged),
    ),
    **dict.fromkeys(
        ("hard bounce", "hard bounce date", "clean time", "rebond"),
        (ExclusionReason.BOUNCED, is_flagged),
    ),
    # Mailjet also blocks a message because of its sender or its content.
    **dict.fromkeys(("blocked", "bloque"), (ExclusionReason.UNCONFIRMED, is_flagged)),
    **dict.fromkeys(("double opt in", "opt in"), (ExclusionReason.UNCONFIRMED, _is_false)),
    **dict.fromkeys(("subscribed", "confirm time"), (ExclusionReason.UNCONFIRMED, _is_not_flagged)),
}  # fmt: skip


def get_statuses(cells: Mapping[str, str]) -> set[ExclusionReason]:
    """Return every reason not to subscribe the contact of a row, given as its cells by heading."""
    statuses = set()
    for heading, cell in cells.items():
        status, applies = STATUS_COLUMNS.get(normalise_label(heading), (None, None))
        if status and applies(cell):
            statuses.add(status)
    return statuses


def get_file_status(file_name: str) -> ExclusionReason | None:
    """Return the status of all the contacts of a Mailchimp file, such as `cleaned_members_export_1a.csv`."""
    return FILE_STATUSES.get(file_name.lower().partition("_")[0])
