"""Matching of the rows of the people spreadsheet with existing people, and the rows of its export."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from datetime import date
from types import SimpleNamespace
from typing import TYPE_CHECKING, Self

from django.db.models import Prefetch

from association.people.imports.record_lookup import reject_untrusted_rpps
from association.people.models import Affiliation, Person, PersonEmail
from association.people.rules.imported_affiliations import AffiliationData
from association.people.rules.names import make_person_name_key
from association.people.services.people_import import IMPORTED_PERSON_FIELDS
from cms.core.french import elide

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from cms.imports.formats import LineResult


EMAILS_COLUMN = "Adresses e-mail"


class ExistingPeople:
    """An index of the existing people that a chunk of lines may refer to."""

    def __init__(self, people: list[Person], addresses: Iterable[tuple[str, int]]) -> None:
        self.by_pk = {person.pk: person for person in people}
        self.by_rpps = {person.rpps: person for person in people if person.rpps}
        self.by_name = defaultdict(list)
        for person in people:
            self.by_name[person.name_key].append(person)
        self.with_email = defaultdict(list)
        for address, pk in addresses:
            self.with_email[address].append(self.by_pk[pk])

    @classmethod
    def from_cells(cls, cells_list: list[dict]) -> Self:
        """Load, in a few queries, the people who match a reference, RPPS number, address or name."""
        addresses = list(
            PersonEmail.objects.trusted()
            .filter(address__in={address for cells in cells_list for address in cells.get("emails") or ()})
            .values_list("address", "person_id")
        )
        pks = {pk for _, pk in addresses} | {cells.get("person_reference") for cells in cells_list}
        people = Person.objects.filter(pk__in=pks - {None})
        numbers = {cells["rpps"] for cells in cells_list if cells.get("rpps")}
        names = {get_name_key(cells) for cells in cells_list}
        people |= Person.objects.filter(rpps__in=numbers) | Person.objects.filter(name_key__in=names - {""})
        people = people.order_by("pk").prefetch_related(
            "professions", "specialties", "emails", "affiliations"
        )
        return cls(list(people), addresses)

    def person(
        self, cells: dict, organisation: Organisation | None, line_result: LineResult, *, placed: bool = True
    ) -> Person | None:
        """Return the person that a line refers to, or None for a new one. An ambiguous line is rejected.

        Args:
            placed: False if the line names an organisation that was not found. The name alone is then not
                used for matching.
        """
        rpps_owner = self.by_rpps.get(cells.get("rpps"))
        if reference := cells.get("person_reference"):
            person = self.by_pk.get(reference)
            if person is None:
                line_result.add_error(
                    "Aucune personne ne porte cette référence.", "Référence", f"P{reference:05d}"
                )
            elif rpps_owner and rpps_owner != person:
                line_result.add_error(
                    f"Ce n° RPPS est celui de « {rpps_owner} » ({rpps_owner.reference}).", "N° RPPS"
                )
            return person
        if rpps_owner:
            reject_untrusted_rpps(rpps_owner, cells, line_result)
            return rpps_owner
        email_owner = self._by_address(cells, line_result)
        if email_owner or not placed or line_result.has_error_in((EMAILS_COLUMN,)):
            return email_owner
        return self._find_by_name(cells, organisation, line_result)

    def _by_address(self, cells: dict, line_result: LineResult) -> Person | None:
        """Return the person who has one of the addresses and also the name, since addresses can be shared."""
        owners = {person for address in cells.get("emails") or () for person in self.with_email[address]}
        namesakes = [
            person
            for person in owners
            if person.name_key == get_name_key(cells) and not _has_other_rpps(person, cells)
        ]
        if len(namesakes) > 1:
            line_result.add_error(
                f"Ce nom et cette adresse sont ceux {elide('de', _format_people(namesakes))} "
                ": indiquez la référence de la "
                "personne.",
                EMAILS_COLUMN,
            )
            return None
        return next(iter(namesakes), None)

    def _find_by_name(
        self, cells: dict, organisation: Organisation | None, line_result: LineResult
    ) -> Person | None:
        namesakes = [
            person for person in self.by_name[get_name_key(cells)] if not _has_other_rpps(person, cells)
        ]
        if organisation is None:
            candidates = namesakes
        else:
            candidates = [
                person
                for person in namesakes
                if any(
                    affiliation.organisation_id == organisation.pk
                    for affiliation in person.affiliations.all()
                )
            ]
        if len(candidates) > 1 or (candidates and organisation is None and candidates[0].affiliations.all()):
            alternative = "" if organisation else ", ou son organisation"
            line_result.add_error(
                f"Ce nom est celui {elide('de', _format_people(candidates))} : indiquez la référence "
                f"de la personne{alternative}.",
                "Nom",
            )
            return None
        if not candidates and namesakes:
            line_result.add_warning(
                f"Un homonyme est déjà enregistré, {_format_people(namesakes)} "
                ": si c’est la même personne, indiquez "
                "sa référence.",
                "Nom",
            )
        # Anybody can sign up under any name and claim to work there, or make that claim for somebody else.
        if candidates and candidates[0].has_unverified_identity:
            reason = "n’a pas encore été vérifiée par le réseau"
        elif candidates and candidates[0].user_id and cells.get("emails"):
            reason = "a un compte, mais aucune de ces adresses"
        else:
            return candidates[0] if candidates else None
        line_result.add_error(
            f"{_format_people(candidates)} {reason} : indiquez la référence si c’est bien cette personne.",
            EMAILS_COLUMN,
        )
        return None

    @staticmethod
    def get_affiliations(person: Person | None) -> list[AffiliationData]:
        """Return a person's affiliations in the form that compare_affiliation() takes."""
        return [
            AffiliationData(
                affiliation.organisation_id,
                affiliation.function,
                affiliation.start_on,
                affiliation.end_on,
                affiliation.service,
                affiliation.practice_mode,
                affiliation.pk,
            )
            for affiliation in (person.affiliations.all() if person else ())
        ]


def get_name_key(cells: dict) -> str:
    """Return the key under which the name of an imported line is compared with those of people."""
    return make_person_name_key(cells.get("last_name") or "", cells.get("first_name") or "")


def _has_other_rpps(person: Person, cells: dict) -> bool:
    """Return whether the person and the line have different RPPS numbers, and so are different people."""
    return bool(person.rpps and cells.get("rpps") and person.rpps != cells["rpps"])


def _format_people(people: Iterable[Person]) -> str:
    people = sorted(people, key=lambda person: person.pk)
    return ", ".join(f"« {person} » ({person.reference})" for person in people[:3])


def get_people_export_rows(on: date | None = None) -> list[SimpleNamespace]:
    """Return one export row per person and affiliation. A person without any affiliation has one row.

    Unverified self-declared and third-party addresses are omitted, because importing the file again would
    make them trusted.

    Args:
        on: Export only the people known and the affiliations held on that day. None exports everything.
    """
    reliable_emails = Prefetch("emails", PersonEmail.objects.reliable())
    people = (
        Person.objects.known(on)
        .order_by("pk")
        .prefetch_related("professions", "specialties", reliable_emails)
    )
    affiliations_by_person = defaultdict(list)
    affiliations = Affiliation.objects.active(on) if on else Affiliation.objects.all()
    for affiliation in affiliations.select_related("organisation").order_by("person_id", "start_on", "pk"):
        affiliations_by_person[affiliation.person_id].append(affiliation)
    return [
        _build_export_row(person, affiliation)
        for person in people
        for affiliation in affiliations_by_person[person.pk] or [None]
    ]


def _build_export_row(person: Person, affiliation: Affiliation | None) -> SimpleNamespace:
    line = {name: getattr(person, name) for name in IMPORTED_PERSON_FIELDS}
    line |= {
        "person_reference": person.pk,
        "professions": [item.pk for item in person.professions.all()],
        "specialties": [item.pk for item in person.specialties.all()],
        "emails": [email.address for email in person.emails.all()],
    }
    if affiliation:
        line |= {
            "reference": affiliation.organisation_id,
            "finess": affiliation.organisation.finess,
            "siret": affiliation.organisation.siret,
            "organisation": str(affiliation.organisation),
            "city": affiliation.organisation.city,
        }
        line |= {
            name: getattr(affiliation, name)
            for name in ("function", "service", "practice_mode", "start_on", "end_on")
        }
    return SimpleNamespace(**line)
