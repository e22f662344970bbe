"""The name that histories, proofs and messages give to what an account does.

The staff have the one they were invited under, which a superuser may change. Any other account has that of
its record once the network has recognised it; until then it is shown as unchecked.
"""

from association.people.models import Person, User
from association.people.services import staff


def follow_record(*, user):
    """Bring the name of an account in step with its record, or with its having none."""
    user = User.objects.get(pk=user.pk)
    if staff.standing_rank(user) and not user.name_unchecked:
        return
    person = Person.objects.filter(user=user).first()
    if person and not person.is_unrecognised:
        give_checked_name(user=user, named=person)
    else:
        User.objects.filter(pk=user.pk).update(name_unchecked=True)


def give_checked_name(*, user, named):
    """named: the Person or the Invitation whose name the account takes."""
    names = {"first_name": named.first_name, "last_name": named.last_name}
    User.objects.filter(pk=user.pk).update(**names, name_unchecked=False)


def forget_name(*, user):
    """The account is known by its address until staff give it a record: signing in makes none."""
    User.objects.filter(pk=user.pk).update(first_name="", last_name="", name_unchecked=True)
