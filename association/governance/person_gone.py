"""Who dies or leaves sits in no body any more, nor comes to a meeting as a guest."""

from association.governance.bodies.services.mandates import mandates
from association.governance.models import Meeting, Participant
from association.people.endings import EndOfInvitations, EndOfTerms, register


def invited(person):
    """As a guest: members' lines follow from the register, where nobody is convened for an empty seat."""
    to_come = (Meeting.State.DRAFT, Meeting.State.CONVENED)
    rows = Participant.objects.filter(person=person, guest=True, meeting__state__in=to_come)
    return rows.select_related("meeting")


register(EndOfTerms("seats", mandates, {"holder": "plus de titulaire"}, votes=True))
register(EndOfInvitations("guest_of_bodies", invited))
