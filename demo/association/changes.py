"""A few changes of telephone numbers, which the thread of a record offers to revert."""

from association.organisations.models import Organisation
from association.people.models import Person, User
from cms.core import audit

#: A number of the range that ARCEP keeps for fiction.
FORMER_PHONE = "05 36 49 00 00"


def create_changes(secretary: User) -> None:
    members = list(Organisation.objects.members().exclude(phone="").order_by("pk"))
    people = list(Person.objects.exclude(phone="").order_by("pk"))
    for record in [*members[::8], *people[::25]]:
        audit.record(
            record, "backoffice.edit", changes={"phone": [FORMER_PHONE, record.phone]}, user=secretary
        )
