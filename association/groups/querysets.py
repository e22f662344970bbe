"""The querysets of working groups. In every method, `on=None` means today."""

from datetime import date
from typing import TYPE_CHECKING, Self, TypedDict

from django.db import models
from django.db.models import Case, Count, Exists, OuterRef, Prefetch, Subquery, When
from django.db.models.functions import Coalesce, TruncDate
from django.utils import timezone

from association.people.models import Affiliation, Person, PersonEmail, User
from cms.core.dated import DatedQuerySet, active_on_q, ends_after_q, today
from cms.core.querysets import BaseQuerySet

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations

    from association.groups.models import WorkingGroup


class StatusAnnotation(TypedDict):
    status: str | None


class WorkingGroupQuerySet(BaseQuerySet):
    def with_status(
        self, on: date | None = None
    ) -> WorkingGroupQuerySet[WithAnnotations[WorkingGroup, StatusAnnotation]]:
        """Annotate `status` on a date: active, suspended, or None if closed or not created yet."""
        periods = self.model._meta.get_field("periods").related_model.objects
        return self.annotate(
            status=Subquery(periods.filter(active_on_q(on), group=OuterRef("pk")).values("status")[:1])
        )

    def with_last_status(self) -> Self:
        """Annotate `last_status`: that of the open-ended period, from which the next transition starts."""
        periods = self.model._meta.get_field("periods").related_model.objects
        return self.annotate(
            last_status=Subquery(periods.open().filter(group=OuterRef("pk")).values("status")[:1])
        )

    def with_member_count(self, on: date | None = None) -> Self:
        """Annotate `member_count`: the number of distinct members on a date, excluding guests."""
        member_roles = self._roles().active(on).excluding_guests().filter(group=OuterRef("pk")).order_by()
        counts = member_roles.values("group").annotate(number=Count("person", distinct=True)).values("number")
        return self.annotate(member_count=Coalesce(Subquery(counts), 0))

    def with_leads(self, on: date | None = None) -> Self:
        """Prefetch into `leads` the GroupRole rows of the group's leads on a date."""
        rows = self._roles().active(on).filter(role="lead").select_related("person")
        return self.prefetch_related(Prefetch("roles", rows.order_by("person__search_text"), to_attr="leads"))

    def started(self, on: date | None = None) -> Self:
        """Filter on the groups that had started by a date, including those that are closed."""
        periods = self.model._meta.get_field("periods").related_model.objects
        on = on or today()
        return self.filter(Exists(periods.filter(start_on__lte=on, group=OuterRef("pk"))))

    def running(self, on: date | None = None) -> Self:
        """Filter on the groups that are active or suspended on a date."""
        periods = self.model._meta.get_field("periods").related_model.objects
        return self.filter(Exists(periods.filter(active_on_q(on), group=OuterRef("pk"))))

    def led_by(self, user: User, on: date | None = None) -> Self:
        """Filter on the groups that a user leads on a date."""
        return self._with_user_role(user, on, role="lead")

    def visible_to(self, user: User, on: date | None = None) -> Self:
        """Filter on the groups whose pages a user may open: those where they have a role other than guest."""
        roles = self.model._meta.get_field("roles").related_model.Role
        return self._with_user_role(user, on, role__in=roles.member_roles())

    def _roles(self) -> GroupRoleQuerySet:
        return self.model._meta.get_field("roles").related_model.objects.all()

    def _with_user_role(self, user: User, on: date | None, **role: object) -> Self:
        user_roles = self._roles().active(on).filter(person__user=user, group=OuterRef("pk"), **role)
        return self.filter(Exists(user_roles))


class GroupRoleQuerySet(DatedQuerySet):
    def excluding_guests(self) -> Self:
        """Exclude guests, who are not counted as members and cannot open the pages of the group."""
        return self.filter(role__in=self.model.Role.member_roles())

    def with_typed_email(self) -> Self:
        """Annotate `typed_email`: the address that a lead typed for a newcomer, or None.

        It lets the leads notice a typing error, and is None once the person has signed in or staff have
        confirmed their identity. No other address of a member is shown to a lead.
        """
        typed_emails = PersonEmail.objects.filter(
            person=OuterRef("person"),
            source=Person.NAMED_BY_LEAD,
            person__user=None,
            person__to_confirm=Person.ToConfirm.IDENTITY,
        )
        address = Subquery(typed_emails.values("address")[:1])
        return self.annotate(typed_email=Case(When(source=self.model.FROM_LEAD, then=address)))

    def with_represented_organisation(self, on: date | None = None) -> Self:
        """Annotate `represented_organisation_id`: the organisation on whose behalf the role is held.

        It is the role's own organisation, or else that of the person's main affiliation on the date `on`.
        """
        affiliations = Affiliation.objects.filter(active_on_q(on), person=OuterRef("person")).order_by(
            "-main", "-start_on", "pk"
        )
        return self.annotate(
            represented_organisation_id=Coalesce(
                "organisation_id",
                Subquery(affiliations.values("organisation_id")[:1]),
                output_field=models.BigIntegerField(),
            )
        )


class JoinRequestQuerySet(BaseQuerySet):
    def confirmed(self) -> Self:
        """Exclude the requests that anybody may have typed under another's address."""
        return self.exclude(state=self.model.State.UNCONFIRMED)

    def pending(self) -> Self:
        """Filter on the confirmed requests that await an answer, in groups that are not closed."""
        groups = self.model._meta.get_field("group").related_model.objects
        return self.filter(state=self.model.State.PENDING, group__in=groups.running().values("pk"))


class GroupMeetingQuerySet(BaseQuerySet):
    def awaited(self) -> Self:
        """Filter on the meetings that are convened and have not started."""
        return self.filter(state=self.model.State.CONVENED, starts_at__gt=timezone.now())

    def visible_to(self, user: User, on: date | None = None) -> Self:
        """Filter on the meetings of a user's groups, and those to which they have a valid invitation."""
        group = self.model._meta.get_field("group").related_model
        group_ids = group.objects.visible_to(user, on).values("pk")
        invitations = self.model._meta.get_field("invitees").related_model.objects.still_valid(on)
        invited = invitations.filter(person__user=user, meeting=OuterRef("pk"))
        return self.filter(models.Q(group__in=group_ids) | Exists(invited))


class InviteeQuerySet(BaseQuerySet):
    def still_valid(self, on: date | None = None) -> Self:
        """Filter on the valid sent invitations: those of guests, and of members on the day of the meeting.

        A role that has ended by the date `on` gives no access, even to a meeting held during that role.
        """
        roles = self.model.person.field.related_model._meta.get_field("group_roles").related_model
        on = on or today()
        member_roles = roles.objects.active(OuterRef("meeting_day")).excluding_guests()
        member_roles = member_roles.filter(
            ends_after_q(on),
            group=OuterRef("meeting__group"),
            person=OuterRef("person"),
        )
        return self.alias(meeting_day=TruncDate("meeting__starts_at")).filter(
            models.Q(role=roles.Role.GUEST) | Exists(member_roles), invited_at__isnull=False
        )
