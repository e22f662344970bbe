"""The sentences that the minutes of a meeting share with their extracts."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import TYPE_CHECKING

from association.governance.bodies.models.statutes import DecisionRule
from association.governance.meetings.models.participants import Presence
from association.meetings.schedule import format_long_date
from cms.core.french import french_date, french_time
from cms.documents.blocks import Block

if TYPE_CHECKING:
    from association.governance.models import Approval, Body, Meeting

#: The endings of feminine names of bodies: commission, conférence, cellule, chambre, plénière…
FEMININE_ENDINGS = ("ion", "ence", "ance", "ule", "bre", "ère", "ée")
ASSEMBLY_KIND_PATTERN = re.compile(
    r"\b((extra)?ordinaire( et (extra)?ordinaire)?|mixte|constitutive)\b", re.IGNORECASE
)
#: What follows the name of somebody who sits or votes in the place of the person convened.
CAPACITY_WORDS: dict[str, str] = {
    Presence.Capacity.DEPUTY: "en suppléance",
    Presence.Capacity.DELEGATE: "sur délégation",
}
CALLERS = {
    "president": "sur convocation de la présidence",
    "board": "sur convocation du conseil d’administration",
    "members": "à la demande de membres, sur convocation",
}


def format_body_complement(body: Body) -> str:
    """Return a body's name after « de »: « du bureau », « de l’assemblée générale », « de la commission »."""
    name = body.name if body.name[:2].isupper() else body.name[0].lower() + body.name[1:]
    noun = name.split()[0].lower()
    if noun[0] in "aeéiou":
        return f"de l’{name}"
    return f"de la {name}" if noun.endswith(FEMININE_ENDINGS) else f"du {name}"


def format_minutes_subject(meeting: Meeting) -> str:
    """Return the end of the title: « du bureau du 12 mars 2026 »."""
    body = format_body_complement(meeting.body)
    if meeting.is_consultation:
        body = f"de la consultation écrite {body}"
    elif meeting.body.is_assembly and not ASSEMBLY_KIND_PATTERN.search(body):
        body += f" {_get_assembly_kind(meeting)}"
    return f"{body} du {french_date(meeting.starts_at)}"


def _get_assembly_kind(meeting: Meeting) -> str:
    """Return « ordinaire », « extraordinaire » or both: as in the meeting's title, or else as it decides."""
    if match := ASSEMBLY_KIND_PATTERN.search(meeting.title):
        return match[0].lower()
    regimes = set(meeting.items.deciding().values_list("regime", flat=True))
    if regimes <= {DecisionRule.Regime.ORDINARY}:
        return "ordinaire"
    return "ordinaire et extraordinaire" if DecisionRule.Regime.ORDINARY in regimes else "extraordinaire"


def describe_opening(meeting: Meeting) -> str:
    """Say who met, when, where and on whose convocation."""
    if meeting.is_consultation:
        return (
            f"Les membres {format_body_complement(meeting.body)} ont été consultés par écrit, par un e-mail "
            f"envoyé le {french_date(meeting.convened_at)}. "
            f"Le vote a été clos le {french_date(meeting.day)}."
        )
    room = f"en présentiel ({meeting.place})" if meeting.place else "en présentiel"
    place = {"on_site": room, "remote": "à distance"}.get(meeting.mode, f"{room} et à distance")
    if meeting.after_assembly_id and not meeting.participants.filter(presences__remote=True).exists():
        place = room if meeting.mode == "mixed" else place
    start = meeting.starts_at
    if meeting.opened_at and french_date(meeting.opened_at) == french_date(start):
        # Otherwise it was recorded after its day. One convened outside may be entered after it began.
        start = min(start, meeting.opened_at) if meeting.outside_convocation else meeting.opened_at
    sentence = (
        f"Le {format_long_date(start)} à {french_time(start)}, les membres "
        f"{format_body_complement(meeting.body)} se sont réunis {place}"
    )
    if meeting.after_assembly_id:
        sentence += (
            ", sans convocation écrite, à l’issue de l’assemblée générale qui venait de renouveler le conseil"
        )
    elif meeting.convened_at:
        sentence += f", {CALLERS[meeting.called_by]} envoyée le {french_date(meeting.convened_at)}"
        sentence += f" {meeting.outside_convocation}".rstrip(" .")
    if meeting.first_call:
        sentence += (
            ". Il s’agit d’une seconde convocation, le quorum n’ayant pas été atteint le "
            f"{french_date(meeting.first_call.starts_at)}"
        )
    return f"{sentence}."


def get_signature_blocks(meeting: Meeting, signatures: Sequence[Approval] = ()) -> list[Block]:
    """Return a box for each signer, with their electronic signature or else room to sign by hand."""
    statements = {signature.subject: signature.statement for signature in signatures}
    signers = meeting.get_signers()
    boxes = [("minutes", "La présidence", signers.chair), ("secretary", "Le secrétariat", signers.secretary)]
    suffix = "" if meeting.is_consultation else " de séance"
    rows = [
        (role + suffix, name, statements.get(subject, "Date et signature"))
        for subject, role, name in boxes
        if name or subject in statements
    ]
    return [Block("signatures", rows=rows)] if rows else []
