"""Receipts of secret votes: ten letters with which a voter, and nobody else, finds their vote in the count.

A receipt reveals neither the voter nor the choice. It is derived from the submitted form, so a resubmission
is recognised. The database never links it to a voter, and stores receipts in alphabetical order after the
count. Only the voter's phone remembers its own receipts, in a cookie.
"""

import re
from collections.abc import Iterable
from uuid import NAMESPACE_OID, UUID, uuid4, uuid5

from django.http import HttpRequest, HttpResponse

from association.governance.meetings.rules.printed_codes import HEX_TO_CODE
from association.governance.votes.models import Ballot
from cms.links.tokens import PersonalLink
from cms.security import cookies

#: Two voters of an assembly have about a one in a million chance of getting the same receipt.
RECEIPT_LENGTH = 10
#: The cookie holds only the latest receipts.
MAX_RECEIPTS_IN_COOKIE = 40
RECEIPTS_COOKIE = "vote_receipts"


def make_secret_vote_key(sending: str, elector: int) -> UUID:
    """Return the primary key for an elector's SecretVote.

    Args:
        sending: The random nonce of the form, unchanged on resubmission. If it is empty the key is random,
            because the elector's ID alone must never be enough to find the vote.
    """
    return uuid5(NAMESPACE_OID, f"{sending or uuid4()} {elector}")


def make_vote_receipt(key: UUID) -> str:
    """Return the receipt for the key of a SecretVote."""
    return key.hex[:RECEIPT_LENGTH].translate(HEX_TO_CODE)


def get_ballot_receipts(ballot: Ballot) -> list[str]:
    """Return the receipts of all the secret votes cast by phone, in alphabetical order."""
    if ballot.result_sheet:
        return ballot.result_sheet.get("receipts", [])
    return sorted(make_vote_receipt(key) for key in ballot.secret_votes.values_list("key", flat=True))


class ReceiptsLink(PersonalLink):
    """The link to the receipts of a counted ballot. It names no voter."""

    purpose = "governance.receipts"
    url_name = "governance_receipts"

    @classmethod
    def get_queryset(cls):
        return Ballot.objects.filter(state=Ballot.State.CLOSED).select_related("resolution__item__meeting")


def read_receipts_cookie(request: HttpRequest) -> list[tuple[int, str]]:
    """Return the (ballot ID, receipt) pairs of the votes cast from this browser."""
    pairs = re.findall(
        r"(\d{1,18})-([A-Z]{10})", request.COOKIES.get(cookies.add_host_prefix(RECEIPTS_COOKIE), "")
    )
    return [(int(ballot_id), receipt) for ballot_id, receipt in pairs]


def set_receipts_cookie(
    request: HttpRequest, response: HttpResponse, ballot: Ballot, receipts: Iterable[str]
) -> None:
    """Add new receipts to the cookie, which lasts until the browser is closed."""
    pairs = dict.fromkeys(
        [*read_receipts_cookie(request), *((ballot.pk, new_receipt) for new_receipt in receipts)]
    )
    response.set_cookie(
        cookies.add_host_prefix(RECEIPTS_COOKIE),
        ".".join(f"{ballot_id}-{receipt}" for ballot_id, receipt in list(pairs)[-MAX_RECEIPTS_IN_COOKIE:]),
        **cookies.get_secure_options(),
    )
