"""The lookup of a person by the exact e-mail address or RPPS number that a group lead enters."""

from __future__ import annotations

from django.db.models import Exists, OuterRef, Q, QuerySet

from association.organisations.models import Organisation
from association.people.models import Affiliation, Person, PersonEmail
from association.people.rules.rpps import clean_rpps
from association.people.services.account_linking import is_rpps_trusted
from cms.core.cleaners import canonical_email

#: Unknown, unaffiliated and ambiguous people get the same message, so that it does not reveal who is in the
#: database.
PERSON_NOT_FOUND_MESSAGE = (
    "Cette adresse ou ce numéro ne suffit pas. Pour ajouter cette personne, indiquez son adresse e-mail "
    "et son nom, par exemple : Anne Petit <anne@exemple.fr>."
)


def find_verified_person(text: str) -> Person | None:
    """Return the person in a member organisation who has this e-mail address or RPPS number, or None.

    A shared e-mail address finds nobody. Nor does an unverified address or number: otherwise, somebody who
    entered a colleague's number as their own would be added to the group instead of the colleague. A person
    whose name and employer are only self-declared is not found either.
    """
    members = Organisation.objects.members().order_by().values("pk")
    posts = Affiliation.objects.active().filter(
        Q(organisation__in=members) | Q(organisation__parent__in=members), person=OuterRef("pk")
    )
    matches = [
        person
        for person in filter_by_email_or_rpps(text.strip()).filter(Exists(posts))
        if not person.may_be_impostor
    ]
    if len(matches) != 1 or not ("@" in text or is_rpps_trusted(matches[0])):
        return None
    return matches[0]


def filter_by_email_or_rpps(text: str) -> QuerySet[Person]:
    """Return the people who have this trusted e-mail address or this RPPS number."""
    if "@" in text:
        holders = PersonEmail.objects.trusted().filter(address=canonical_email(text)).values("person")
        return Person.objects.filter(pk__in=holders)
    try:
        number = clean_rpps(text)
    except ValueError:
        number = None
    return Person.objects.filter(rpps=number) if number else Person.objects.none()
