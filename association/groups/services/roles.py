"""The service that adds, ends and corrects the roles of people in working groups."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date, timedelta
from typing import TYPE_CHECKING

from django.db import transaction

from association.groups.models import GroupRole, Invitee, WorkingGroup
from association.groups.rules.periods import exists_throughout
from association.groups.services.invitations import sync_invitations, update_organisations
from association.records.term_services import TermService
from association.records.terms import TermConflict
from cms.core.dated import has_ended, today
from cms.mail.services import queue_email

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Person, User


#: A role that started longer ago than this is history being entered: its holder already knows.
MAX_NOTICE_DELAY = timedelta(days=31)


class RoleService(TermService[GroupRole, WorkingGroup]):
    """The term service for group roles.

    A person cannot hold the same role twice on one day, nor a role while the group does not exist. Their
    invitations to future meetings follow their roles.
    """

    model = GroupRole
    parent_field = "group"
    role_field = "role"
    conflict_rules = {
        TermConflict.TWICE: lambda term, other: (term.person, term.role) == (other.person, other.role)
    }
    designate_action = "groups.add_role"
    end_action = "groups.end_role"
    correct_action = "groups.correct_role"
    logged_fields = ("group", "person")
    error_messages = {
        TermConflict.TWICE: "{row.person} a déjà ce rôle dans ce groupe ({role}), {since}.",
        "over": "La fin de ce rôle est déjà enregistrée, avec effet le {row.end_on:%d/%m/%Y}.",
        "early": "{row.person} a ce rôle depuis le {row.start_on:%d/%m/%Y} : il ne peut pas se terminer "
        "avant.",
    }

    @transaction.atomic
    def designate(self, *, replace: bool = False, user: User | None = None, **values: object) -> GroupRole:
        """Create a role and e-mail the new member, unless they are a guest or the role is an old one."""
        row = super().designate(replace=replace, user=user, **values)
        if self.is_announced(row):
            self.notify(row, user)
        self.after_change(row, user)
        return row

    def is_announced(self, row: GroupRole) -> bool:
        """Return whether the holder of a new role is e-mailed."""
        is_news = row.start_on >= today() - MAX_NOTICE_DELAY and not has_ended(row)
        return is_news and row.role != GroupRole.Role.GUEST

    @transaction.atomic
    def change_organisation(
        self, *, row: GroupRole, organisation: Organisation | None, on: date, user: User | None = None
    ) -> GroupRole:
        """Continue a role for another organisation from a day, and return the row that holds from then.

        The time before stays with the former one. The holder keeps their invitations, and gets no e-mail.
        """
        row = self._lock_and_reload(row)
        if row.start_on >= on:
            following = self.correct(row=row, organisation=organisation, user=user)
        else:
            kept = {name: getattr(row, name) for name in ("group", "person", "role", "end_on", "decision")}
            self._validate_end_date(row, on, "early")
            self.end_locked(row, on, user)
            following = super().designate(organisation=organisation, start_on=on, user=user, **kept)
        update_organisations(invitees=Invitee.objects.filter(meeting__group=row.group, person=row.person))
        return following

    def notify(self, row: GroupRole, user: User | None) -> None:
        """E-mail somebody that they have a role in a group, at most once a day."""
        if email := row.person.preferred_email:
            queue_email(
                kind="groups.added",
                to=email,
                template="association/groups/emails/added.html",
                context={"role": row, "by": getattr(user, "person", None)},
                recipient=row.person,
                key=f"groups.added:{row.group_id}:{row.person_id}:{row.role}:{today()}",
            )

    def check_can_end(self, row: GroupRole, on: date) -> None:
        """Raise the BusinessRuleError that `end()` would."""
        if row.start_on < max(on, today()):
            self._validate_end_date(row, on, "early")

    def end(self, *, row: GroupRole, on: date, user: User | None = None, **values: object) -> GroupRole:
        """End a role. One that starts today or later, and would not last a day, is deleted."""
        if row.start_on >= max(on, today()):
            self.end_all(pk=row.pk, on=on, user=user)
            return row
        return super().end(row=row, on=on, user=user, **values)

    def get_error(self, row: GroupRole, others: Iterable[GroupRole]) -> str | None:
        if error := super().get_error(row, others):
            return error
        if exists_throughout(
            [period.as_period for period in row.group.periods.all()], row.start_on, row.end_on
        ):
            return None
        return "Le groupe n’existe pas pendant toute cette période : vérifiez sa date de création."

    def after_change(self, row: GroupRole, user: User | None) -> None:
        sync_invitations(group=row.group, user=user)

    def get_warnings(self, *, person: Person, start_on: date) -> list[str]:
        """Return the French warnings to show staff before a person joins a group."""
        warnings = []
        if not person.affiliations.active(start_on).exists():
            warnings.append(f"{person} n’a pas de poste en cours : aucune organisation ne lui sera associée.")
        if person.preferred_email is None:
            warnings.append(f"{person} n’a pas d’adresse e-mail : le réseau ne pourra pas lui écrire.")
        return warnings


roles = RoleService()
