"""The querysets of the governance models. `on=None` always means today."""

from __future__ import annotations

from datetime import date, datetime
from typing import TYPE_CHECKING, Self, TypedDict

from django.db import models
from django.db.models import (
    Case,
    Count,
    Exists,
    F,
    FilteredRelation,
    OuterRef,
    Prefetch,
    Q,
    QuerySet,
    Subquery,
    Value,
    When,
)
from django.db.models.functions import Coalesce, Greatest

from association.governance.bodies.rules.seats import REVIVABLE_WITHIN
from association.governance.bodies.rules.statutes import VersionStatus
from association.governance.meetings.rules.meetings import ItemKind, MeetingState
from association.people.models import Affiliation, Person, User
from cms.core.dated import DatedQuerySet, active_on_q, today
from cms.core.querysets import BaseQuerySet

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations

    from association.governance.models import Participant


class BodyQuerySet(BaseQuerySet):
    def in_use(self) -> Self:
        return self.filter(in_use=True)

    def without_draft_rules(self) -> Self:
        """Keep the bodies that have no draft rule set."""
        rule_sets = self.model._meta.get_field("rule_sets").related_model.objects
        return self.exclude(Exists(rule_sets.filter(body=OuterRef("pk"), effective_on=None)))

    def with_seat_counts(self) -> Self:
        """Annotate `seat_count` and `filled_count`: the seats that exist today, and those with a holder."""
        seats = self.model._meta.get_field("seats").related_model.objects.active()
        seats = seats.filter(body=OuterRef("pk")).order_by()

        def number(rows: QuerySet) -> Coalesce:
            return Coalesce(Subquery(rows.values("body").annotate(n=Count("pk")).values("n")), 0)

        return self.annotate(seat_count=number(seats), filled_count=number(seats.filled()))


class SeatQuerySet(DatedQuerySet):
    def filled(self, on: date | None = None) -> Self:
        """Keep the seats that have a holder on that day."""
        mandates = self.model._meta.get_field("mandates").related_model
        holders = mandates.objects.active(on).filter(kind=mandates.Kind.HOLDER, seat=OuterRef("pk"))
        return self.filter(Exists(holders))

    def with_people(self, on: date | None = None) -> Self:
        """Prefetch into `active_mandates` the mandates active on that day, holder first, with people."""
        mandates = self.model._meta.get_field("mandates").related_model
        rows = mandates.objects.active(on).select_related("person").with_represented(on)
        return self.prefetch_related(
            Prefetch("mandates", rows.order_by("-kind", "start_on"), to_attr="active_mandates")
        )

    def with_history(self, on: date | None = None) -> Self:
        """Prefetch into `history` all the mandates, latest first, with their validity on that day."""
        mandates = self.model._meta.get_field("mandates").related_model
        rows = mandates.objects.select_related("person").with_represented(on)
        rows = rows.with_organisation_link(on).with_membership(on).with_board_departure(on)
        rows = rows.order_by("-start_on", "-pk")
        return self.prefetch_related(Prefetch("mandates", rows, to_attr="history"))


class MandateQuerySet(DatedQuerySet):
    def on_board(self) -> Self:
        return self.filter(seat__body__kind="board", seat__body__in_use=True)

    def following_board(self) -> Self:
        """Keep the mandates on the executive board that end when their holder leaves the board.

        Those that the assembly gave do not, nor any where the statutes ask for no board seat.
        """
        person = self.model._meta.get_field("person").related_model
        by_assembly = person._meta.get_field("candidacies").related_model.objects.filter(
            person=OuterRef("person"),
            elected=True,
            resolution__state="proclaimed",
            resolution__seats=OuterRef("seat"),
            resolution__item__meeting__body__kind="assembly",
            resolution__item__meeting__starts_at__date=OuterRef("start_on"),
        )
        return self.filter(
            ~Exists(by_assembly), seat__body__kind="executive", seat__body__requires_board_seat=True
        )

    def ended_with_board(self) -> Self:
        """Keep the offices that end with a board mandate. An election gives both its own reason."""
        on_board = self.model.objects.filter(person=OuterRef("person"), seat__body__kind="board")
        lost = on_board.filter(end_on=OuterRef("end_on"), end_reason="election")
        later = on_board.filter(start_on=OuterRef("end_on"))
        by_election = Q(Exists(lost), ~Exists(later), end_reason="election", seat__body__kind="executive")
        return self.filter(Q(end_reason="board") | by_election)

    def first_parts(self) -> Self:
        """Exclude the rows that only continue a term for another organisation."""
        former = self.model.objects.filter(
            seat=OuterRef("seat"), person=OuterRef("person"), end_on=OuterRef("start_on"), end_reason="moved"
        )
        return self.filter(~Exists(former))

    def with_represented_id(self, on: date | None = None) -> Self:
        """Annotate `represented_id`: the organisation that the person sits for on a day.

        For a member of the executive board it is that of their board seat, if they have had one in office.
        A mandate that does not cover the day is read on its nearest day.
        """
        from_board = Subquery(self._get_board_mandates(on).values("organisation")[:1])
        is_officer = Q(seat__body__kind="executive")
        own = F("organisation")
        represented = Case(
            When(is_officer, then=Coalesce(from_board, own)),
            default=own,
            output_field=models.BigIntegerField(),
        )
        return self.annotate(represented_id=represented)

    def with_represented(self, on: date | None = None) -> Self:
        """Load what `Mandate.represented` reads for a day, in the same query."""
        rows = self.with_represented_id(on).alias(
            board_mandate_id=Subquery(self._get_board_mandates(on).values("pk")[:1])
        )
        relation = FilteredRelation(
            "person__mandates", condition=Q(person__mandates__pk=F("board_mandate_id"))
        )
        return rows.annotate(board_mandate=relation).select_related(
            "organisation", "board_mandate__organisation"
        )

    def _get_board_mandates(self, on: date | None) -> QuerySet:
        """Return the subquery of the person's board mandates during an office, up to a day, latest first."""
        return self.model.objects.filter(
            Q(start_on__lte=on or today()) | Q(start_on__lte=OuterRef("start_on")),
            Q(end_on=None) | Q(end_on__gt=OuterRef("start_on")),
            start_on__lt=Coalesce(OuterRef("end_on"), Value(date.max)),
            person=OuterRef("person"),
            seat__body__kind="board",
        ).order_by("-start_on", "-kind", "pk")

    def due(self, on: date) -> Self:
        """Keep the mandates that last until an election whose year has come."""
        return self.filter(end_on=None, start_on__lte=on, renewal_year__lte=on.year)

    def convertible(self) -> Self:
        """Keep the mandates with a fixed end that could last until their renewal instead.

        They are running or have just lapsed, were not cut short, and nothing follows them: no successor on
        the seat, nor another mandate of the same person in the body.
        """
        later = self.model.objects.filter(start_on__gte=OuterRef("end_on"))
        successors = later.filter(Q(kind=OuterRef("kind")) | Q(kind="holder"), seat=OuterRef("seat"))
        moves = later.filter(person=OuterRef("person"), seat__body=OuterRef("seat__body"))
        return self.exclude(origin="ex_officio").filter(
            ~Exists(successors),
            ~Exists(moves),
            end_on__gt=today() - REVIVABLE_WITHIN,
            end_reason__in=("", "term"),
            seat__end_on=None,
            person__departed_on=None,
        )

    def with_board_departure(self, on: date | None = None) -> Self:
        """Annotate `has_left_board`: whether a member of the executive board has since left the board."""
        on_board = self.model.objects.filter(person=OuterRef("person"), seat__body__kind="board")
        ended = on_board.filter(end_on__gt=OuterRef("start_on"))
        follows = self.model.objects.following_board().filter(pk=OuterRef("pk"))
        return self.annotate(has_left_board=Q(Exists(ended), ~Exists(on_board.active(on)), Exists(follows)))

    def with_organisation_link(self, on: date | None = None) -> Self:
        """Annotate `is_affiliated`: whether the person is linked that day to the organisation they sit for.

        They are if they work there or at one of its sites, or represent it. It is always true for a mandate
        without an organisation.
        """
        on = on or today()
        at_organisation = Q(organisation=OuterRef("represented_id")) | Q(
            organisation__parent=OuterRef("represented_id")
        )
        works = Affiliation.objects.filter(active_on_q(on), at_organisation, person=OuterRef("person"))
        organisation = self.model._meta.get_field("organisation").related_model
        representatives = organisation._meta.get_field("representatives").related_model.objects
        represents = representatives.active(on).filter(
            organisation=OuterRef("represented_id"), person=OuterRef("person")
        )
        return self.with_represented_id(on).annotate(
            is_affiliated=Q(represented_id=None) | Exists(works) | Exists(represents)
        )

    def with_membership(self, on: date | None = None) -> Self:
        """Annotate `is_still_member`: whether the organisation is a member of the seat's college on that day.

        It is always true for a mandate without an organisation, and for a seat without a college.
        """
        organisation = self.model._meta.get_field("organisation").related_model
        memberships = organisation._meta.get_field("memberships").related_model.objects
        members = memberships.active(on).with_college(on).filter(organisation=OuterRef("represented_id"))
        return self.with_represented_id(on).annotate(
            is_still_member=Q(seat__college=None)
            | Q(represented_id=None)
            | Q(Exists(members.filter(college_id=OuterRef("seat__college"))))
        )

    def visible_to(self, user: User) -> Self:
        return self.filter(person__user=user)


class RuleSetQuerySet(BaseQuerySet):
    def in_force(self, on: date | None = None) -> Self:
        """Keep the versions that took effect by that day, latest first: the first is the one in force."""
        return self.filter(effective_on__lte=on or today()).order_by("-effective_on")

    def with_version_status(self) -> Self:
        """Annotate the status of each version.

        `valid` is its VersionStatus today, `until` is the day the next adopted version takes effect, if
        any, `has_draft` is whether the body has a draft version, and `is_used` is whether a meeting was
        called under it. One that was cancelled, or only recorded from its signed minutes, applied no rule.
        """
        on = today()
        others = self.model.objects.filter(body=OuterRef("body")).order_by()
        later = others.filter(effective_on__gt=OuterRef("effective_on")).order_by("effective_on")
        meetings = self.model._meta.get_field("meetings").related_model.objects.filter(
            rule_set=OuterRef("pk")
        )
        return self.annotate(
            is_used=Exists(
                meetings.filter(is_recorded_afterwards=False).exclude(state__in=["draft", "cancelled"])
            ),
            until=Subquery(later.values("effective_on")[:1]),
            has_draft=Exists(others.filter(effective_on=None)),
        ).annotate(
            status=models.Case(
                models.When(effective_on=None, then=models.Value(VersionStatus.DRAFT)),
                models.When(effective_on__gt=on, then=models.Value(VersionStatus.COMING)),
                models.When(until__lte=on, then=models.Value(VersionStatus.FORMER)),
                default=models.Value(VersionStatus.IN_FORCE),
                output_field=models.CharField(),
            )
        )


class MeetingQuerySet(BaseQuerySet):
    def with_lacking_quorum(self) -> Self:
        """Annotate `lacked_quorum` and `called_again`.

        The first is whether the meeting, or an item it had to decide, had no quorum. The second is whether a
        second call exists and is not cancelled.
        """
        items = self.model._meta.get_field("items").related_model.objects
        second_calls = self.model.objects.exclude(state="cancelled").filter(first_call=OuterRef("pk"))
        return self.annotate(
            lacked_quorum=Q(without_quorum=True)
            | Q(Exists(items.left_undecided().filter(meeting=OuterRef("pk")))),
            called_again=Exists(second_calls),
        )


class AgendaItemQuerySet(BaseQuerySet):
    def deciding(self) -> Self:
        """Keep the items that call for a decision, and so need a quorum."""
        return self.filter(kind__in=ItemKind.deciding())

    def with_document_count(self) -> Self:
        """Annotate `document_count`: the number of attached documents, excluding removed ones."""
        return self.annotate(document_count=Count("documents", filter=Q(documents__removed_at=None)))

    def awaiting_decision(self) -> Self:
        """Keep the decision items that have no decided resolution, or still have one to put to the vote."""
        resolutions = self.model._meta.get_field("resolutions").related_model.objects
        waiting = resolutions.filter(state="prepared").values("item")
        return self.deciding().exclude(pk__in=resolutions.decided().exclude(item__in=waiting).values("item"))

    def left_undecided(self) -> Self:
        """Keep the items that still await a decision and had no quorum at the last check.

        For an item that was never taken up, the last check for its regime in the meeting is used.
        """
        records = (
            self.model._meta.get_field("quorum_records")
            .related_model.objects.order_by("-pk")
            .values("reached")
        )
        item_checks = records.filter(item=OuterRef("pk"))
        regime_checks = records.filter(meeting=OuterRef("meeting"), regime=OuterRef("regime"))
        last = Coalesce(Subquery(item_checks[:1]), Subquery(regime_checks[:1]))
        return self.awaiting_decision().annotate(had_quorum=last).filter(had_quorum=False)


class AnswerQuerySet(BaseQuerySet):
    def valid(self) -> Self:
        """Keep the valid answers: those given since answers were last reset, which a change of day does."""
        asked = "participant__meeting__answers_reset_at"
        return self.filter(Q(**{asked: None}) | Q(answered_at__gt=F(asked)))

    def announcing_delegate(self) -> Self:
        """Keep the answers that announce a delegate, and that are the current answer of a convened member."""
        later = self.model.objects.filter(participant=OuterRef("participant"), pk__gt=OuterRef("pk"))
        return self.valid().filter(~Exists(later), kind="delegate", participant__removed_at=None)


class SeatChanges(TypedDict):
    is_current: bool
    remaining_person: int | None


class LatestAnswer(TypedDict):
    answer: str
    answered_at: datetime | None
    answer_deputy: int | None


class ProxyAnnotation(TypedDict):
    has_given_proxy: bool


class PresenceAnnotation(TypedDict):
    is_present: bool


class Attendance(TypedDict):
    was_present: bool
    was_represented: bool


class ParticipantQuerySet(BaseQuerySet):
    def voting(self) -> Self:
        """Keep the participants that have voting rights, and so count towards the quorum."""
        return self.filter(vote_weight__gt=0, no_vote_reason="")

    def on_roll(self) -> Self:
        return self.filter(removed_at=None)

    def of_held_meetings(self) -> Self:
        """Keep the participants of the meetings that were held, and whose attendance Maillage recorded."""
        return self.filter(
            meeting__state__in=MeetingState.held(),
            meeting__is_recorded_afterwards=False,
            meeting__is_consultation=False,
        )

    def with_attendance(self) -> ParticipantQuerySet[WithAnnotations[Participant, Attendance]]:
        """Annotate `was_present` (somebody came) and `was_represented` (the holder of its proxy came)."""
        presences = self.model._meta.get_field("presences").related_model.objects
        proxies = self.model._meta.get_field("given_proxies").related_model.objects
        used = proxies.filter(giver=OuterRef("pk"), ended_at=None, holder__presences__isnull=False)
        return self.annotate(
            was_present=Exists(presences.filter(participant=OuterRef("pk"))), was_represented=Exists(used)
        )

    def with_seat_changes(self) -> ParticipantQuerySet[WithAnnotations[Participant, SeatChanges]]:
        """Alias `is_current` and annotate `remaining_person`, which say who may act for a seat.

        The first is false for a seat that is off the roll, or whose holder has changed and that waits for the
        roll to be updated: its mandates then give no right. The second is the ID of the person who goes on
        acting for it while it waits: whoever is checked in, or else the person convened if they hold another
        seat of the body.
        """
        holders = self._get_representation_subqueries()[1].filter(kind="holder")
        is_unchanged = Q(Exists(holders.filter(person=OuterRef("person")))) | Q(~Exists(holders), person=None)
        is_current = Q(seat=None) | Q(
            is_unchanged | Q(meeting__state__in=MeetingState.ended()), removed_at=None
        )
        presences = self.model._meta.get_field("presences").related_model.objects
        attending = presences.filter(participant=OuterRef("pk"), left_at=None)
        moved = holders.model.objects.active(OuterRef("day")).filter(
            kind="holder", person=OuterRef("person"), seat__body=OuterRef("seat__body")
        )
        person = Coalesce(*(Subquery(rows.order_by().values("person")[:1]) for rows in (attending, moved)))
        return self.alias(day=self._day(), is_current=is_current).annotate(
            remaining_person=Case(When(is_current=False, removed_at=None, then=person))
        )

    def visible_to(self, user: User) -> ParticipantQuerySet[WithAnnotations[Participant, SeatChanges]]:
        """Keep the invited participants for which a user is a holder, deputy, representative or guest.

        Mandates and representatives are those of the day of the meeting if it is upcoming or open (even past
        midnight), and those of today if it is over. A successor can therefore read earlier meetings, and a
        person who has left cannot. The representatives of a former member are excluded.
        """
        representatives, mandates = self._get_representation_subqueries()
        organisation = self.model._meta.get_field("organisation").related_model
        memberships = organisation._meta.get_field("memberships").related_model.objects
        representatives = representatives.filter(organisation__in=memberships.open().values("organisation"))
        return self.with_seat_changes().filter(
            Q(is_guest=True, person__user=user)
            | Q(Exists(representatives.filter(person__user=user)), is_guest=False, seat=None)
            | Q(Exists(mandates.filter(person__user=user)), is_current=True)
            | Q(remaining_person__in=Person.objects.filter(user=user).values("pk")),
            invited_at__isnull=False,
        )

    def convening(self, person: Person) -> ParticipantQuerySet[WithAnnotations[Participant, LatestAnswer]]:
        """Keep the invited participants for which a person is asked to come, as of the day of `visible_to()`.

        A guest and a holder always are. A deputy is if the answer names them, or if there is no holder.
        """
        representatives, mandates = self._get_representation_subqueries()
        organisation = self.model._meta.get_field("organisation").related_model
        memberships = organisation._meta.get_field("memberships").related_model.objects
        representatives = representatives.filter(organisation__in=memberships.open().values("organisation"))

        def is_expected(roles: QuerySet) -> Q:
            other_holders = roles.filter(kind="holder").exclude(person=person)
            comes_first = Q(~Exists(other_holders)) | Q(answer="deputy", answer_deputy=person.pk)
            return Q(Exists(roles.filter(person=person)), comes_first)

        participants = self.on_roll().with_seat_changes().with_answer()
        return participants.filter(
            Q(is_guest=True, person=person)
            | Q(is_expected(representatives), is_guest=False, seat=None)
            | Q(is_expected(mandates), is_current=True)
            | Q(remaining_person=person.pk),
            invited_at__isnull=False,
        )

    def with_right_to_answer(self, user: User) -> Self:
        """Annotate `can_answer`: whether the user is the guest, the holder, or a deputy with no holder."""
        representatives, mandates = self._get_representation_subqueries()
        representatives = representatives.filter(kind="holder")
        mandates = mandates.filter(kind="holder")
        others = ~Q(person__user=user)
        return self.alias(day=self._day()).annotate(
            can_answer=Q(is_guest=True)
            | Q(~Exists(representatives.filter(others)), seat=None)
            | Q(~Exists(mandates.filter(others)) | Q(person__user=user), seat__isnull=False)
        )

    @staticmethod
    def _day() -> Case:
        """Return an SQL expression for the day whose representatives and mandates apply to a participant."""
        held_on = F("meeting__starts_at__date")
        return Case(
            When(meeting__state="open", then=held_on),
            When(meeting__is_consultation=True, then=Value(today())),
            default=Greatest(Value(today()), held_on),
            output_field=models.DateField(),
        )

    def _get_representation_subqueries(self) -> tuple[QuerySet, QuerySet]:
        """Return the (representatives, mandates) subqueries of a participant on its `day` alias."""
        day = OuterRef("day")
        organisation = self.model._meta.get_field("organisation").related_model
        seat = self.model._meta.get_field("seat").related_model
        representatives = organisation._meta.get_field("representatives").related_model.objects
        mandates = seat._meta.get_field("mandates").related_model.objects
        return (
            representatives.authorised(day).filter(organisation=OuterRef("organisation")),
            mandates.active(day).filter(seat=OuterRef("seat")),
        )

    def with_names(self) -> Self:
        """Select the related rows needed to display a participant's name and college."""
        return self.select_related("organisation", "person", "college", "seat__body")

    def with_proxy(self) -> ParticipantQuerySet[WithAnnotations[Participant, ProxyAnnotation]]:
        """Annotate `has_given_proxy`: whether the participant has given a proxy that is still active."""
        given = self.model._meta.get_field("given_proxies").related_model.objects
        return self.annotate(has_given_proxy=Exists(given.filter(giver=OuterRef("pk"), ended_at=None)))

    def with_answer(self) -> ParticipantQuerySet[WithAnnotations[Participant, LatestAnswer]]:
        """Annotate `answer`, `answered_at` and `answer_deputy` from the latest valid answer."""
        last = self.model._meta.get_field("answers").related_model.objects
        last = last.valid().filter(participant=OuterRef("pk")).order_by("-pk")
        return self.annotate(
            answer=Coalesce(Subquery(last.values("kind")[:1]), models.Value("")),
            answered_at=Subquery(last.values("answered_at")[:1]),
            answer_deputy=Subquery(last.values("deputy")[:1]),
        )

    def with_presence(self) -> ParticipantQuerySet[WithAnnotations[Participant, PresenceAnnotation]]:
        """Annotate `is_present`: whether somebody is currently present for the participant."""
        presences = self.model._meta.get_field("presences").related_model.objects
        return self.annotate(is_present=Exists(presences.filter(participant=OuterRef("pk"), left_at=None)))


class ResolutionQuerySet(models.QuerySet):
    def decided(self) -> Self:
        """Keep the resolutions whose vote is complete: adopted, rejected or proclaimed."""
        return self.filter(state__in=["adopted", "rejected", "proclaimed"])

    def to_carry_out(self) -> Self:
        """Keep the adopted decisions that have a due date and are not carried out yet."""
        return self.filter(state__in=["adopted", "proclaimed"], done_on=None, due_on__isnull=False)

    def public(self) -> Self:
        """Keep the decisions on public items, in approved minutes, of bodies that publish them."""
        body = "item__meeting__body"
        return self.decided().filter(
            **{
                "item__audience": "everyone",
                "item__meeting__register_entry__isnull": False,
                f"{body}__publishes_decisions": True,
                f"{body}__published": True,
                f"{body}__in_use": True,
            }
        )


class WrittenVoteQuerySet(BaseQuerySet):
    def valid(self) -> Self:
        """Keep the votes on texts that have been neither reworded nor withdrawn since."""
        return self.filter(text=F("resolution__text")).exclude(resolution__state="withdrawn")

    def awaiting_ballot(self) -> Self:
        """Keep the valid votes on texts that have not been put to the vote yet."""
        return self.valid().exclude(resolution__ballots__state__in=["open", "counting", "closed", "redone"])

    def counted_in(self, meeting: models.Model) -> Self:
        """Keep the valid votes of the members of a meeting who still have voting rights."""
        voting = self.model._meta.get_field("participant").related_model.objects.voting()
        return self.valid().filter(participant__in=voting.filter(meeting=meeting))


class BallotQuerySet(BaseQuerySet):
    def running(self) -> Self:
        return self.filter(state__in=self.model.State.running())

    def awaiting_teller(self) -> Self:
        """Keep the ballots whose paper count is entered, and neither confirmed nor contested yet."""
        return self.filter(state="counting", is_count_contested=False).exclude(unconfirmed_count=[])

    def valid(self) -> Self:
        """Exclude the ballots that were voided or held again."""
        return self.exclude(state__in=["void", "redone"])

    def with_turnout(self) -> Self:
        """Annotate the numbers of electors.

        `elector_count` counts them all, `voted_count` those who voted (by phone or roll call), and
        `pending_count` those who have neither voted nor declined to take part.
        """
        is_pending = Q(electors__voted=False, electors__has_declined=False)
        return self.annotate(
            elector_count=Count("electors"),
            voted_count=Count("electors", filter=Q(electors__voted=True)),
            pending_count=Count("electors", filter=is_pending),
        )
