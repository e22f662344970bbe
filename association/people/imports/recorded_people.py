"""Reads the people that the lines of an import refer to, in a few queries."""

from collections import defaultdict
from types import SimpleNamespace

from django.db.models import Prefetch

from association.people.imports.named_records import refuse_unproved
from association.people.models import Affiliation, Person, PersonEmail
from association.people.rules.imported_posts import Post
from association.people.rules.names import name_key
from association.people.services.people_import import FIELDS

ADDRESSES = "Adresses e-mail"


class RecordedPeople:
    def __init__(self, people, addresses):
        self.by_pk = {person.pk: person for person in people}
        self.by_rpps = {person.rpps: person for person in people if person.rpps}
        self.by_name = defaultdict(list)
        for person in people:
            self.by_name[person.name_key].append(person)
        self.with_address = defaultdict(list)
        for address, pk in addresses:
            self.with_address[address].append(self.by_pk[pk])

    @classmethod
    def of(cls, cells_list):
        """Everything the cells of some lines refer to."""
        addresses = list(
            PersonEmail.objects.trusted()
            .filter(address__in={address for cells in cells_list for address in cells.get("emails") or ()})
            .values_list("address", "person_id")
        )
        pks = {pk for _, pk in addresses} | {cells.get("person_reference") for cells in cells_list}
        people = Person.objects.filter(pk__in=pks - {None})
        numbers = {cells["rpps"] for cells in cells_list if cells.get("rpps")}
        names = {_name(cells) for cells in cells_list}
        people |= Person.objects.filter(rpps__in=numbers) | Person.objects.filter(name_key__in=names - {""})
        people = people.order_by("pk").prefetch_related(
            "professions", "specialties", "emails", "affiliations"
        )
        return cls(list(people), addresses)

    def person(self, cells, organisation, finding, *, placed=True):
        """The person a line speaks of, or None for a new one; refuses the line when one cannot tell.

        placed: whether the organisation is known, if the line names one; without it, a name says nothing.
        """
        numbered = self.by_rpps.get(cells.get("rpps"))
        if reference := cells.get("person_reference"):
            person = self.by_pk.get(reference)
            if person is None:
                finding.refuse("Aucune personne ne porte cette référence.", "Référence", f"P{reference:05d}")
            elif numbered and numbered != person:
                finding.refuse(f"Ce n° RPPS est celui de « {numbered} » ({numbered.reference}).", "N° RPPS")
            return person
        if numbered:
            refuse_unproved(numbered, cells, finding)
            return numbered
        known = self._by_address(cells, finding)
        if known or not placed or finding.refused_in((ADDRESSES,)):
            return known
        return self._by_name(cells, organisation, finding)

    def _by_address(self, cells, finding):
        """Who has one of the addresses and bears the name; others may share a secretariat's."""
        owners = {one for address in cells.get("emails") or () for one in self.with_address[address]}
        namesakes = [one for one in owners if one.name_key == _name(cells) and not _other(one, cells)]
        if len(namesakes) > 1:
            finding.refuse(
                f"Ce nom et cette adresse sont ceux de {_named(namesakes)} : indiquez la référence de la "
                "personne.",
                ADDRESSES,
            )
            return None
        return next(iter(namesakes), None)

    def _by_name(self, cells, organisation, finding):
        namesakes = [one for one in self.by_name[_name(cells)] if not _other(one, cells)]
        if organisation is None:
            there = namesakes
        else:
            there = [
                one
                for one in namesakes
                if any(post.organisation_id == organisation.pk for post in one.affiliations.all())
            ]
        if len(there) > 1 or (there and organisation is None and there[0].affiliations.all()):
            finding.refuse(
                f"Ce nom est celui de {_named(there)} : indiquez la référence de la personne"
                + ("." if organisation else ", ou son organisation."),
                "Nom",
            )
            return None
        if not there and namesakes:
            finding.warn(
                f"Un homonyme est déjà enregistré, {_named(namesakes)} : si c’est la même personne, indiquez "
                "sa référence.",
                "Nom",
            )
        # Anybody may open an account under a name, and say they work there; or say it of somebody else.
        if there and there[0].is_unrecognised:
            doubt = "n’a pas encore été reconnue par le réseau"
        elif there and there[0].user_id and cells.get("emails"):
            doubt = "a un compte, et aucune de ces adresses"
        else:
            return there[0] if there else None
        finding.refuse(
            f"{_named(there)} {doubt} : indiquez la référence si c’est bien cette personne.", ADDRESSES
        )
        return None

    @staticmethod
    def posts(person):
        """The recorded posts of a person, as the rules compare them."""
        return [
            Post(
                post.organisation_id,
                post.function,
                post.start_on,
                post.end_on,
                post.service,
                post.practice_mode,
                post.pk,
            )
            for post in (person.affiliations.all() if person else ())
        ]


def _name(cells):
    return name_key(cells.get("last_name") or "", cells.get("first_name") or "")


def _other(person, cells):
    """Whether two numbers say that they are two people."""
    return bool(person.rpps and cells.get("rpps") and person.rpps != cells["rpps"])


def _named(people):
    people = sorted(people, key=lambda one: one.pk)
    return ", ".join(f"« {one} » ({one.reference})" for one in people[:3])


def exported_lines(on=None):
    """A line per person and post, for the export; a person without a post has one line.

    on: only the people known and the posts held that day; without it, all there ever were.
    Addresses that nobody proved are left out: once the file is imported again, they would be the network's.
    """
    sure = Prefetch("emails", PersonEmail.objects.sure())
    people = Person.objects.known(on).order_by("pk").prefetch_related("professions", "specialties", sure)
    posts = defaultdict(list)
    held = Affiliation.objects.active(on) if on else Affiliation.objects.all()
    for post in held.select_related("organisation").order_by("person_id", "start_on", "pk"):
        posts[post.person_id].append(post)
    return [_exported(person, post) for person in people for post in posts[person.pk] or [None]]


def _exported(person, post):
    line = {name: getattr(person, name) for name in FIELDS}
    line |= {
        "person_reference": person.pk,
        "professions": [one.pk for one in person.professions.all()],
        "specialties": [one.pk for one in person.specialties.all()],
        "emails": [email.address for email in person.emails.all()],
    }
    if post:
        line |= {
            "reference": post.organisation_id,
            "finess": post.organisation.finess,
            "siret": post.organisation.siret,
            "organisation": str(post.organisation),
            "city": post.organisation.city,
        }
        line |= {
            name: getattr(post, name)
            for name in ("function", "service", "practice_mode", "start_on", "end_on")
        }
    return SimpleNamespace(**line)
