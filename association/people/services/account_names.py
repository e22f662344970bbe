"""The account name shown in history pages, evidence records and e-mails.

Staff have the name on their invitation and keep it after they leave; a superuser can change it. Any other
account takes the name of its Person once the identity is verified. Until then, its e-mail address is shown.
"""

from association.people.models import Invitation, Person, User
from association.people.rules.names import is_lookalike_name
from cms.mail.services import queue_email


def sync_account_name(*, user: User) -> None:
    """Copy the name of the account's verified Person, or else mark a non-staff name as unverified.

    Each sign-in calls this. It writes only if something changes, or cached pages would be invalidated.
    """
    user = User.objects.get(pk=user.pk)
    person = Person.objects.filter(user=user).first()
    if person and not person.has_unverified_identity:
        is_same_name = (user.first_name, user.last_name) == (person.first_name, person.last_name)
        if user.is_name_unverified or not (user.was_staff or is_same_name):
            set_verified_name(user=user, named=person)
    elif not (user.was_staff or user.is_name_unverified):
        User.objects.filter(pk=user.pk).update(is_name_unverified=True)


def set_verified_name(*, user: User, named: Person | Invitation) -> None:
    """Give an account the name of `named`, unless it already has a verified staff name."""
    names = {"first_name": named.first_name, "last_name": named.last_name}
    renamed = User.objects.filter(pk=user.pk).exclude(was_staff=True, is_name_unverified=False)
    if renamed.update(**names, is_name_unverified=False):
        user.refresh_from_db(fields=[*names, "is_name_unverified", "was_staff"])
        if user.was_staff:
            notify_namesakes(user)


def clear_account_name(*, user: User) -> None:
    """Clear the name of a non-staff account, which is then displayed by its e-mail address.

    Without a name, signing in creates no Person: staff have to give the account one.
    """
    User.objects.filter(pk=user.pk, was_staff=False).update(
        first_name="", last_name="", is_name_unverified=True
    )


def mark_as_staff(*, user: User) -> None:
    """Set `was_staff`, which freezes the account's name, and notify its namesakes the first time."""
    user.was_staff = True
    if User.objects.filter(pk=user.pk, was_staff=False).update(was_staff=True):
        notify_namesakes(user)


def notify_namesakes(user: User) -> None:
    """E-mail the other accounts with a lookalike name, since this account's actions will look like theirs."""
    if user.is_name_unverified:
        return
    others = User.objects.filter(is_name_unverified=False).exclude(pk=user.pk)
    for other in others.only("email", "first_name", "last_name"):
        if is_lookalike_name(other, user):
            context = {"account": user.email, "name": str(user)}
            queue_email(
                kind="people.account_notice",
                to=other.email,
                template="association/people/accounts/emails/namesake.html",
                context=context,
            )
