"""Bulk lookup of the people and organisations that imported lines refer to."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from typing import TYPE_CHECKING

from association.organisations.imports.organisation_matching import OrganisationMatcher
from association.people.models import Affiliation, Person, PersonEmail
from association.people.rules.names import TITLE_PATTERN, make_person_name_key
from association.people.services.account_linking import is_rpps_trusted
from cms.core.dated import active_on_q

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from cms.imports.columns import Column
    from cms.imports.formats import LineResult


REFERENCE_COLUMN = "Personne : référence"
RPPS_COLUMN = "N° RPPS"
EMAIL_COLUMN = "Adresse e-mail"


class RecordLookup:
    """An index of the people and organisations that a chunk of lines refers to, loaded in a few queries.

    Attributes:
        organisation: The function that finds the organisation of a line.
        reachable: The primary keys of the people who have an e-mail address.
        works: The (person id, organisation id) pairs of current affiliations, parent organisations included.
    """

    def __init__(self, cells_list: list[dict], columns: Mapping[str, Column]) -> None:
        self.organisation = OrganisationMatcher(cells_list, columns).find
        self._find_people(cells_list)

    def _find_people(self, cells_list: list[dict]) -> None:
        references = _get_column_values(cells_list, "person_reference")
        numbers = _get_column_values(cells_list, "rpps")
        addresses = {address.lower() for address in _get_column_values(cells_list, "email")}
        names = set(map(_get_name_key, cells_list)) - {""}
        self.by_reference = Person.objects.in_bulk(references)
        self.by_rpps = {person.rpps: person for person in Person.objects.filter(rpps__in=numbers)}
        self.by_email = defaultdict(dict)
        self.by_name = defaultdict(list)
        trusted_emails = PersonEmail.objects.trusted().filter(address__in=addresses)
        for email in trusted_emails.select_related("person"):
            self.by_email[email.address][email.person_id] = email.person
        for person in Person.objects.filter(name_key__in=names).order_by("pk").prefetch_related("emails"):
            self.by_name[person.name_key].append(person)
        people = {*self.by_reference, *(person.pk for person in self.by_rpps.values())}
        people |= {pk for matches in self.by_email.values() for pk in matches}
        people |= {person.pk for matches in self.by_name.values() for person in matches}
        self.reachable = set(PersonEmail.objects.filter(person__in=people).values_list("person", flat=True))
        self.works = set()
        affiliations = Affiliation.objects.filter(active_on_q(), person__in=people)
        for person, *organisation_ids in affiliations.values_list(
            "person", "organisation", "organisation__parent"
        ):
            self.works |= {
                (person, organisation_id) for organisation_id in organisation_ids if organisation_id
            }

    def person(
        self, cells: dict, line_result: LineResult, organisation: Organisation | None = None
    ) -> Person | None:
        """Return the person that a line refers to, by its identifiers or else by name.

        If there is no certain match, an error or a question is added to `line_result`. An identifier that
        somebody typed for themselves and never verified matches nobody: it may be that of a colleague, whose
        place they would take.

        Args:
            organisation: The person's expected workplace, used to choose between namesakes.
        """
        identifiers = []
        name = _get_name_key(cells)
        if cells.get("person_reference"):
            match = self.by_reference.get(cells["person_reference"])
            identifiers.append((REFERENCE_COLUMN, match, f"P{cells['person_reference']:05d}"))
        if cells.get("rpps"):
            identifiers.append((RPPS_COLUMN, self.by_rpps.get(cells["rpps"]), cells["rpps"]))
        if cells.get("email"):
            people = self.by_email.get(cells["email"].lower(), {})
            people = {key: person for key, person in people.items() if person.name_key == name} or people
            if len(people) > 1 and not identifiers:
                line_result.add_error(
                    "Plusieurs personnes ont cette adresse : indiquez la référence.", EMAIL_COLUMN
                )
                return None
            agreed = next((match for _, match, _ in identifiers if match and match.pk in people), None)
            match = agreed or next(iter(people.values()), None)
            # An unknown address is ignored if the line also has a stronger identifier or a name.
            if match or not (identifiers or name):
                identifiers.append((EMAIL_COLUMN, match, cells["email"]))
        if not identifiers and name:
            return self._find_by_name(name, cells, line_result, organisation)
        if not identifiers and not line_result.has_error_in((REFERENCE_COLUMN, RPPS_COLUMN, EMAIL_COLUMN)):
            line_result.add_error(
                "Indiquez la personne : son nom, son adresse ou un numéro.", REFERENCE_COLUMN
            )
        return _reconcile_identifiers(identifiers, cells, line_result)

    def _find_by_name(
        self, name: str, cells: dict, line_result: LineResult, organisation: Organisation | None
    ) -> Person | None:
        """Return the only person of that name who works at the organisation, or else ask or reject the line.

        A person with an account or an unverified identity is never matched without asking, because anybody
        can sign up under any name or claim that somebody works somewhere.
        """
        people = self.by_name[name]
        working_there = [
            person for person in people if organisation and (person.pk, organisation.pk) in self.works
        ]
        if (
            len(working_there) == 1
            and not working_there[0].user_id
            and not working_there[0].has_unverified_identity
        ):
            return working_there[0]
        if people := working_there or people:
            line_result.add_question(
                "De qui s’agit-il ?",
                REFERENCE_COLUMN,
                [(f"{person.reference} – {person}", _describe_candidate(person)) for person in people],
                value=_get_full_name(cells),
                is_likely=len(people) == 1 and not people[0].has_unverified_identity,
            )
        else:
            line_result.add_error(
                "Aucune personne enregistrée n’a ce nom : enregistrez-la d’abord, ou corrigez-le.",
                value=_get_full_name(cells),
            )
        return None


def _reconcile_identifiers(
    identifiers: list[tuple[str, Person | None, str]], cells: dict, line_result: LineResult
) -> Person | None:
    """Return the first person matched, and reject the line unless every identifier matches that person.

    Args:
        identifiers: (column, matched person, cell text) tuples, most reliable first.
    """
    first = None
    for label, record, shown in identifiers:
        if record is None:
            line_result.add_error("Aucune personne enregistrée ne porte cet identifiant.", label, shown)
        elif first and record.pk != first.pk:
            line_result.add_error(
                f"Cet identifiant est celui d’une autre fiche : « {record} ».", label, shown
            )
        first = first or record
    if first and [label for label, *_ in identifiers] == [RPPS_COLUMN]:
        reject_untrusted_rpps(first, cells, line_result)
    return first


def reject_untrusted_rpps(person: Person, cells: dict, line_result: LineResult) -> None:
    """Reject a line that identifies a person by an RPPS number that only they themselves typed."""
    if not is_rpps_trusted(person):
        line_result.add_error(
            f"« {person} » ({person.reference}) a saisi ce numéro dans son espace, sans vérification : "
            "indiquez sa référence si c’est bien cette personne.",
            RPPS_COLUMN,
            cells["rpps"],
        )


def _get_column_values(cells_list: list[dict], key: str) -> set:
    return {cells[key] for cells in cells_list if cells.get(key)}


def _describe_candidate(person: Person) -> str:
    """Return the label of a person among the choices offered for a line."""
    warning = ", identité non vérifiée" if person.has_unverified_identity else ""
    return f"{person}, {person.preferred_email or 'sans adresse'}{warning}"


def _get_full_name(cells: dict) -> str:
    """Return the person's name in a line, whether it is in one cell or two."""
    return " ".join(filter(None, map(cells.get, ("person", "first_name", "last_name"))))


def _get_name_key(cells: dict) -> str:
    return make_person_name_key(TITLE_PATTERN.sub("", _get_full_name(cells)), "")
