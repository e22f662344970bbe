"""The code shown on the meeting room's screen, with which people check in from their phone."""

from __future__ import annotations

from typing import TYPE_CHECKING

from cms.security.keys import make_signatures, matches_any_signature

if TYPE_CHECKING:
    from association.governance.models import Meeting


ARRIVAL_CODE_LENGTH = 6


def get_arrival_code(meeting: Meeting) -> str:
    """Return the six-digit check-in code of a meeting, derived from its primary key."""
    return _get_valid_codes(meeting)[0]


def is_arrival_code(meeting: Meeting, typed: str) -> bool:
    """Return whether the typed text is the meeting's check-in code, ignoring spaces."""
    return matches_any_signature("".join(typed.split()), _get_valid_codes(meeting))


def _get_valid_codes(meeting: Meeting) -> list[str]:
    digests = make_signatures("governance.door", str(meeting.pk))
    return [f"{int(digest, 16) % 10**ARRIVAL_CODE_LENGTH:0{ARRIVAL_CODE_LENGTH}d}" for digest in digests]
