"""The merge of two participants of one meeting: answers, presences and proxies move to the surviving one."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from functools import partial
from itertools import chain

from django.db.models import Q, QuerySet

from association.governance.meetings.services.attendance import end_presence
from association.governance.meetings.services.meeting_emails import get_meeting_recipients
from association.governance.meetings.services.proxies import end_duplicate_proxy, notify_of_excess_proxy
from association.governance.models import (
    Answer,
    Ballot,
    Elector,
    Interest,
    Meeting,
    Participant,
    Presence,
    Proxy,
    VotingCode,
    WrittenVote,
)
from association.merging.steps import ChangeStep, ConflictNotice, DropStep, MergeObstacle, ServiceStep
from cms.core.french import elide

#: If only the absorbed participant can vote, these fields are copied to the surviving one.
VOTING_RIGHT_FIELDS = ("college_id", "vote_weight", "no_vote_reason")


def merge_participants(
    pairs: Sequence[tuple[Participant, Participant]],
) -> list[ChangeStep | ConflictNotice | DropStep | MergeObstacle | ServiceStep]:
    """Return the steps that merge (survivor, absorbed) pairs of participants, each pair from one meeting.

    The answers, presences and proxies of all the pairs are loaded at once.
    """
    if not pairs:
        return []
    participants = [participant for pair in pairs for participant in pair]
    answers = list(Answer.objects.filter(participant__in=participants).order_by("pk"))
    presences = list(Presence.objects.filter(participant__in=participants).order_by("pk"))
    proxies = Proxy.objects.filter(Q(giver__in=participants) | Q(holder__in=participants)).order_by("pk")
    proxies = list(proxies.select_related("giver__organisation", "giver__person", "giver__seat__body"))
    steps: list[ChangeStep | ConflictNotice | DropStep | MergeObstacle | ServiceStep] = [*merge_votes(pairs)]
    for survivor, absorbed in pairs:
        steps += [
            ChangeStep.only(row, participant_id=survivor.pk)
            for row in answers
            if row.participant_id == absorbed.pk
        ]
        steps += _get_obstacles(survivor, absorbed, presences, proxies)
        steps += _move_presences(survivor, absorbed, presences)
        steps += _move_given_proxies(survivor, absorbed, proxies)
        steps += _move_held_proxies(survivor, absorbed, proxies)
        steps.append(DropStep(absorbed, into=survivor))
        if values := _get_inherited_fields(survivor, absorbed):
            steps.append(ChangeStep.only(survivor, **values))
        steps.append(
            ConflictNotice(
                f"« {survivor.meeting} » : les deux fiches y sont convoquées, une seule "
                "convocation est conservée."
            )
        )
    return steps


def _get_obstacles(
    survivor: Participant, absorbed: Participant, presences: Sequence[Presence], proxies: Sequence[Proxy]
) -> list[MergeObstacle]:
    """Block the merge until the meeting is over if either participant is present, votes or gave a proxy.

    What one member did with its vote must not be attributed to another.
    """
    both = (survivor.pk, absorbed.pk)
    voting = Elector.objects.filter(participant__in=both, ballot__state__in=Ballot.State.running())
    used = any(row.participant_id in both and row.left_at is None for row in presences) or voting.exists()
    used = used or WrittenVote.objects.filter(participant__in=both).exists()
    if (
        (survivor.is_guest and absorbed.is_guest)
        or _is_over(survivor)
        or not (used or _get_active_proxies_to_others(both, proxies))
    ):
        return []
    return [
        MergeObstacle(
            f"« {survivor.meeting} » : les deux y sont convoquées, et l’une siège, a voté ou a donné "
            "pouvoir. Fusionnez après la séance."
        )
    ]


def _is_over(participant: Participant) -> bool:
    return participant.meeting.state in Meeting.State.ended()


def _move_presences(
    survivor: Participant, absorbed: Participant, presences: Sequence[Presence]
) -> list[ChangeStep | ServiceStep]:
    """Move all the presences. If both participants are in the room, the absorbed one's presence ends now."""
    is_present = any(row.participant_id == survivor.pk and row.left_at is None for row in presences)
    steps: list[ChangeStep | ServiceStep] = []
    for row in presences:
        if row.participant_id != absorbed.pk:
            continue
        if is_present and row.left_at is None:
            steps.append(ServiceStep(row, "Prend fin", partial(end_presence, row, survivor.meeting)))
        steps.append(ChangeStep.only(row, participant_id=survivor.pk))
    return steps


def _move_given_proxies(
    survivor: Participant, absorbed: Participant, proxies: Sequence[Proxy]
) -> list[ChangeStep | ServiceStep]:
    """Move the proxies given. Only the latest stays active, and a participant cannot hold its own."""
    both = (survivor.pk, absorbed.pk)
    given = [row for row in proxies if row.giver_id in both]
    last = _get_active_proxies_to_others(both, given)[-1:]
    steps: list[ChangeStep | ServiceStep] = []
    for row in given:
        values = {"giver_id": survivor.pk} if row.giver_id == absorbed.pk else {}
        if row.holder_id in both:
            values["holder_id"] = None
        if row.ended_at is None and row not in last:
            steps.append(ServiceStep(row, "Prend fin", partial(end_duplicate_proxy, row)))
        if values:
            steps.append(ChangeStep.only(row, **values))
    return steps


def _move_held_proxies(
    survivor: Participant, absorbed: Participant, proxies: Sequence[Proxy]
) -> list[ChangeStep | ConflictNotice | ServiceStep]:
    """Move the proxies held. The latest ones above the limit become blank, for others to hold.

    Proxies counted at a meeting that is over are kept. If the rules forbid blank proxies, the excess ones are
    kept too, but the rules no longer count them. In both cases, those who named this holder are told.
    """
    both = (survivor.pk, absorbed.pk)
    held = [row for row in proxies if row.holder_id in both and row.giver_id not in both]
    rules = survivor.meeting.rule_set
    cap = 0 if _get_active_proxies_to_others(both, proxies) else rules.proxy_cap
    active = [row for row in held if row.ended_at is None]
    excess = [] if _is_over(survivor) else active[cap:]
    blank = rules.takes_blank_proxies
    steps: list[ChangeStep | ConflictNotice | ServiceStep] = []
    for row in held:
        holder = None if blank and row in excess else survivor.pk
        if row.holder_id != holder:
            steps.append(ChangeStep.only(row, holder_id=holder))
    if excess:
        givers = ", ".join(str(row.giver) for row in excess)
        outcome = "redeviennent en blanc" if blank else "ne comptent plus"
        message = f"des pouvoirs au-delà du nombre permis {outcome}, ceux {elide('de', givers)}."
        steps.append(ConflictNotice(f"« {survivor.meeting} » : {message}"))
    for row in excess:
        if not row.assigned_at:
            told = [recipient.person for recipient in get_meeting_recipients(survivor.meeting, [row.giver])]
            notify = partial(notify_of_excess_proxy, row.pk, survivor.pk)
            steps.append(ServiceStep(row, "Perd son mandataire", notify, told=told, is_last=True))
    return steps


def _get_active_proxies_to_others(both: Collection[int], proxies: Iterable[Proxy]) -> list[Proxy]:
    """Return the active proxies given by either participant that are blank or held by a third one."""
    return [
        row for row in proxies if row.giver_id in both and row.ended_at is None and row.holder_id not in both
    ]


def _get_inherited_fields(survivor: Participant, absorbed: Participant) -> dict:
    values = {}
    if not survivor.has_vote and absorbed.has_vote:
        values |= {name: getattr(absorbed, name) for name in VOTING_RIGHT_FIELDS}
    for name in ("person_id", "invited_at"):
        if getattr(survivor, name) is None and getattr(absorbed, name) is not None:
            values[name] = getattr(absorbed, name)
    return values


# Merging the votes and declared interests of two participants. Past results do not change.


def merge_votes(pairs: Sequence[tuple[Participant, Participant]]) -> list[ChangeStep | DropStep]:
    """Return the steps that move or delete the absorbed participants' electors, interests and codes."""
    survivor_ids = {absorbed.pk: survivor.pk for survivor, absorbed in pairs}
    absorbed_ids = list(survivor_ids)
    participant_ids = [*absorbed_ids, *survivor_ids.values()]
    return [
        *_merge_unique_rows(
            Elector.objects.filter(participant__in=participant_ids), survivor_ids, "ballot_id"
        ),
        *_merge_unique_rows(
            Interest.objects.filter(participant__in=participant_ids), survivor_ids, "item_id"
        ),
        *_merge_unique_rows(
            WrittenVote.objects.filter(participant__in=participant_ids), survivor_ids, "resolution_id"
        ),
        *(
            ChangeStep.only(row, caster_id=survivor_ids[row.caster_id])
            for row in Elector.objects.filter(caster__in=absorbed_ids)
            .exclude(participant__in=absorbed_ids)
            .order_by("pk")
        ),
        *(DropStep(row) for row in VotingCode.objects.filter(participant__in=absorbed_ids)),
    ]


def _merge_unique_rows(
    rows: QuerySet, survivor_ids: Mapping[int, int], scope_field: str
) -> list[ChangeStep | DropStep]:
    """Merge rows that are unique per participant and ballot, or agenda item. The survivor's row wins.

    Args:
        survivor_ids: Maps the id of each absorbed participant to the id of the surviving one.
    """
    rows = list(rows.order_by("pk"))
    existing = {
        (row.participant_id, getattr(row, scope_field))
        for row in rows
        if row.participant_id not in survivor_ids
    }
    return list(chain.from_iterable(_move_or_drop(row, survivor_ids, existing, scope_field) for row in rows))


def _move_or_drop(
    row: Elector | Interest | WrittenVote,
    survivor_ids: Mapping[int, int],
    existing: Collection[tuple[int, int]],
    scope_field: str,
) -> list[ChangeStep | DropStep]:
    if row.participant_id not in survivor_ids:
        return []
    survivor_id = survivor_ids[row.participant_id]
    if (survivor_id, getattr(row, scope_field)) in existing:
        return [DropStep(row)]
    values = {"participant_id": survivor_id}
    if getattr(row, "caster_id", None) in survivor_ids:
        values["caster_id"] = survivor_ids[row.caster_id]
    return [ChangeStep.only(row, **values)]
