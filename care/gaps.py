"""Missing or outdated data in the directories, listed by kind in a constant number of queries."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta

from django.db.models import Exists, OuterRef, Q

from association.organisations.models import Organisation, TreatmentLicence, TumourSite
from association.organisations.territory import department_codes
from association.records.names import normalize_for_search
from care.boards.rules.sites import NOT_ORGANS
from care.entries import rules
from care.models import CareService, Change, TumorBoard
from cms.core.dated import today
from cms.core.french import format_percent, french_date


@dataclass(frozen=True)
class DataGap:
    """One kind of missing or outdated data.

    Attributes:
        rows: (record concerned, French detail) pairs.
    """

    title: str
    rows: list


class DirectoryGaps:
    """The gaps in the directories. The open tumour boards, validated or not, are loaded once."""

    def __init__(self) -> None:
        boards = TumorBoard.objects.running().with_last_confirmation().with_is_general()
        boards = boards.prefetch_related("organisation", "centre", "code", "sites", "co_organisers")
        self.boards = list(boards.order_by("organisation__search_text", "title", "pk"))
        self.public = [board for board in self.boards if board.validated_on]

    def all(self) -> list[DataGap]:
        return [
            self.get_boards_to_call(),
            DataGap(
                "Établissements autorisés sans RCP",
                [(record, record.town) for record in self.facilities_without_board()],
            ),
            self._build_board_gap("RCP à compléter pour être publiées", _describe_draft_problems),
            self._build_board_gap(
                "RCP sans quorum complet", lambda record: _get_board_problems(record).get("quorum")
            ),
            self._build_board_gap(
                "RCP sans code officiel valable", lambda record: _get_board_problems(record).get("code")
            ),
            self._build_board_gap(
                "RCP sans charte signée",
                lambda record: "" if record.charter_signed_on else _get_centre_name(record),
            ),
            self._build_board_gap(
                "RCP hors du dossier communicant (DCC)",
                lambda record: "" if record.uses_dcc else _get_centre_name(record),
            ),
            self._build_board_gap("Statuts de recours à revoir", _describe_overdue_recourse),
            DataGap("Localisations sans RCP de recours", self.sites_without_recourse()),
            DataGap("Doublons possibles de RCP", self.duplicates()),
            *self.get_service_gaps(),
        ]

    def get_service_gaps(self) -> list[DataGap]:
        services = CareService.objects.running().with_last_confirmation().select_related("organisation")
        # Only the services that may have a gap are loaded. A month has at least 28 days.
        is_old = Q(known_on__lte=today() - timedelta(days=28 * rules.CALL_AFTER_MONTHS))
        services = services.filter(is_old | Q(validated_on=None) | Q(review_on__lte=today()))
        services = list(services.order_by("organisation__search_text", "title", "pk"))
        pending_ids = set(
            Change.objects.filter(state__in=Change.PENDING_STATES).values_list("entry", flat=True)
        )
        calls = [
            (
                service,
                f"{service.professional_phone or service.telephone or 'Pas de numéro'}. Aucune "
                f"confirmation depuis le {french_date(service.known_on)}.",
            )
            for service in services
            if service.validated_on
            and rules.have_months_elapsed(service.known_on, rules.CALL_AFTER_MONTHS, today())
        ]
        drafts = [
            service
            for service in services
            if not (service.validated_on or service.awaits_email_verification or service.pk in pending_ids)
        ]
        overdue = [service for service in services if service.review_on and service.review_on <= today()]
        return [
            DataGap(f"Offres à appeler : sans confirmation depuis {rules.CALL_AFTER_MONTHS} mois", calls),
            DataGap(
                "Offres à compléter pour être publiées",
                [(service, service.get_kind_display()) for service in drafts],
            ),
            DataGap(
                "Recours à revoir",
                [(service, f"Depuis le {french_date(service.review_on)}.") for service in overdue],
            ),
        ]

    def _build_board_gap(self, title: str, get_detail: Callable[[TumorBoard], str | None]) -> DataGap:
        """Build the gap that lists the boards for which `get_detail` returns a non-empty text."""
        return DataGap(title, [(board, detail) for board in self.boards if (detail := get_detail(board))])

    def get_boards_to_call(self) -> DataGap:
        """List the boards whose confirmation is overdue, grouped by 3C so that one phone call covers them."""
        due = [
            board
            for board in self.public
            if rules.have_months_elapsed(board.known_on, rules.CALL_AFTER_MONTHS, today())
        ]
        rows = [
            (
                board,
                f"{_get_centre_name(board)}. {_describe_phone_number(board)} Aucune confirmation depuis le "
                f"{french_date(board.known_on)}.",
            )
            for board in sorted(due, key=_get_centre_name)
        ]
        return DataGap(f"RCP à appeler : sans confirmation depuis {rules.CALL_AFTER_MONTHS} mois", rows)

    def facilities_without_board(self) -> list[Organisation]:
        """List the authorised facilities that organise no board, alone, jointly or via their legal entity."""
        organiser_ids = {
            facility.pk
            for board in self.public
            for facility in (board.organisation, *board.co_organisers.all())
        }
        licensed = Exists(TreatmentLicence.objects.active().filter(organisation=OuterRef("pk")))
        facilities = Organisation.objects.open().authorised()
        facilities = facilities.filter(Q(licensed) | ~Q(cancer_status=Organisation.CancerStatus.ASSOCIATED))
        if departments := department_codes():
            facilities = facilities.filter(department__in=departments)
        return [
            facility
            for facility in facilities
            if facility.pk not in organiser_ids and facility.parent_id not in organiser_ids
        ]

    def sites_without_recourse(self) -> list[tuple[TumourSite, str]]:
        """List the tumour sites that only have standard boards, and so no referral (« recours ») board."""
        has_general_recourse = any(
            board.is_general and board.kind == board.Kind.RECOURSE for board in self.public
        )
        kinds = defaultdict(list)
        for board in self.public:
            for site in board.sites.all():
                kinds[site].append(board.kind)
        return [
            (site, f"{len(site_kinds)} RCP standard")
            for site, site_kinds in sorted(kinds.items(), key=lambda pair: pair[0].order)
            if set(site_kinds) == {TumorBoard.Kind.STANDARD}
            if site.code in NOT_ORGANS or not has_general_recourse
        ]

    def duplicates(self) -> list[tuple[TumorBoard, str]]:
        """List the boards of one legal entity with the same name and town, or kind, sites and schedule."""
        first_by_key = {}
        rows = []
        for board in self.boards:
            owner = board.organisation.parent_id or board.organisation_id
            sites = frozenset(site.pk for site in board.sites.all())
            keys = [
                (owner, board.organisation.city, normalize_for_search(board.title)),
                (owner, board.kind, board.dedicated_to, sites, board.schedule),
            ]
            first_boards = [first_by_key.setdefault(key, board) for key in keys]
            duplicates = [first for first in first_boards if first is not board]
            rows += [
                (board, f"Ressemble à « {duplicate} » ({duplicate.reference}).")
                for duplicate in duplicates[:1]
            ]
        return rows

    def figures(self) -> list[tuple[str, str]]:
        """Return indicators on the public boards as (label, text such as « 184 sur 230 (80 %) »)."""
        fresh = sum(bool(board.confirmed_on) and not board.is_doubtful for board in self.public)
        counts = {
            "Confirmées depuis moins d’un an": fresh,
            "Dans le dossier communicant (DCC)": sum(board.uses_dcc for board in self.public),
            "Ouvertes en visioconférence": sum(
                board.modality != board.Modality.ON_SITE for board in self.public
            ),
        }
        total = len(self.public)
        return [
            (label, f"{count} sur {total} ({format_percent(count, total)})")
            for label, count in counts.items()
        ]


def _get_centre_name(board: TumorBoard) -> str:
    return str(board.centre or "Sans 3C")


def _get_board_problems(board: TumorBoard) -> dict[str, str]:
    return board.get_publication_errors(
        {"kind": board.kind, "sites": board.sites.all(), "quorum": board.quorum}, board.code
    )


def _describe_draft_problems(board: TumorBoard) -> str:
    return "" if board.validated_on else " ".join(_get_board_problems(board).values())


def _describe_overdue_recourse(board: TumorBoard) -> str:
    if board.kind == board.Kind.RECOURSE and board.recourse_until and board.recourse_until <= today():
        return f"Depuis le {french_date(board.recourse_until)}."
    return ""


def _describe_phone_number(board: TumorBoard) -> str:
    numbers = (
        ("Secrétariat", board.professional_phone or board.phone),
        ("3C", board.centre.phone if board.centre else ""),
        ("Standard", board.organisation.phone),
    )
    return next((f"{label} : {number}." for label, number in numbers if number), "Pas de numéro.")
