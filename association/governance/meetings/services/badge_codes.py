"""The code printed on a badge, read by a scanner or typed."""

from association.governance.meetings.rules.printed_codes import (
    CODE_ALPHABET,
    CODE_TO_HEX,
    HEX_TO_CODE,
    normalize_typed_code,
)
from association.governance.models import Meeting, Participant
from association.meetings.schedule import format_long_date
from cms.core.errors import BusinessRuleError
from cms.security.keys import make_signatures, matches_any_signature

SIGNATURE_LENGTH = 8  # A random code matches once in four billion.
MAX_CODE_LENGTH = SIGNATURE_LENGTH + 16  # A participant ID has at most 16 hexadecimal digits.


def make_badge_code(participant: Participant) -> str:
    """Return the code of a participant's badge: a signature followed by the ID, such as "KRDTXBNCF"."""
    return _get_valid_codes(participant.pk)[0]


def is_badge_code(typed: str) -> bool:
    """Return whether the typed text has the length and alphabet of a badge code."""
    code = normalize_typed_code(typed)
    return SIGNATURE_LENGTH < len(code) <= MAX_CODE_LENGTH and not set(code) - set(CODE_ALPHABET)


def get_participant_by_badge(meeting: Meeting, typed: str) -> Participant:
    """Return the participant that a badge code belongs to.

    Raises:
        BusinessRuleError: The code is invalid, or belongs to another meeting.
    """
    code = normalize_typed_code(typed)
    participant_id = int(code[SIGNATURE_LENGTH:].translate(CODE_TO_HEX), 16)
    participant = None
    if matches_any_signature(code, _get_valid_codes(participant_id)):
        participant = Participant.objects.select_related("meeting").filter(pk=participant_id).first()
    if participant is None:
        raise BusinessRuleError("Ce badge est illisible : cherchez la personne par son nom.")
    if participant.meeting_id != meeting.pk:
        other = f"« {participant.meeting} », {format_long_date(participant.meeting.starts_at)}"
        raise BusinessRuleError(
            f"Ce badge est celui d’une autre séance : {other}. L’arrivée n’est pas enregistrée."
        )
    return participant


def _get_valid_codes(participant_id: int) -> list[str]:
    digests = make_signatures("governance.badge", str(participant_id))
    return [f"{digest[:SIGNATURE_LENGTH]}{participant_id:x}".translate(HEX_TO_CODE) for digest in digests]
