"""The entries of the directories, those who maintain them, and the errors that visitors report."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta
from typing import TYPE_CHECKING, Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils.html import format_html

from association.involvements.events import ALL_EVENTS, DEPARTURES, MOVES, Change, EventKind, Outcome
from association.involvements.qualifiers import Choices, Records
from association.involvements.registry import (
    Action,
    Involvement,
    Line,
    Reading,
    Sentence,
    Topic,
    declare_no_involvement,
    register,
)
from association.involvements.sentences import add_parties, describe_period
from association.organisations.models import SupportiveCare, TumourSite
from care.care_services.kinds import kind_choices
from care.entries.outcomes import (
    CloseEntry,
    EndContact,
    KeepContact,
    KeepCoordination,
    KeepEntry,
    PassContact,
    PassCoordination,
    TransferContact,
    TransferEntry,
    Unfollow,
    VacateCoordination,
)
from care.entries.status import format_entry_status
from care.facilities.actions import offer_creation
from care.models import AssociatedSite, CareService, DirectoryContact, Entry, ErrorReport, TumorBoard
from cms.backoffice.display import Tone, link_to_record, status_tag
from cms.backoffice.link_permissions import link_if_allowed
from cms.core.french import french_date

if TYPE_CHECKING:
    from association.people.models import User

#: The French name of an entry, by directory.
ENTRY_NOUNS = {"tumorboard": "RCP", "careservice": "Offre de soins", "associatedsite": "Site associé"}

COORDINATION_OUTCOMES = (
    VacateCoordination("coordinator"),
    PassCoordination("coordinator", permission="care.change_tumorboard"),
)

declare_no_involvement(
    "care.FormerValue.organisation",
    reason="It classifies the past activity of a board, and is a detail of that board's page.",
)


def build_is_running(model: type[Entry]) -> Q:
    """Match the entries that are open. One also closes with a facility on which it depends."""
    return Q(Exists(model.objects.running().filter(pk=OuterRef("pk"))))


def _build_absorption_outcomes(permission: str) -> list[Outcome]:
    return [TransferEntry(permission), KeepEntry(), CloseEntry(permission)]


class BaseEntries[Row: Entry](Involvement[Row]):
    """The entries of one directory. They have no start: the day on which one was typed tells nothing."""

    topic = Topic.CARE
    applies_to_sites = False
    related: tuple[str, ...] = ("organisation",)
    prefetched: tuple[str, ...] = ("changes",)

    def get_current_filter(self) -> Q:
        return build_is_running(self.model)

    def get_held_filter(self, change: Change) -> Q:
        """An absorption holds the entries that would close with the organisation, on that very day."""
        if change.kind != EventKind.ABSORPTION:
            return self.get_current_filter()
        open_on_eve = self.model.objects.running(change.on - timedelta(days=1))
        return Q(Exists(open_on_eve.exclude(closed_on=change.on).filter(pk=OuterRef("pk"))))

    def prepare(self, rows: Any, reading: Reading) -> QuerySet[Row]:
        return super().prepare(rows.with_public_page(), reading)


@register
class Boards(BaseEntries[TumorBoard]):
    code = "board"
    label = "RCP"
    noun = "une RCP"
    model = TumorBoard
    permissions = ("care.view_tumorboard",)
    person = ("coordinator",)
    organisation = ("organisation", "centre", "co_organisers")
    position = 20
    covers = ("care.Entry.organisation",)
    outcomes = {
        **dict.fromkeys(MOVES, [*COORDINATION_OUTCOMES, KeepCoordination()]),
        **dict.fromkeys(DEPARTURES, COORDINATION_OUTCOMES),
        EventKind.ABSORPTION: _build_absorption_outcomes("care.change_tumorboard"),
    }
    unaffected_by = ALL_EVENTS.difference(outcomes)
    qualifiers = (
        Records("site", "Localisation", "sites", lambda _: TumourSite.objects.all()),
        Choices("kind", "Type", "kind", TumorBoard.Kind.choices),
    )

    def describe(self, row: TumorBoard, reading: Reading) -> Sentence:
        text = link_to_record(row, row.title)
        if reading.is_person:
            text = format_html("Coordonne {}", text)
        elif {row.organisation_id, row.centre_id}.isdisjoint(reading.keys_with_sites):
            text = format_html("Co-organise {}", text)
        return Sentence(
            add_parties(text, reading, row.organisation), [row.schedule], format_entry_status(row)
        )

    def get_actions(self, reading: Reading) -> list[Action]:
        return [] if reading.is_person else offer_creation("Ajouter une RCP", self.model, reading)


@register
class FollowedBoards(Involvement[TumorBoard]):
    """No screen of the directories names followers. Only those who answer for personal data read them."""

    code = "followed_board"
    label = "RCP suivies"
    noun = "une RCP suivie dans son agenda"
    model = TumorBoard
    permissions = ("privacy.view_erasurerequest",)
    topic = Topic.CARE
    person = ("followers",)
    position = 25
    related = ("organisation",)
    outcomes = dict.fromkeys(DEPARTURES, [Unfollow()])
    unaffected_by = ALL_EVENTS.difference(outcomes)

    def get_current_filter(self) -> Q:
        return build_is_running(self.model)

    def describe(self, row: TumorBoard, reading: Reading) -> Sentence:
        text = format_html("Suit {} dans son agenda", link_to_record(row, row.title))
        return Sentence(add_parties(text, reading, row.organisation))


@register
class Services(BaseEntries[CareService]):
    code = "care_service"
    label = "Offres de soins"
    noun = "une offre de soins"
    model = CareService
    permissions = ("care.view_careservice",)
    organisation = ("organisation",)
    position = 30
    outcomes = {EventKind.ABSORPTION: _build_absorption_outcomes("care.change_careservice")}
    unaffected_by = ALL_EVENTS.difference(outcomes)
    qualifiers = (
        Choices("kind", "Type", "kind", kind_choices()),
        Records("care_type", "Soin de support", "care_types", lambda _: SupportiveCare.objects.all()),
    )

    def describe(self, row: CareService, reading: Reading) -> Sentence:
        text = add_parties(link_to_record(row, row.title), reading, row.organisation)
        return Sentence(text, [row.get_kind_display()], format_entry_status(row))


@register
class AssociatedSites(BaseEntries[AssociatedSite]):
    code = "associated_site"
    label = "Sites associés"
    noun = "une convention de site associé"
    model = AssociatedSite
    permissions = ("care.view_associatedsite",)
    organisation = ("organisation", "partner")
    position = 45
    related = ("organisation", "partner")
    prefetched = ("changes", "partner__licences__activity")
    outcomes = {EventKind.ABSORPTION: _build_absorption_outcomes("care.change_associatedsite")}
    unaffected_by = ALL_EVENTS.difference(outcomes)

    def describe(self, row: AssociatedSite, reading: Reading) -> Sentence:
        if row.organisation_id in reading.keys_with_sites:
            text: str = format_html(
                "{} à : {}", link_to_record(row, "Site associé"), link_to_record(row.partner)
            )
            text = add_parties(text, reading, row.organisation)
        else:
            text = format_html("A pour site associé : {}", link_to_record(row, str(row.organisation)))
            text = add_parties(text, reading, row.partner)
        details = [f"Convention du {french_date(row.agreed_on)}"] if row.agreed_on else []
        return Sentence(text, details, format_entry_status(row))

    def get_actions(self, reading: Reading) -> list[Action]:
        return offer_creation("Ajouter un site associé", self.model, reading)


@register
class ClosedEntries(Involvement[Entry]):
    """The closures of all the directories, which cost the thread one query instead of three."""

    code = "closed_entry"
    label = "Fiches d’annuaire fermées"
    noun = "une fiche d’annuaire fermée"
    model = Entry
    permissions = tuple(f"care.view_{directory}" for directory in ENTRY_NOUNS)
    topic = Topic.CARE
    organisation = (
        "organisation",
        "tumorboard__centre",
        "tumorboard__co_organisers",
        "associatedsite__partner",
    )
    start = "closed_on"
    related = ("organisation",)
    unaffected_by = ALL_EVENTS
    applies_to_sites = False

    def get_rows(self) -> QuerySet[Entry]:
        return Entry.objects.filter(closed_on__isnull=False)

    def filter_readable(self, rows: QuerySet[Entry], user: User) -> QuerySet[Entry]:
        return rows.filter(directory__in=[name for name in ENTRY_NOUNS if user.has_perm(f"care.view_{name}")])

    def describe(self, row: Entry, reading: Reading) -> Sentence:
        text = format_html("Fermeture : {}", link_if_allowed(row.get_backoffice_url(), row.title))
        return Sentence(add_parties(text, reading, row.organisation), [ENTRY_NOUNS[row.directory]])


@register
class DirectoryContacts(Involvement[DirectoryContact]):
    code = "directory_contact"
    label = "Secrétaires de RCP"
    noun = "un secrétariat de RCP"
    model = DirectoryContact
    permissions = ("care.view_directorycontact",)
    topic = Topic.ROLES
    person = ("person",)
    organisation = ("organisation",)
    start = "start_on"
    end = "end_on"
    position = 70
    related = ("person", "organisation")
    outcomes = {
        **dict.fromkeys(MOVES, [EndContact(), PassContact(), KeepContact()]),
        **dict.fromkeys(DEPARTURES, [EndContact(), PassContact()]),
        EventKind.ABSORPTION: [TransferContact(), EndContact()],
    }
    unaffected_by = ALL_EVENTS.difference(outcomes)
    is_link = True
    applies_to_sites = False

    def describe(self, row: DirectoryContact, reading: Reading) -> Sentence:
        text = add_parties(link_to_record(row, "Secrétaire de RCP"), reading, row.person, row.organisation)
        return Sentence(text, [describe_period(row.start_on, row.last_day)])


@register
class ErrorReports(Involvement[ErrorReport]):
    code = "error_report"
    label = "Erreurs signalées dans les annuaires"
    noun = "une erreur signalée dans un annuaire"
    current_words = "à traiter"
    model = ErrorReport
    permissions = ("care.view_errorreport",)
    topic = Topic.CARE
    organisation = ("organisation", "entry__organisation")
    start = "received_on"
    line = Line.OPEN
    position = 65
    related = ("organisation", "entry__organisation")
    unaffected_by = ALL_EVENTS
    qualifiers = (Choices("topic", "Sujet", "topic", ErrorReport.Topic.choices),)
    applies_to_sites = False

    def get_current_filter(self) -> Q:
        return Q(answered_on=None)

    def describe(self, row: ErrorReport, reading: Reading) -> Sentence:
        text = link_to_record(row, "Erreur signalée dans l’annuaire")
        if row.entry:
            text = format_html("{} : {}", text, row.entry.title)
        text = add_parties(text, reading, row.entry.organisation if row.entry else row.organisation)
        status = (
            status_tag("Traitée", Tone.SUCCESS) if row.answered_on else status_tag("À traiter", Tone.WARNING)
        )
        return Sentence(text, [row.get_topic_display()], status)

    def summarise(self, rows: Sequence[ErrorReport], reading: Reading) -> list[str]:
        return [link_to_record(row, f"Erreur signalée le {row.received_on:%d/%m/%Y}") for row in rows]
