"""Phone voting: a person casts one vote for each member that they represent."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from functools import cache
from typing import TYPE_CHECKING, TypedDict

from django.db import transaction
from django.db.models import OuterRef, QuerySet, Subquery

from association.governance.bodies.rules.wording import format_article_reference
from association.governance.models import Ballot, Candidate, Elector, Participant, Presence, SecretVote
from association.governance.votes.posts import fit_open_seats
from association.governance.votes.receipts import get_ballot_receipts, make_secret_vote_key, make_vote_receipt
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations

BALLOT_CLOSED_MESSAGE = "Ce vote est clos : votre choix n’est pas enregistré."


class CasterPresence(TypedDict):
    #: Whether the caster attends remotely, or None if they are not present.
    remote: bool | None


@transaction.atomic
def cast_phone_vote(
    *,
    ballot: Ballot,
    casters: Iterable[Participant | int],
    electors: Iterable[int],
    choice: Collection[str],
    idempotency_token: str = "",
    by_code: bool = False,
) -> list[str]:
    """Cast the same vote for several electors, either for all of them or for none.

    A non-secret vote can be changed until the ballot closes, and only the last one is kept. A secret vote
    cannot, because nothing links it to its voter.

    Each voter locks only their own Elector rows, so voters do not wait for each other; closing the ballot
    locks all the rows (see ballots.lock_ballot()). The ballot may close while a voter waits for the lock, so
    the UPDATE checks its state again.

    Args:
        casters: The participants whom the voter represents in person.
        electors: The IDs of the Elector rows to vote for: the voter's own and those of their proxies.
        choice: The chosen options. Empty for a blank vote.
        idempotency_token: A random token from the form. A phone that got no response resubmits the form,
            even after the ballot closes; a vote already received is then neither counted twice nor refused.
        by_code: Whether the voter used a voting code. The names of such voters are shown to the meeting.

    Returns:
        The receipts of a secret vote, or an empty list for a non-secret one.

    Raises:
        BusinessRuleError: The ballot is closed, the secret vote is already cast, the choice is invalid, the
            voter has left, a voting code would replace a vote cast without one, or the voter is remote
            and the statutes forbid remote voting.
    """
    elector_ids = set(electors)
    rows = _get_electors_query().filter(ballot=ballot, caster__in=casters, pk__in=elector_ids)
    locked_electors = list(rows.select_for_update(of=("self",)))
    if not locked_electors or len(locked_electors) != len(elector_ids):
        is_open = Ballot.objects.filter(pk=ballot.pk, state=Ballot.State.OPEN).exists()
        if not is_open:
            raise BusinessRuleError(BALLOT_CLOSED_MESSAGE)
        raise BusinessRuleError(
            "Indiquez au nom de qui vous votez."
            if casters
            else "Votre présence à la séance n’est pas enregistrée : signalez-la pour voter."
        )
    current_ballot = locked_electors[0].ballot
    keys = {elector.pk: make_secret_vote_key(idempotency_token, elector.pk) for elector in locked_electors}
    receipts = [make_vote_receipt(key) for key in keys.values()] if current_ballot.secret else []
    if all(elector.voted and not elector.by_roll_call for elector in locked_electors):
        current_ballot.refresh_from_db()
        if _is_resubmission(current_ballot, locked_electors, receipts, choice):
            return receipts
    if current_ballot.state != Ballot.State.OPEN:
        raise BusinessRuleError(BALLOT_CLOSED_MESSAGE)
    if current_ballot.secret and any(elector.voted for elector in locked_electors):
        raise BusinessRuleError("Ce vote est déjà enregistré. Un vote secret ne peut pas être modifié.")
    is_cast_by_member = any(
        elector.voted and not (elector.by_code or elector.by_roll_call) for elector in locked_electors
    )
    if by_code and is_cast_by_member:
        raise BusinessRuleError(
            "Ce vote a été exprimé par le membre lui-même : il ne peut pas être modifié avec un code."
        )
    options = _clean_choice(current_ballot, choice)
    _check_presence(current_ballot, locked_electors)
    # Django would work out the default ordering, through four tables, and then not use it.
    open_electors = Elector.objects.filter(pk__in=elector_ids, ballot__state=Ballot.State.OPEN).order_by()
    recorded_choice = None if current_ballot.secret else options
    presence = None if current_ballot.secret else select_caster_presence()
    updated_count = open_electors.update(
        voted=True, by_code=by_code, by_roll_call=False, choice=recorded_choice, presence=presence
    )
    if not updated_count:
        raise BusinessRuleError(BALLOT_CLOSED_MESSAGE)
    if current_ballot.secret:
        SecretVote.objects.bulk_create(
            SecretVote(
                key=keys[elector.pk], ballot=current_ballot, box_index=elector.box_index, choice=options
            )
            for elector in locked_electors
        )
    return receipts


def select_caster_presence() -> Subquery:
    """Return an expression for the ID of the current presence of an elector's caster."""
    presences = Presence.objects.filter(participant=OuterRef("caster"), left_at=None).order_by()
    return Subquery(presences.values("pk")[:1])


@cache
def _get_electors_query() -> QuerySet[WithAnnotations[Elector, CasterPresence]]:
    """Return the electors with their ballot and presence. All votes share this query: filter it first."""
    presences = Presence.objects.filter(participant=OuterRef("caster"), left_at=None).order_by()
    return (
        Elector.objects.select_related("ballot")
        .annotate(remote=Subquery(presences.values("remote")[:1]))
        .order_by("pk")
    )


def _is_resubmission(
    ballot: Ballot, electors: Sequence[Elector], receipts: list[str], choice: Collection[str]
) -> bool:
    """Return whether the votes already recorded are the ones that this form submits."""
    if ballot.secret:
        return set(receipts) <= set(get_ballot_receipts(ballot))
    if ballot.state == Ballot.State.VOID:
        return False
    return all(set(elector.choice or []) == set(choice) for elector in electors)


def _clean_choice(ballot: Ballot, choice: Collection[str]) -> list[str]:
    """Return the chosen options in ballot order, or raise BusinessRuleError if the choice is invalid."""
    if not set(choice) <= set(ballot.options):
        raise BusinessRuleError("Ce choix n’est pas proposé à ce vote.")
    if len(set(choice)) > ballot.max_choices:
        limit_label = "un nom" if ballot.max_choices == 1 else f"{ballot.max_choices} noms"
        raise BusinessRuleError(f"Choisissez {limit_label} au plus : rien n’est enregistré.")
    if len(set(choice)) > 1:
        _check_posts(ballot, choice)
    return [option for option in ballot.options if option in choice]


def _check_posts(ballot: Ballot, choice: Collection[str]) -> None:
    """Refuse a vote that names more candidates for a post than it has open seats."""
    named = list(Candidate.objects.filter(pk__in=choice, seat__isnull=False))
    if not named:
        return
    extra = set(named) - set(fit_open_seats(ballot.resolution, named))
    if extra:
        raise BusinessRuleError(
            f"Vous avez choisi trop de noms pour le poste « {extra.pop().post_name} ». Votre vote "
            "n’est pas enregistré."
        )


def _check_presence(ballot: Ballot, electors: Sequence[WithAnnotations[Elector, CasterPresence]]) -> None:
    if any(elector.remote is None for elector in electors):
        raise BusinessRuleError(
            "Votre départ de la séance a été enregistré : signalez de nouveau votre présence pour voter."
        )
    if not any(elector.remote for elector in electors):
        return
    rules = ballot.resolution.item.meeting.rule_set
    if not rules.remote_voting:
        raise BusinessRuleError(
            "Les statuts n’autorisent pas le vote à "
            f"distance{format_article_reference(rules.remote_article)}."
        )


def is_voted_by_proxy(members: Collection[Participant]) -> bool:
    """Return whether a proxy holder votes for one of these members in a ballot in progress.

    The electors are fixed when a ballot opens, so this outlasts the member's arrival.
    """
    electors = Elector.objects.filter(participant__in=members, ballot__state__in=Ballot.State.running())
    return electors.exclude(caster__in=members).exists()
