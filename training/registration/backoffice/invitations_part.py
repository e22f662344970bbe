"""The invitations of a session, on its detail page."""

from association.involvements.asking import Period
from association.questions.lists import build_list_url
from association.questions.question import Condition
from cms.backoffice.views.inspection import FieldsSection, Notice
from training.catalogue.backoffice.detail_parts import DetailPart
from training.catalogue.event_access import MANAGE_EVENTS
from training.catalogue.models import CourseSession
from training.registration.services import inviting

#: For a first event, or a course, how long ago somebody may have attended another one to be proposed.
RECENT_MONTHS = 36


def build_invitees_url(session: CourseSession) -> str:
    """Return the list of the people who are likely to come to a session, and are not registered for it.

    An event is offered to those who came to it before. A course is not, since they have taken it.
    """
    course = session.course
    this_course = {"course": [str(course.pk)]}
    if not course.is_training and course.sessions.held().exists():
        conditions = [Condition("training", this_course)]
    else:
        conditions = [Condition("training", period=Period(months=RECENT_MONTHS))]
    if course.is_training:
        conditions.append(Condition("training", this_course, is_negated=True))
    not_registered = Condition("registration", {"session": [str(session.pk)]}, is_negated=True)
    return build_list_url("person", *conditions, not_registered)


class InvitationsPart(DetailPart):
    record: CourseSession

    @property
    def can_manage(self) -> bool:
        manages_event = not self.record.course.is_training and self.user.has_perm(MANAGE_EVENTS)
        return manages_event or self.user.has_perm("registration.change_registration")

    def notices(self) -> list[Notice]:
        if not (self.can_manage and inviting.has_moved_since_invitations(self.record)):
            return []
        return [
            Notice(
                "Les personnes invitées et non inscrites seront prévenues du nouveau jour ou lieu : "
                "l’e-mail partira 15 à 20 minutes après la dernière modification."
            )
        ]

    def get_action_buttons(self) -> list[dict]:
        session = self.record
        is_open = session.course.is_online and session.status().accepts_registrations
        if not (is_open and self.can_manage and self.user.has_perm("people.view_person")):
            return []
        return [{"url": build_invitees_url(session), "label": "Inviter", "icon": "mail"}]

    def sections(self) -> list:
        if not (self.can_manage and self.record.announced_to_invitees):
            return []
        count = inviting.get_invitations(self.record).order_by().values("address").distinct().count()
        return [FieldsSection("Invitations", [("Adresses invitées", str(count))])] if count else []
