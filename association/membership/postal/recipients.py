"""Where a person or an organisation is written to on paper, and how they are greeted."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from django.db.models import QuerySet

from association.membership.postal.rules import Place, build_address_lines
from association.membership.representatives.models import Representative
from association.organisations.models import Organisation
from association.organisations.towns import CEDEX_PATTERN
from association.people.models import Affiliation, Person
from cms.core.dated import active_on_q

NEUTRAL_GREETING = "Madame, Monsieur"
#: `Person.gender` serves statistics only, so a doctor is greeted by the title alone.
GREETINGS: dict[str, str] = {
    Person.Title.DOCTOR: "Docteur",
    Person.Title.PROFESSOR: "Professeur",
    Person.Title.MRS: "Madame",
    Person.Title.MR: "Monsieur",
}
MANAGEMENT = "À l’attention de la direction"


@dataclass(frozen=True)
class PostalRecipient:
    """The addressee of one row of a list.

    Attributes:
        record: The row.
        person: Who is named on the envelope, if anybody.
        obstacle: Why nothing can be posted, in French. There are then no `lines`.
    """

    record: Person | Organisation
    person: Person | None = None
    lines: Sequence[str] = ()
    obstacle: str = ""

    @property
    def greeting(self) -> str:
        return GREETINGS.get(self.person.title, NEUTRAL_GREETING) if self.person else NEUTRAL_GREETING


def find_people_recipients(people: Sequence[Person]) -> list[PostalRecipient]:
    """Return each person at their main workplace of today, in the same order and in one query."""
    posts: dict[int, Affiliation] = {}
    for post in _get_current_posts([person.pk for person in people]):
        posts.setdefault(post.person_id, post)
    return [_address_person(person, posts.get(person.pk)) for person in people]


def find_organisation_recipients(
    organisations: Sequence[Organisation], *, names_representatives: bool = True
) -> list[PostalRecipient]:
    """Return the representative of each organisation, or else its management, in the same order.

    Args:
        names_representatives: False for a user who may not know who they are.
    """
    keys = [organisation.pk for organisation in organisations] if names_representatives else []
    terms = Representative.objects.authorised().filter(
        organisation__in=keys, kind=Representative.Kind.HOLDER, person__departed_on=None
    )
    terms = terms.exclude(person__source=Person.ERASED).select_related("person")
    holders = {term.organisation_id: term.person for term in terms}
    functions: dict[tuple[int, int | None], str] = {}
    for post in _get_current_posts([person.pk for person in holders.values()]).exclude(function=""):
        for employer_id in (post.organisation_id, post.organisation.parent_id):
            functions.setdefault((post.person_id, employer_id), post.function)
    recipients = []
    for organisation in organisations:
        holder = holders.get(organisation.pk)
        function = functions.get((holder.pk, organisation.pk), "") if holder else ""
        recipients.append(_address_organisation(organisation, holder, function))
    return recipients


def _get_current_posts(person_ids: Sequence[int]) -> QuerySet[Affiliation]:
    """Return the posts that these people hold today, the main ones first."""
    return Affiliation.objects.filter(active_on_q(), person__in=person_ids).select_related("organisation")


def _address_person(person: Person, post: Affiliation | None) -> PostalRecipient:
    if person.departed_on:
        return PostalRecipient(person, obstacle="Ne fait plus partie du réseau.")
    if post is None:
        return PostalRecipient(person, obstacle="Aucun poste en cours, donc aucune adresse postale.")
    workplace = post.organisation
    if workplace.is_closed:
        return PostalRecipient(person, obstacle=f"Son lieu d’exercice est fermé : {workplace}.")
    if not _has_address(workplace):
        return PostalRecipient(person, obstacle=f"Adresse postale absente ou incomplète : {workplace}.")
    lines = build_address_lines(_get_place(workplace), person.formal_name, post.service or post.function)
    return PostalRecipient(person, person, lines)


def _address_organisation(
    organisation: Organisation, holder: Person | None, function: str
) -> PostalRecipient:
    if organisation.is_closed:
        return PostalRecipient(organisation, obstacle="Organisation fermée.")
    if not _has_address(organisation):
        return PostalRecipient(organisation, obstacle="Adresse postale absente ou incomplète.")
    attention = holder.formal_name if holder else MANAGEMENT
    lines = build_address_lines(_get_place(organisation), attention, function)
    return PostalRecipient(organisation, holder, lines)


def _has_address(organisation: Organisation) -> bool:
    """Return whether mail can be delivered. A CEDEX needs no street."""
    has_delivery_point = (
        organisation.street or organisation.address_extra or CEDEX_PATTERN.search(organisation.city)
    )
    return bool(organisation.postcode and organisation.city and has_delivery_point)


def _get_place(organisation: Organisation) -> Place:
    town = organisation.address_lines[-1]
    return Place(str(organisation), organisation.street, organisation.address_extra, town)
