"""The yearly summary of each member's activity in the network (« Votre année dans le réseau »)."""

from collections import Counter, defaultdict
from collections.abc import Sequence

from association.governance.models import Elector
from association.groups.figures import composition, participation
from association.groups.models import Invitee
from association.organisations.models import Organisation
from care.models import CentreAttachment
from observatory.indicators.rules import Unit, format_indicator_value
from observatory.indicators.small_counts import MASKED_LABEL, get_suppressed_cells
from observatory.indicators.sources import association_life, boards
from observatory.indicators.sources.year import ReportingYear
from observatory.reports.content import serialize_table
from training.quality.yearly_figures import get_trainee_rows

EMPTY_TEXT_BY_TABLE_TITLE = {
    "Vos professionnels dans les groupes de travail": "Personne cette année.",
    "Les formations suivies": "Aucune cette année : le catalogue est sur le site du réseau.",
    "Votre participation aux instances": "Aucune séance ne vous concernait cette année.",
    "Les RCP de votre 3C": "",
}


class MemberSummaries:
    """The yearly summaries of all members, computed in a constant number of queries.

    The groups, courses and tumour boards of a site also count for its legal entity.
    """

    def __init__(self, year: int) -> None:
        self.year = ReportingYear(year)
        self.parents = dict(Organisation.objects.exclude(parent=None).values_list("pk", "parent"))
        self.tables = (
            (["Groupe", "Personnes", "Présences en réunion"], self._get_group_rows()),
            (["Formation", "Participations", "Heures"], self._get_training_rows()),
            (["Séance", "Votre structure", "Scrutins"], self._get_vote_rows()),
            (["RCP", "Séances", "Dossiers", "Quinzaines transmises"], self._get_tumour_board_rows()),
        )

    def for_member(self, organisation: int) -> list[dict]:
        """Return the summary of one organisation, as a list of tables in the format of content.py.

        Each table has an extra key, "empty": the text to show when it has no rows. A table that has neither
        rows nor such a text is left out.
        """
        parts = [
            serialize_table(title, headings, rows.get(organisation, ())) | {"empty": empty}
            for (title, empty), (headings, rows) in zip(
                EMPTY_TEXT_BY_TABLE_TITLE.items(), self.tables, strict=True
            )
        ]
        return [part for part in parts if part["rows"] or part["empty"]]

    def _with_parent(self, organisation: int | None) -> set[int]:
        return {organisation, self.parents.get(organisation)} - {None}

    def _get_group_rows(self) -> dict[int, list[tuple]]:
        people, presences = defaultdict(set), Counter()
        roles = composition.get_member_roles(on=self.year.day).with_represented_organisation(self.year.day)
        for organisation, group, person in roles.values_list(
            "represented_organisation_id", "group__name", "person"
        ):
            for key in self._with_parent(organisation):
                people[key, group].add(person)
        attendances = participation.get_past_invitees(year=self.year.number).filter(
            presence__in=Invitee.Presence.present()
        )
        for organisation, group in attendances.values_list("organisation", "meeting__group__name"):
            presences.update((key, group) for key in self._with_parent(organisation))
        rows = defaultdict(list)
        for key, group in sorted({*people, *presences}):
            rows[key].append((group, len(people.get((key, group), ())), presences[key, group]))
        return rows

    def _get_training_rows(self) -> dict[int, list[tuple]]:
        hours, rows = defaultdict(list), defaultdict(list)
        for attendance in get_trainee_rows(self.year.number):
            for key in self._with_parent(attendance.employer):
                hours[key, attendance.course].append(attendance.hours)
        for (key, course), course_hours in sorted(hours.items()):
            rows[key].append(
                (course, len(course_hours), format_indicator_value(sum(course_hours), Unit.COUNT))
            )
        return rows

    def _get_vote_rows(self) -> dict[int, list[tuple]]:
        """Return whether each organisation took part in each meeting, but never how it voted."""
        voters = association_life.get_voting_participants(self.year).exclude(organisation=None)
        # Being an elector of a ballot means being present or represented. The list of electors is used
        # because a show of hands records no names.
        ballot_counts = Counter(
            Elector.objects.filter(participant__in=voters.values("pk")).values_list("participant", flat=True)
        )
        rows = defaultdict(list)
        for voter in voters.select_related("meeting__body").order_by("meeting__starts_at"):
            attendance = "présente" if voter.came else "représentée" if ballot_counts[voter.pk] else "absente"
            rows[voter.organisation_id].append(
                (
                    f"{voter.meeting.body}, {voter.meeting.starts_at:%d/%m/%Y}",
                    attendance,
                    ballot_counts[voter.pk],
                )
            )
        return rows

    def _get_tumour_board_rows(self) -> dict[int, Sequence[tuple]]:
        meetings, cases = (
            boards.get_grouped_totals(self.year, name, "board") for name in ("meetings", "cases")
        )
        deliveries = self.year.cached(boards.count_fortnights)
        boards_by_centre, rows_by_centre = defaultdict(list), {}
        for board in deliveries:
            boards_by_centre[board.centre_id].append(board)
        for centre, centre_boards in boards_by_centre.items():
            if not (
                centre
                and (counts := {board: cases[board.pk] for board in centre_boards if board.pk in cases})
            ):
                continue
            hidden = get_suppressed_cells(
                counts
            )  # Small counts must not be deducible from the total of the 3C, which is public.
            rows_by_centre[centre] = [
                (
                    board,
                    meetings.get(board.pk, "–"),
                    MASKED_LABEL if board in hidden else counts.get(board, "–"),
                    "{} sur {}".format(*deliveries[board]),
                )
                for board in centre_boards
            ]
        rows = dict(rows_by_centre)
        for facility, centre in CentreAttachment.objects.active(self.year.day).values_list(
            "facility", "centre"
        ):
            rows |= dict.fromkeys(self._with_parent(facility), rows_by_centre.get(centre, ()))
        return rows
