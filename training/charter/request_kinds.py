"""The request for a team member's declaration of interests, and the link through which they make it."""

from datetime import timedelta

from django.db.models import Exists, OuterRef, Q, QuerySet

from association.correspondence.requests.kinds import PersonRequestKind
from association.people.models.interests import hash_declarant_email
from cms.core.dated import today
from cms.links.tokens import MAX_REQUEST_DURATION
from cms.requests.kinds import Action, Recipient, RequestLink, register
from training.charter.models import FundingCharter, ProgrammeInterest
from training.charter.rules.lifecycle import CharterState
from training.charter.services.transitions import lock_charter

#: The deadline is this long after the request, which is still awaited for `LATE_PERIOD`.
RESPONSE_PERIOD = timedelta(days=7)
LATE_PERIOD = timedelta(days=53)


class InterestsLink(RequestLink[ProgrammeInterest]):
    """The link through which a trainer declares. It shows only what was declared under its own address."""

    model = ProgrammeInterest
    purpose = "charter.interests"
    url_name = "programme_interests"
    max_age = RESPONSE_PERIOD + LATE_PERIOD

    @classmethod
    def get_queryset(cls) -> QuerySet[ProgrammeInterest]:
        rows = ProgrammeInterest.objects.filter(person__departed_on=None)
        return rows.select_related("charter__course", "person", "declaration")

    @classmethod
    def get_target(cls, pk: int) -> ProgrammeInterest | None:
        """Return the row of the link or, if an update of the course has replaced it, the one that follows."""
        interest = super().get_target(pk)
        if interest is None or interest.charter.state != CharterState.AMENDED:
            return interest
        rows = cls.get_queryset().filter(
            person=interest.person_id, charter__course=interest.charter.course_id
        )
        return rows.order_by("charter__version").last()

    def get_data(self) -> str:
        return hash_declarant_email(self.get_required_email())

    def is_valid(self) -> bool:
        interest = self.target
        is_moved = interest.pk != self.original_target_id
        if is_moved or (interest.email and self.data):
            # After a merge, or in a reminder, the address of the link may not be that of the row.
            emails = interest.person.get_trusted_emails()
            interest.email = next((email for email in emails if hash_declarant_email(email) == self.data), "")
        has_successor = interest.sent_at and interest.sent_at > self.issued_at + MAX_REQUEST_DURATION
        if has_successor and not is_moved and interest.email.lower() != self.get_required_email().lower():
            return False  # A later e-mail has brought another link to the preferred address.
        return bool(interest.email) and interest.charter.accepts_declarations


@register
class InterestsRequest(PersonRequestKind[ProgrammeInterest]):
    """The law requires the declaration, so staff can neither withdraw the request nor answer it."""

    code = "interets"
    label = "Liens d’intérêts"
    model = ProgrammeInterest
    campaign_field = "charter"
    view_permission = "charter.view_fundingcharter"
    change_permission = "charter.change_fundingcharter"
    related = ("charter__course",)
    schedule = (timedelta(0),)
    actions = frozenset({Action.MOVE_DEADLINE})
    is_signature = True
    is_confidential = True  # Its link shows the earlier declaration: see `readable_by_declarant()`.
    link_class = InterestsLink
    button_label = "Remplir ma déclaration"
    mail_kind = "charter.interests"
    email_template = "training/charter/emails/interests.html"
    is_on_campaign_page = False

    def get_rows(self, campaign: FundingCharter | None = None) -> QuerySet[ProgrammeInterest]:
        """Leave out the team members who were never asked: each has a row as soon as they join."""
        return super().get_rows(campaign).exclude(due_on=None, answered_at=None)

    def get_expected_filter(self) -> Q:
        """Await only the latest request for a course, since a new version copies those that are open."""
        later = ProgrammeInterest.objects.filter(
            Q(sent_at__gt=OuterRef("sent_at")) | Q(sent_at=OuterRef("sent_at"), pk__gt=OuterRef("pk")),
            person=OuterRef("person"),
            charter__course=OuterRef("charter__course"),
        )
        return super().get_expected_filter() & ~Q(Exists(later))

    def get_open_filter(self) -> Q:
        """Match `FundingCharter.accepts_declarations`."""
        is_unsigned = Q(charter__state__in=CharterState.unsigned_states())
        is_self_declared = Q(charter__is_self_declared=True, charter__state=CharterState.PUBLISHED)
        return (is_unsigned | is_self_declared) & Q(due_on__gte=today() - LATE_PERIOD)

    def get_title(self, request: ProgrammeInterest) -> str:
        return f"Vos liens d’intérêts pour « {request.charter.course.title} »"

    def send_email(self, request: ProgrammeInterest, recipient: Recipient) -> None:
        address = recipient.address.lower()
        if request.email and request.email != address:
            InterestsLink.revoke(request)
        ProgrammeInterest.objects.filter(pk=request.pk).update(email=address)
        super().send_email(request, recipient)

    def lock_campaign(self, campaign: FundingCharter) -> FundingCharter:
        return lock_charter(campaign)
