"""The members of the governing bodies and of their meetings, as « Écrire » reaches them."""

from collections.abc import Iterator, Sequence

from django.db.models import prefetch_related_objects

from association.correspondence import audiences
from association.correspondence.audiences import Addressee, Audience, get_people_addressees
from association.governance.meetings.services.participants import (
    get_holders_and_deputies,
    get_roll_to_convene,
)
from association.governance.models import Body, Mandate, Meeting
from association.membership.mail_audiences import get_member_addressees
from association.membership.models import Membership

REASON = "Vous recevez cet e-mail en raison de votre participation à une instance du réseau."


def get_body_addressees(keys: Sequence[int], roles: Sequence[str]) -> list[Addressee]:
    """Return who sits today in these bodies. A general assembly is made of the active members."""
    mandates = Mandate.objects.active().filter(seat__body__in=keys, kind__in=roles)
    addressees = [
        Addressee.for_person(mandate.person, role=mandate.get_kind_display().lower())
        for mandate in mandates.select_related("person").prefetch_related("person__emails")
    ]
    if any(body.is_assembly for body in Body.objects.filter(pk__in=keys)):
        members = Membership.objects.active().values_list("organisation", flat=True)
        addressees += get_member_addressees(list(members), roles)
    return list(dict.fromkeys(addressees))


def get_meeting_addressees(keys: Sequence[int], roles: Sequence[str]) -> list[Addressee]:
    """Return who is convened to these meetings or, before the convocation, who would be."""
    addressees: list[Addressee] = []
    for meeting in Meeting.objects.filter(pk__in=keys).select_related("body", "rule_set"):
        addressees += _find_meeting_addressees(meeting, roles)
    return addressees


def _find_meeting_addressees(meeting: Meeting, roles: Sequence[str]) -> Iterator[Addressee]:
    guests = meeting.participants.on_roll().filter(is_guest=True).with_names()
    participants = [*get_roll_to_convene(meeting), *guests]
    delegations = get_holders_and_deputies(meeting, participants)
    prefetch_related_objects([person for people in delegations for person in people.everybody], "emails")
    for participant, people in zip(participants, delegations, strict=True):
        organisation = participant.organisation if meeting.body.is_assembly else None
        role = "guest" if participant.is_guest else "holder"
        is_chosen = role in roles
        if is_chosen and people.holder:
            yield Addressee.for_person(people.holder, organisation)
        if is_chosen and not people.everybody:
            address = organisation.email if organisation else ""
            seat = participant.seat.label if participant.seat else ""
            yield Addressee(address, None, organisation, seat, missing_reason="aucun titulaire")
        replaces_holder = is_chosen and not people.holder
        if replaces_holder or "deputy" in roles:
            for deputy in people.deputies:
                yield Addressee.for_person(deputy, organisation, "suppléant")


BODY_MEMBERS = audiences.register(
    Audience(
        code="governance.body_message",
        read_permission="governance.change_body",
        reason=REASON,
        get_addressees=get_body_addressees,
        roles={"holder": "Titulaires", "deputy": "Suppléants"},
    )
)
MANDATE_HOLDERS = audiences.register(
    Audience(
        code="governance.mandate_message",
        read_permission="governance.change_mandate",
        reason=REASON,
        get_addressees=get_people_addressees,
    )
)
MEETING_PARTICIPANTS = audiences.register(
    Audience(
        code="governance.meeting_message",
        read_permission="governance.change_meeting",
        reason=REASON,
        get_addressees=get_meeting_addressees,
        roles={"holder": "Titulaires", "deputy": "Suppléants", "guest": "Invités"},
    )
)
