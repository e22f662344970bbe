"""Creation of a person, with their profession, e-mail address and affiliation."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction

from association.people.models import Person, User
from association.people.services.affiliations import begin_affiliation
from association.people.services.emails import add_email
from cms.core import audit
from cms.core.french import UNKNOWN_DATE

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Profession

STAFF_ENTRY_SOURCE = "Saisie par l’équipe"


@transaction.atomic
def create_person(
    *,
    last_name: str,
    profession: Profession | None = None,
    email: str = "",
    organisation: Organisation | None = None,
    source: str = "",
    user: User | None = None,
    **identity: str,
) -> Person:
    """Create a person, without checking for duplicates (see `find_similar_person_ids`).

    Args:
        organisation: Where the person works. The affiliation gets an unknown start date.
        source: Where this information comes from.
        identity: Other fields of Person, such as `first_name`, `title` and `to_confirm`.
    """
    person = Person.objects.create(last_name=last_name, source=source, **identity)
    audit.record(person, "wagtail.create", user=user)
    if profession:
        person.professions.add(profession)
    if email:
        add_email(person=person, address=email, source=source, user=user)
    if organisation:
        begin_affiliation(
            person=person, organisation=organisation, start_on=UNKNOWN_DATE, source=source, user=user
        )
    return person
