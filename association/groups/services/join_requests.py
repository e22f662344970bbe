"""Joining a group: a visitor asks and confirms their address, then a lead or the staff answers."""

from datetime import timedelta

from django.conf import settings
from django.db import transaction
from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from association.groups.models import GroupRole, JoinRequest, WorkingGroup
from association.groups.services.active_groups import check_row_limit, is_group_member, lock_active_group
from association.groups.services.colleagues import (
    Colleague,
    find_colleague,
    find_email_owner,
    get_or_create_colleague,
)
from association.groups.services.roles import roles
from association.people.models import Person, User
from association.people.services.staff_recipients import get_staff_emails
from cms.backoffice.roles import Role
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.links.tokens import PersonalLink
from cms.mail.mailbox_limits import check_mailbox_limit, reset_mailbox_limit
from cms.mail.services import queue_email

State = JoinRequest.State
#: How long the same form counts as a double submission.
RESEND_DELAY = timedelta(minutes=10)
#: How long the leads have to answer before a request shows on the staff's dashboard.
ANSWER_DELAY = timedelta(days=7)


class ApplicantLink(PersonalLink[JoinRequest]):
    """The link with which an applicant confirms their request, then follows it."""

    purpose = "groups.join_request"
    url_name = "group_join_status"

    @classmethod
    def get_queryset(cls) -> QuerySet[JoinRequest]:
        return JoinRequest.objects.filter(group__in=WorkingGroup.objects.running()).select_related("group")

    def get_recipient(self) -> str:
        return self.target.email


class JoinDecisionLink(PersonalLink[JoinRequest]):
    """The link with which a lead answers a request. It ends with their role."""

    purpose = "groups.join_decision"
    url_name = "group_join_decision"

    @classmethod
    def get_queryset(cls) -> QuerySet[JoinRequest]:
        return JoinRequest.objects.confirmed().select_related("group")

    def get_allowed_recipients(self) -> list[Person]:
        return _get_leads(self.target.group)


def get_applicant(join_request: JoinRequest) -> Colleague:
    """Return the address and the name on a request."""
    return Colleague(join_request.email, join_request.last_name, join_request.first_name)


def get_requests_for_staff() -> QuerySet[JoinRequest]:
    """Return the pending requests that no lead can receive, or that the leads have left unanswered."""
    reachable_leads = GroupRole.objects.active().filter(
        group=OuterRef("group"), role=GroupRole.Role.LEAD, person__emails__isnull=False
    )
    is_late = Q(created_at__lt=timezone.now() - ANSWER_DELAY)
    return JoinRequest.objects.pending().filter(is_late | ~Exists(reachable_leads)).select_related("group")


@transaction.atomic
def request_to_join(
    *, group: WorkingGroup, applicant: Colleague, introduction: str = "", is_signed_in: bool = False
) -> JoinRequest:
    """Store a request, and e-mail the link that confirms it. A pending request is never overwritten.

    No person is read for a visitor, so nothing reveals whether the address is known. The e-mail repeats
    nothing that they typed.

    Args:
        is_signed_in: Whether the applicant is signed in under this name and address. No link is then needed.

    Raises:
        BusinessRuleError: The group is not active, or too many e-mails were asked for this address.
    """
    group = lock_active_group(group)
    fields = {
        "email": applicant.email,
        "last_name": applicant.last_name,
        "first_name": applicant.first_name,
        "introduction": introduction,
    }
    is_pending = Q(state=State.PENDING, email=applicant.email)
    is_repeated = Q(state=State.UNCONFIRMED, created_at__gt=timezone.now() - RESEND_DELAY, **fields)
    join_request = group.join_requests.filter(is_pending | is_repeated).first()
    if join_request is None:
        join_request = group.join_requests.create(**fields)
    if is_signed_in:
        return confirm_request(join_request=join_request)
    check_mailbox_limit(purpose=ApplicantLink.purpose, address=applicant.email)
    sending_number = (timezone.now() - join_request.created_at) // RESEND_DELAY
    queue_email(
        kind="groups.join_confirmation",
        to=applicant.email,
        template="association/groups/emails/join_confirmation.html",
        context={"group": group, "url": ApplicantLink(join_request).url},
        key=f"groups.join_confirmation:{join_request.pk}:{sending_number}",
    )
    return join_request


@transaction.atomic
def confirm_request(*, join_request: JoinRequest) -> JoinRequest:
    """Pass a request on to the leads, once, under the name on file for its address if there is one.

    The request of somebody who is already a member is accepted, and nobody is e-mailed.

    Raises:
        BusinessRuleError: The group is not active or has too many requests, or others share the address.
    """
    group = lock_active_group(join_request.group)
    join_request = _reload(join_request)
    if join_request.state != State.UNCONFIRMED:
        return join_request
    check_row_limit(group.join_requests.pending(), "demandes en attente")
    applicant = get_applicant(join_request)
    person = find_email_owner(applicant) or find_colleague(applicant)
    if person:
        join_request.last_name = person.last_name
        join_request.first_name = person.first_name
    is_member = person is not None and is_group_member(group, person)
    join_request.state = State.ACCEPTED if is_member else State.PENDING
    join_request.save()
    group.join_requests.filter(state=State.UNCONFIRMED, email=join_request.email).delete()
    reset_mailbox_limit(purpose=ApplicantLink.purpose, address=join_request.email)
    if not is_member:
        audit.record(group, "groups.request_to_join", data={"join_request": join_request.pk})
        _notify_leads_or_staff(join_request)
    return join_request


@transaction.atomic
def answer_request(
    *, join_request: JoinRequest, decision: str, reason: str = "", user: User | None = None
) -> None:
    """Accept or decline a request, and e-mail the applicant. Repeating the same answer does nothing.

    Args:
        decision: `State.ACCEPTED` or `State.DECLINED`.
        reason: The text added to the e-mail of a refusal.

    Raises:
        BusinessRuleError: The request is not pending, or the applicant cannot be made a member.
    """
    group = lock_record(join_request.group)
    join_request = _reload(join_request)
    if join_request.state == decision:
        return
    if join_request.state != State.PENDING:
        raise BusinessRuleError(
            f"Cette demande n’attend pas de réponse : elle est {join_request.get_state_display().lower()}."
        )
    if decision == State.ACCEPTED:
        action = "groups.accept_request"
        _add_applicant(join_request, user)
    else:
        action = "groups.decline_request"
        queue_email(
            kind="groups.join_declined",
            to=join_request.email,
            template="association/groups/emails/join_declined.html",
            context={"join_request": join_request, "reason": reason},
        )
    join_request.state = decision
    join_request.save(update_fields=["state"])
    audit.record(group, action, user=user, data={"join_request": join_request.pk})


def _reload(join_request: JoinRequest) -> JoinRequest:
    current = JoinRequest.objects.select_related("group").filter(pk=join_request.pk).first()
    if current is None:
        raise BusinessRuleError("Cette demande vient d’être remplacée ou supprimée.")
    return current


def _add_applicant(join_request: JoinRequest, user: User | None) -> None:
    group = lock_active_group(join_request.group)
    person = get_or_create_colleague(
        group=group, colleague=get_applicant(join_request), source=Person.SIGNED_UP, user=user
    )
    if not is_group_member(group, person):
        roles.designate(
            group=group,
            person=person,
            role=GroupRole.Role.MEMBER,
            start_on=today(),
            source=GroupRole.FROM_REQUEST,
            user=user,
        )


def _get_leads(group: WorkingGroup) -> list[Person]:
    lead_ids = group.roles.active().filter(role=GroupRole.Role.LEAD).values("person")
    return list(Person.objects.filter(pk__in=lead_ids).prefetch_related("emails"))


def _notify_leads_or_staff(join_request: JoinRequest) -> None:
    """E-mail a request. Replies must not go to the applicant, because they would quote the lead's link."""
    leads = {email: lead for lead in _get_leads(join_request.group) if (email := lead.preferred_email)}
    emails = list(leads) or get_staff_emails(groups__name=Role.MEMBERSHIP_ADMINISTRATOR.label)
    staff_url = settings.SITE_URL + join_request.get_backoffice_url()
    for email in emails:
        lead = leads.get(email)
        url = JoinDecisionLink(join_request, lead).url if lead else staff_url
        queue_email(
            kind="groups.join_request",
            to=email,
            template="association/groups/emails/join_request.html",
            context={"join_request": join_request, "lead": lead, "url": url},
            recipient=lead,
        )
