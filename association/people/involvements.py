"""What a record tells of posts, and of a person's addresses, consents, declarations and public profile."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.urls import reverse
from django.utils.html import format_html

from association.involvements.asking import ORGANISATION, PERSON, Asking, Link, Period, build_days_filter
from association.involvements.changes import Changes
from association.involvements.columns import Number
from association.involvements.events import ALL_EVENTS, DEPARTURES, MOVES, EventKind
from association.involvements.outcomes import Follow
from association.involvements.qualifiers import Case, Cases, Choices, LastDayRange, Text
from association.involvements.registry import Action, Involvement, Line, Reading, Sentence, Topic, register
from association.involvements.sentences import add_parties, describe_period, join_parts
from association.people.models import (
    Affiliation,
    Consent,
    ConsentPurpose,
    InterestDeclaration,
    Person,
    PersonEmail,
    PublicProfile,
)
from association.people.outcomes import EndPost, FollowFunction, LeavePost, TransferPost
from association.people.reversals import PersonReversal
from association.people.services.public_profiles import get_published_profiles
from association.questions.lists import build_list_url
from association.questions.question import Condition
from cms.backoffice.display import Tone, link, link_to_record, mailto, phone_link, status_tag
from cms.backoffice.link_permissions import READ_PERMISSIONS
from cms.core.dated import today
from cms.core.errors import get_refusal
from cms.core.french import french_date

#: Whoever opens the record of a person has one of these.
PERSON_READERS = tuple(f"people.{verb}_person" for verb in READ_PERMISSIONS)


def can_act(reading: Reading, permissions: Sequence[str] = ("people.change_person",)) -> bool:
    """Return whether the user may open a `PersonActionView` on the record."""
    if not (reading.is_person and reading.user.has_perms(permissions)):
        return False
    return not get_refusal(Person.check_not_departed, reading.record)


def build_action(label: str, slug: str, reading: Reading, **query: Any) -> Action:
    """Return the link to an action on the person. `query` fills in its form."""
    return Action(label, reverse(f"person:{slug}", args=[reading.record.pk], query=query))


def build_event_action(label: str, kind: EventKind, post: Affiliation) -> Action:
    """Return the link to « Signaler un changement », opened on an event and a post."""
    query = {"evenement": kind, "post": post.pk}
    return Action(label, reverse("life_event_person", args=[post.person_id], query=query))


@register
class ContactDetails(Involvement[PersonEmail]):
    """The telephone and the addresses, read on the record itself. Its « Fiche » has their actions."""

    code = "contact_details"
    label = "Coordonnées"
    model = PersonEmail
    permissions = PERSON_READERS
    person = ("person",)
    asked_as = "email_address"
    line = Line.CALL
    position = 5
    #: A new address is the own action of its event.
    unaffected_by = ALL_EVENTS

    def describe(self, row: PersonEmail, reading: Reading) -> Sentence:
        if row.awaits_verification or row.is_unverified_third_party:
            return Sentence(format_html("{} (non vérifiée)", mailto(row.address)))
        return Sentence(mailto(row.address))

    def summarise(self, rows: Sequence[PersonEmail], reading: Reading) -> list[str]:
        person = reading.record
        if person.has_departed():
            return []
        preferred = person.preferred_contact
        emails = sorted(person.emails.all(), key=lambda email: email != preferred)
        addresses = [self.describe(email, reading).text for email in emails]
        return [phone_link(person.phone), *addresses] if person.phone else addresses


@register
class Posts(Involvement[Affiliation]):
    code = "post"
    label = "Postes"
    model = Affiliation
    permissions = PERSON_READERS
    topic = Topic.ROLES
    person = ("person",)
    organisation = ("organisation",)
    start = "start_on"
    end = "end_on"
    position = 60
    max_held = 50
    columns = (Number("Personnes en poste", "person", only=ORGANISATION),)
    noun = "un poste"
    is_link = True
    link_words = {PERSON: "dans une organisation", ORGANISATION: "occupé par une personne"}
    link_labels = {PERSON: "Personnes des organisations qui…", ORGANISATION: "Organisations où quelqu’un…"}
    #: A colleague at another site is not at a person's workplace.
    applies_to_sites = False
    qualifiers = (
        Text("function", "Fonction", "function"),
        Text("service", "Service", "service"),
        Choices("practice_mode", "Mode d’exercice", "practice_mode", Affiliation.PracticeMode.choices),
        Cases(
            "rank", "Rang", {"main": Case("Principal", Q(main=True)), "other": Case("Autre", Q(main=False))}
        ),
    )
    logged_as = ("people.begin_affiliation", "people.change_affiliation", "people.end_affiliation")
    outcomes = {
        **dict.fromkeys(MOVES, (LeavePost(),)),
        **dict.fromkeys(DEPARTURES, (EndPost(),)),
        EventKind.FUNCTION: (FollowFunction("Prend la nouvelle fonction"),),
        EventKind.ABSORPTION: (TransferPost(),),
    }
    unaffected_by = ALL_EVENTS - outcomes.keys()

    def prepare(self, rows: QuerySet[Affiliation], reading: Reading) -> QuerySet[Affiliation]:
        rows = rows.select_related("organisation")
        if reading.is_person:
            return rows
        rows = rows.select_related("person").prefetch_related("person__emails")
        return rows.order_by("person__search_text", "pk")

    def describe(self, row: Affiliation, reading: Reading) -> Sentence:
        text = format_html("Poste : {}", self.format_subject(row, reading))
        if not reading.is_person:
            ways = join_parts(phone_link(row.person.phone), mailto(row.person.preferred_email))
            return Sentence(
                text, details=list(filter(None, [ways, describe_period(row.start_on, row.last_day)]))
            )
        confirmation = f"confirmé le {french_date(row.confirmed_on)}" if row.confirmed_on else ""
        is_main = row.main and row.is_active()
        return Sentence(
            text,
            details=[join_parts(describe_period(row.start_on, row.last_day), confirmation)],
            status=status_tag("Principal", Tone.INFO) if is_main else "",
            actions=self.get_row_actions(row, reading),
        )

    def describe_end(self, row: Affiliation, reading: Reading) -> Sentence:
        return Sentence(format_html("Fin de poste : {}", self.format_subject(row, reading)))

    def format_subject(self, row: Affiliation, reading: Reading) -> str:
        if reading.is_person:
            return join_parts(row.function, row.service, link_to_record(row.organisation), separator=", ")
        post = join_parts(link_to_record(row.person), row.function, row.service, separator=", ")
        return add_parties(post, reading, row.organisation)

    def get_row_actions(self, row: Affiliation, reading: Reading) -> list[Action]:
        if row.end_on or not can_act(reading):
            return []
        actions = [build_event_action("Changer de fonction", EventKind.FUNCTION, row)]
        if not row.main:
            label = "Choisir comme poste principal"
            actions.append(build_action(label, "affiliation-principale", reading, poste=row.pk))
        return [*actions, build_event_action("Terminer ce poste", EventKind.POST_END, row)]

    def get_actions(self, reading: Reading) -> list[Action]:
        if reading.is_person:
            return [build_action("Ajouter un poste", "affilier", reading)] if can_act(reading) else []
        url = build_list_url("person", Condition("organisation", {"organisation": [str(reading.record.pk)]}))
        return [Action("Voir dans la liste des personnes", url)]


@register
class Consents(Involvement[Consent]):
    code = "consent"
    label = "Consentements"
    model = Consent
    permissions = PERSON_READERS
    person = ("person",)
    start = "at"
    noun = "une réponse à une demande de consentement"
    current_words = "en vigueur"
    qualifiers = (
        Choices("purpose", "Finalité", "purpose", ConsentPurpose.choices),
        Cases(
            "answer",
            "Réponse",
            {"given": Case("Accord", Q(given=True)), "refused": Case("Refus", Q(given=False))},
        ),
        Choices("source", "Recueil", "source", Consent.Source.choices),
    )
    logged_as = ("people.consent",)
    unaffected_by = ALL_EVENTS

    def get_current_filter(self) -> Q:
        return self.build_latest_filter(Consent.objects.all())

    def filter_current(self, rows: QuerySet[Consent], asking: Asking) -> QuerySet[Consent]:
        was_given = build_days_filter(rows, "at", None, asking.day)
        return rows.filter(was_given, self.build_latest_filter(Consent.objects.filter(was_given)))

    def build_latest_filter(self, answers: QuerySet[Consent]) -> Q:
        """Return the filter for the rows that none of these answers replaces."""
        answers = answers.filter(person=OuterRef("person"), purpose=OuterRef("purpose"))
        is_later = Q(at__gt=OuterRef("at")) | Q(at=OuterRef("at"), pk__gt=OuterRef("pk"))
        return Q(~Exists(answers.filter(is_later)))

    def prepare(self, rows: QuerySet[Consent], reading: Reading) -> QuerySet[Consent]:
        return rows.annotate(applies=self.get_current_filter())

    def describe(self, row: Any, reading: Reading) -> Sentence:
        answer = "Consentement donné" if row.given else "Consentement refusé"
        actions = []
        if row.applies and can_act(reading):
            actions.append(build_action("Changer la réponse", "consentement", reading, finalite=row.purpose))
        return Sentence(
            f"{answer} : {row.get_purpose_display().lower()}",
            details=[f"{row.get_source_display()}, le {french_date(row.at)}"],
            actions=actions,
        )

    def get_actions(self, reading: Reading) -> list[Action]:
        if not can_act(reading):
            return []
        return [build_action("Enregistrer un consentement", "consentement", reading)]


@register
class InterestDeclarations(Involvement[InterestDeclaration]):
    """That a person declared, and until when. The content is read on its own screen, for a logged reason."""

    code = "interest_declaration"
    label = "Déclarations d’intérêts"
    model = InterestDeclaration
    permissions = ("people.view_interestdeclaration",)
    person = ("person",)
    start = "declared_on"
    recorded_at = "recorded_at"
    noun = "une déclaration d’intérêts"
    current_words = "valable"
    qualifiers = (LastDayRange("last_day", "Dernier jour de validité", "valid_until"),)
    position = 40
    logged_as = ("people.declare_interests",)
    unaffected_by = ALL_EVENTS

    def get_current_filter(self) -> Q:
        return self.build_valid_filter(today())

    def filter_current(
        self, rows: QuerySet[InterestDeclaration], asking: Asking
    ) -> QuerySet[InterestDeclaration]:
        return rows.filter(self.build_valid_filter(asking.day))

    def build_valid_filter(self, on: date) -> Q:
        """Return the filter for the declarations that apply on a day: neither replaced nor expired."""
        declarations = InterestDeclaration.objects.filter(person=OuterRef("person"), declared_on__lte=on)
        day = OuterRef("declared_on")
        is_later = Q(declared_on__gt=day) | Q(declared_on=day, pk__gt=OuterRef("pk"))
        return Q(~Exists(declarations.filter(is_later)), declared_on__lte=on, valid_until__gt=on)

    def prepare(self, rows: QuerySet[InterestDeclaration], reading: Reading) -> QuerySet[InterestDeclaration]:
        return rows.annotate(applies=self.get_current_filter())

    def describe(self, row: Any, reading: Reading) -> Sentence:
        if row.applies:
            status = status_tag("En cours", Tone.SUCCESS)
        else:
            status = status_tag("Remplacée" if row.valid_until > today() else "Expirée", Tone.NEUTRAL)
        actions = []
        if reading.user.has_perm("people.read_interestdeclaration"):
            actions.append(Action("Consulter", reverse("declaration_read", args=[row.pk])))
        period = f"Du {french_date(row.declared_on)} au {french_date(row.last_day)}"
        return Sentence("Déclaration d’intérêts", details=[period], status=status, actions=actions)

    def get_actions(self, reading: Reading) -> list[Action]:
        if not can_act(reading, ["people.add_interestdeclaration", "people.view_person"]):
            return []
        return [build_action("Saisir une déclaration d’intérêts", "declaration", reading)]


@register
class PublicProfiles(Involvement[PublicProfile]):
    code = "public_profile"
    label = "Fiche publique"
    model = PublicProfile
    permissions = PERSON_READERS
    person = ("person",)
    position = 60
    noun = "une fiche publiée sur le site"
    can_be_current = False
    outcomes = {
        **dict.fromkeys(DEPARTURES, (Follow("Est retirée du site"),)),
        EventKind.NAME: (Follow("Affiche le nouveau nom, à la même adresse"),),
    }
    #: Its page reads the current posts.
    unaffected_by = ALL_EVENTS - outcomes.keys()

    def get_current_filter(self) -> Q:
        return Q(Exists(get_published_profiles().filter(pk=OuterRef("pk"))))

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        """Return the published profiles: a record shows no other."""
        return [Link(get_published_profiles(), "person")]

    def describe(self, row: PublicProfile, reading: Reading) -> Sentence:
        text = link("Fiche publiée sur le site", reverse("public_profile", args=[row.slug]))
        return Sentence(text, details=["La personne en décide dans Mon espace › Ma fiche publique."])


@register
class PersonChanges(Changes):
    code = "person_change"
    permissions = ("people.change_person",)
    person = ("object_id",)
    reversal_class = PersonReversal
    unaffected_by = ALL_EVENTS
