"""The minutes of a meeting, written once as a list of blocks and rendered as PDF or Word."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import chain, count

from django.db.models import F
from django.utils import timezone

from association.governance.meetings.convocation_document import format_participant, get_agenda_parts
from association.governance.meetings.minutes_attendance import AttendanceSummary
from association.governance.meetings.minutes_wording import (
    describe_opening,
    format_minutes_subject,
    get_signature_blocks,
)
from association.governance.meetings.services.officers import describe_assessors, describe_chairs
from association.governance.meetings.services.quorum import describe_quorum
from association.governance.models import (
    AgendaItem,
    Approval,
    Ballot,
    Interest,
    ItemKind,
    Meeting,
    Officer,
    QuorumRecord,
    Resolution,
    WrittenVote,
)
from association.governance.votes.resolution_text import (
    TEXT_RELATIONS,
    describe_unvoted_text,
    get_resolution_blocks,
)
from association.governance.votes.result_wording import describe_majority_rule
from cms.core.french import add_article, format_list, french_date, french_time
from cms.core.models import AuditEntry
from cms.documents.blocks import Block, BlockDocument, make_table, render_pdf
from cms.documents.word import render_docx

UNANNOUNCED_VOTE_NOTE = "L’ordre du jour n’annonçait pas de décision sur ce point."
CONFIDENTIAL_NOTE = "Point confidentiel : les débats ne sont pas reproduits dans ce procès-verbal."
PRESENTED_ITEM_NOTE = "Ce point est présenté aux membres et ne donne pas lieu à un vote."
OPENED_ITEM_NOTE = "Ce point est abordé et ne donne pas lieu à un vote."
PASSED_ITEM_NOTE = "Ce point ne donne pas lieu à un vote."
UNOPENED_VOTES_NOTE = (
    "Les votes par écrit sur un texte qui n’a pas été mis aux voix ne sont pas comptés, et ne valent pas "
    "pour une autre séance."
)
NO_QUORUM_NOTE = (
    "Faute de quorum, les membres n’ont pas pu délibérer et aucune décision n’a été prise. Une seconde "
    "séance peut être convoquée sur le même ordre du jour."
)


def render_minutes_pdf(meeting: Meeting, *, draft: bool = False) -> bytes:
    """Render the minutes of a closed meeting, or its record of non-quorum, as a PDF.

    Args:
        draft: Whether to mark them as a draft, for reading before they are generated or approved.
    """
    signatures = [] if draft else meeting.get_online_signatures()
    minutes = build_minutes(meeting, signatures)
    if meeting.minutes_version > 1 and not (signatures or meeting.state == Meeting.State.APPROVED):
        minutes = replace(minutes, reference=f"{minutes.reference} (projet jusqu’à sa signature)")
    return render_pdf(replace(minutes, title=f"Projet de p{minutes.title[1:]}") if draft else minutes)


def render_minutes_docx(meeting: Meeting) -> bytes:
    """Render the minutes as a Word document, which secretaries can correct. It bears no signature."""
    return render_docx(build_minutes(meeting))


def build_minutes(meeting: Meeting, signatures: Sequence[Approval] = ()) -> BlockDocument:
    """Write the minutes of a meeting, in a constant number of queries."""
    attendance = AttendanceSummary(meeting)
    records = list(meeting.quorum_records.all())
    kind = "Procès-verbal de carence" if meeting.without_quorum else "Procès-verbal"
    title = f"{kind} {format_minutes_subject(meeting)}"
    reference = meeting.title
    if meeting.minutes_version > 1:
        reference += f", version {meeting.minutes_version}"
    closing = [*_get_closing_blocks(meeting), *get_signature_blocks(meeting, signatures)]
    if meeting.is_consultation:
        return BlockDocument(
            title, reference, [*_get_consultation_blocks(meeting, attendance, records[0]), *closing]
        )
    parts = get_agenda_parts(meeting)
    quorums = list(_describe_quorum_counts(records))
    if meeting.is_opened_afterwards:
        # The opening was counted before attendance could be entered, so each vote states its own quorum.
        last = [record for record in records if record.item_id is None][-1]
        quorums = [f"Le {_state_quorum(last.explanation, reached=False)}"] if meeting.without_quorum else []
        records = [record for record in records if record.item_id]
    opening = [describe_opening(meeting), _describe_short_notice(meeting), _describe_officers(meeting)]
    blocks = [Block("text", "\n".join(opening)), Block("heading", "Présences et quorum")]
    blocks += _get_college_blocks(attendance) if meeting.body.is_assembly else attendance.get_name_blocks()
    blocks += [Block("text", sentence) for sentence in [*quorums, *meeting.later_changes.splitlines()]]
    if titles := [item.title for _, items in parts for item in items]:
        blocks += [Block("heading", "Ordre du jour"), Block("list", "\n".join(titles))]
    writer = ProceedingsWriter(meeting, records, attendance)
    blocks += writer.get_fallen_vote_blocks() if meeting.without_quorum else writer.get_blocks(parts)
    blocks += closing
    if meeting.body.is_assembly:
        blocks += attendance.get_annex_blocks()
    return BlockDocument(title, reference, blocks)


def _get_consultation_blocks(
    meeting: Meeting, attendance: AttendanceSummary, quorum: QuorumRecord
) -> Iterator[Block]:
    """Yield the minutes of a written consultation, which has one agenda item and one quorum count."""
    yield Block("text", describe_opening(meeting))
    if urgency := _describe_short_notice(meeting):
        yield Block("text", urgency)
    if titles := [f"« {document} »" for document in meeting.items.get().documents.all()]:
        yield Block("text", f"Les membres ont eu accès aux documents suivants : {format_list(titles)}.")
    yield Block("heading", "Participation et quorum")
    yield from (Block("text", paragraph) for paragraph in meeting.later_changes.splitlines())
    yield from attendance.get_voter_blocks()
    yield Block("text", f"Le {_state_quorum(quorum.explanation, reached=quorum.reached)}")
    yield Block("heading", "Résolutions")
    yield from ProceedingsWriter(meeting, [quorum], attendance).get_item_blocks(meeting.items.get())


def _describe_short_notice(meeting: Meeting) -> str:
    if not (reason := meeting.short_notice_reason.rstrip(".")):
        return ""
    subject = "La consultation a été menée" if meeting.is_consultation else "La séance a été convoquée"
    return f"{subject} en urgence, dans un délai réduit, pour le motif suivant : {reason}."


def _describe_officers(meeting: Meeting) -> str:
    sentences = []
    if chairs := describe_chairs(meeting):
        sentences.append(f"La séance est présidée par {add_article(chairs)}.")
    if secretary := meeting.get_signers().secretary:
        sentences.append(f"Le secrétariat de séance est assuré par {add_article(secretary)}.")
    if assessors := describe_assessors(meeting):
        sentences.append(
            f"Les fonctions de scrutateur sont assurées par {format_list(map(add_article, assessors))}."
        )
    return " ".join(sentences)


def _get_college_blocks(attendance: AttendanceSummary) -> Iterator[Block]:
    introduction = (
        "La feuille de présence est annexée au présent procès-verbal. Sur l’ensemble de la séance, la "
        "participation est la suivante."
    )
    if attendance.is_weighted:
        introduction += (
            " Les résultats des votes, abstentions et blancs compris, sont comptés en voix : l’annexe donne "
            "celles de chaque membre."
        )
    yield Block("text", introduction)
    if rows := attendance.colleges():
        headings = ["Collège", "Membres ayant voix délibérative", "Présents", "Représentés"]
        if attendance.written_voter_ids:
            headings.append("Votes par correspondance")
        yield make_table(headings, [row[: len(headings)] for row in rows])


def _describe_quorum_counts(records: Sequence[QuorumRecord]) -> Iterator[str]:
    """Say whether the quorum was reached at the opening, and at each later count made outside an item.

    The parts of the meeting are named only where their quorums differ.
    """
    counts: list[list[QuorumRecord]] = []
    for record in records:
        if record.item_id is None:
            if not counts or record.regime in {other.regime for other in counts[-1]}:
                counts.append([])
            counts[-1].append(record)
    for rank, parts in enumerate(counts):
        when = f"À {french_time(parts[0].recorded_at)}" if rank else "À l’ouverture de la séance"
        if len({part.explanation for part in parts}) == 1:
            yield f"{when}, le {_state_quorum(parts[0].explanation, reached=parts[0].reached)}"
        else:
            yield from (f"{when}, {describe_quorum([part])} : {part.explanation}." for part in parts)


def _state_quorum(explanation: str, *, reached: bool) -> str:
    return f"quorum {'est' if reached else 'n’est pas'} atteint : {explanation}."


def _get_closing_blocks(meeting: Meeting) -> Iterator[Block]:
    sentences = [NO_QUORUM_NOTE] if meeting.without_quorum and not meeting.is_consultation else []
    unopened = WrittenVote.objects.counted_in(meeting).filter(resolution__state=Resolution.State.PREPARED)
    if meeting.takes_written_votes and unopened.exists():
        sentences.append(UNOPENED_VOTES_NOTE)
    if (closed_at := meeting.closed_at) and not (meeting.is_consultation or meeting.is_opened_afterwards):
        day = f" le {french_date(closed_at)}" if timezone.localdate(closed_at) > meeting.day else ""
        sentences.append(f"La séance est levée à {french_time(closed_at)}{day}.")
    sentences.append("De tout ce qui précède, il a été dressé le présent procès-verbal.")
    sentences += [former.statement for former in meeting.replaced_minutes.all()]
    if meeting.state == Meeting.State.APPROVED and meeting.minutes_approved_on:
        sentences.append(f"Procès-verbal approuvé le {french_date(meeting.minutes_approved_on)}.")
    yield Block("heading", "Clôture")
    yield Block("text", "\n".join(sentences))


class ProceedingsWriter:
    """The writer of the agenda items, which numbers the resolutions that were voted on.

    The quorum and the required majority are stated before a vote only if they have changed: the last ones
    stated apply.
    """

    def __init__(
        self, meeting: Meeting, records: Sequence[QuorumRecord], attendance: AttendanceSummary
    ) -> None:
        self.attendance = attendance
        self.all_records = records
        self.last_conditions = []
        self.resolutions = _get_resolutions_by_item(meeting)
        self.withdrawals = _get_withdrawals_by_item(meeting)
        self.unannounced = _get_unannounced_item_ids(meeting)
        self.records = {record.item_id: record for record in records}
        self.last_quorums = {
            record.regime: record.explanation for record in records if record.item_id is None
        }
        self.resolution_numbers = count(1)
        chairs = set(meeting.officers.filter(role=Officer.Role.CHAIR).values_list("name", flat=True))
        self.only_chair = (meeting.chair or chairs.pop()) if len(chairs) == 1 else ""

    def get_blocks(self, parts: list[tuple[str, list[AgendaItem]]]) -> Iterator[Block]:
        """Yield each item under its number on the agenda. An empty item that was not reached is left out.

        The console goes from one vote to the next, so the reports between two votes may not have been opened.
        """
        numbers = count(1)
        undecided = []
        for heading, items in parts:
            blocks = []
            for rank, item in enumerate(items):
                number = next(numbers)
                content = list(self.get_item_blocks(item))
                is_passed = any(later.opened_at for later in items[rank + 1 :])
                if item.opened_at and not content:
                    is_presented = item.kind == ItemKind.INFORMATION
                    content = [Block("text", PRESENTED_ITEM_NOTE if is_presented else OPENED_ITEM_NOTE)]
                elif is_passed and not content and item.kind not in ItemKind.deciding():
                    content = [Block("text", PASSED_ITEM_NOTE)]
                if content:
                    blocks += [Block("subheading", f"{number}. {item.title}"), *content]
                elif item.kind in ItemKind.deciding():
                    undecided.append(str(number))
            if blocks:
                yield from [Block("heading", heading or "Délibérations"), *blocks]
        if undecided:
            subject = "Les points {} n’ont" if len(undecided) > 1 else "Le point {} n’a"
            yield Block("text", f"{subject.format(format_list(undecided))} pas donné lieu à un vote.")

    def get_fallen_vote_blocks(self) -> Iterator[Block]:
        """Yield the texts that lost votes by correspondence, which may be why a meeting had no quorum."""
        for resolution in chain.from_iterable(self.resolutions.values()):
            fallen = list(self.attendance.get_uncounted_vote_blocks(resolution))
            if fallen and not resolution.item.is_confidential:
                yield Block("text", describe_unvoted_text(resolution))
            yield from fallen

    def get_item_blocks(self, item: AgendaItem) -> Iterator[Block]:
        """Yield the summary of an item's debates, then what became of each of its texts."""
        resolutions = self.resolutions.get(item.pk, [])
        record = self.records.get(item.pk)
        paragraphs = [
            CONFIDENTIAL_NOTE if item.is_confidential else item.notes.strip(),
            UNANNOUNCED_VOTE_NOTE if item.pk in self.unannounced else "",
            *self.withdrawals.get(item.pk, []),
        ]
        ballots = [ballot for resolution in resolutions for ballot in resolution.ballots.all()]
        if (
            record
            and item.kind in ItemKind.deciding()
            and all(ballot.state == Ballot.State.VOID for ballot in ballots)
        ):
            paragraphs.append(self._describe_quorum(item, record.explanation, reached=record.reached))
        yield from (Block("text", paragraph) for paragraph in paragraphs if paragraph)
        for resolution in resolutions:
            if any(ballot.result_sheet for ballot in resolution.ballots.all()):
                label = (
                    "Élection" if resolution.is_election else f"Résolution n° {next(self.resolution_numbers)}"
                )
                introduce = partial(self._introduce_ballot, item)
                yield from get_resolution_blocks(resolution, label, introduce, only_chair=self.only_chair)
            elif not item.is_confidential:
                yield Block("text", describe_unvoted_text(resolution))
            yield from self.attendance.get_uncounted_vote_blocks(resolution)

    def _introduce_ballot(self, item: AgendaItem, ballot: Ballot) -> str:
        """Say what has changed since the previous vote: the attendance, the quorum and the majority."""
        former = self.last_conditions
        self.last_conditions = [
            self._describe_college_quorums(item, ballot),
            describe_majority_rule(ballot.result_sheet),
        ]
        sentences = [
            self.attendance.describe_movements(ballot),
            self._describe_quorum(item, ballot.quorum),
            *(sentence for sentence in self.last_conditions if sentence not in former),
        ]
        return " ".join(filter(None, sentences))

    def _describe_college_quorums(self, item: AgendaItem, ballot: Ballot) -> str:
        """Give the count of each college when the ballot opened, if the statutes set a quorum by college."""
        earlier = [
            row
            for row in self.all_records
            if row.regime == item.regime and row.recorded_at <= ballot.opened_at
        ]
        counts = [
            f"{name}, {present + represented} sur {entitled}, il en faut {required}"
            for record in earlier[-1:]
            for name, present, represented, required, entitled in record.colleges
            if required
        ]
        return f"Quorum par collège : {' ; '.join(counts)}." if counts else ""

    def _describe_quorum(self, item: AgendaItem, explanation: str, *, reached: bool = True) -> str:
        """Return « Le quorum est atteint : … », or "" if it is the same as in the previous sentence.

        `reached` defaults to True because a vote cannot open without a quorum.
        """
        if explanation in ("", self.last_quorums.get(item.regime)):
            return ""
        self.last_quorums[item.regime] = explanation
        return f"Le {_state_quorum(explanation, reached=reached)}"


def _get_unannounced_item_ids(meeting: Meeting) -> set[int]:
    """Return the ids of the items put to the vote although the agenda announced no decision."""
    allowed = AuditEntry.objects.for_instance(meeting).filter(action="governance.allow_vote")
    return set(allowed.values_list("data__item", flat=True))


def _get_resolutions_by_item(meeting: Meeting) -> dict[int, list[Resolution]]:
    """Return the resolutions by item id, in the order of their votes. Those withdrawn unseen are left out."""
    by_item = {}
    resolutions = Resolution.objects.filter(item__meeting=meeting).select_related("item__meeting", "college")
    resolutions = resolutions.order_by(F("decided_at").asc(nulls_last=True), "order", "pk")
    for resolution in resolutions.prefetch_related(*TEXT_RELATIONS, "written_votes"):
        is_withdrawn = resolution.state == Resolution.State.WITHDRAWN
        was_announced = (
            resolution.created_at <= meeting.opened_at
            and (meeting.convened_at or meeting.opened_at) <= resolution.updated_at
        )
        if was_announced or resolution.ballots.all() or not is_withdrawn:
            by_item.setdefault(resolution.item_id, []).append(resolution)
    return by_item


def _get_withdrawals_by_item(meeting: Meeting) -> dict[int, list[str]]:
    """Return, by item id, a sentence for each member who withdrew for a conflict of interest."""
    relations = ("participant__organisation", "participant__person", "participant__seat")
    interests = Interest.objects.filter(item__meeting=meeting, withdraws=True).select_related(*relations)
    by_item = {}
    for interest in interests:
        by_item.setdefault(interest.item_id, []).append(
            f"{format_participant(interest.participant)} se retire de ce point en raison d’un lien "
            f"d’intérêts ({interest.reason.rstrip('.')})."
        )
    return by_item
