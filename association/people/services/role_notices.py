"""The actions « Attribuer un rôle » and « Terminer le rôle », with an e-mail to the account's owner."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction

from association.people.accounts.sign_in_methods import describe_other_sign_in_methods
from association.people.services import staff
from cms.backoffice.roles import Role
from cms.mail.services import queue_email

if TYPE_CHECKING:
    from association.people.models import RoleAssignment, User


@transaction.atomic
def grant_role_and_notify(*, user: User, role: str, by: User, end_on: date | None = None) -> RoleAssignment:
    """Grant a role from today to a user who did not ask for it, and notify them by e-mail.

    A user who is new to the staff is signed out everywhere. Otherwise a session left open on a shared
    computer could set up their second factor.

    Raises:
        BusinessRuleError: See `staff.grant_role`.
    """
    is_new_staff = not staff.is_staff(user)
    assignment = staff.grant_role(user=user, role=role, by=by, end_on=end_on)
    if is_new_staff:
        staff.end_sessions(user=user)
    context = {
        "by": by,
        "role": Role(role).label,
        "last_day": assignment.last_day,
        "other_sign_in_methods": describe_other_sign_in_methods(user),
    }
    _send_account_notice(user, "association/people/accounts/emails/role_given.html", context)
    return assignment


@transaction.atomic
def end_role_and_notify(*, assignment: RoleAssignment, by: User) -> None:
    """End a role today and notify its holder by e-mail. See `staff.end_role` for the errors."""
    user = staff.end_role(assignment=assignment, by=by)
    context = {"by": by, "role": Role(assignment.role).label}
    _send_account_notice(user, "association/people/accounts/emails/role_ended.html", context)


def _send_account_notice(user: User, template: str, context: dict) -> None:
    queue_email(
        kind="people.account_notice", to=user.email, template=template, context=context, recipient=user
    )
