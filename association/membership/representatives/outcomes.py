"""What the events of a person or of an organisation do to the terms of representatives."""

from __future__ import annotations

from typing import Any

from association.involvements.events import DEPARTURES, Change, Undoing
from association.involvements.outcomes import Follow, Keep, PassTerm, TermOutcome, check_successor
from association.membership.models import SigningLink
from association.membership.representatives.models import Representative
from association.membership.representatives.services import (
    get_fallback_recipients,
    get_people_to_notify,
    reopen_signing_links,
    representatives,
)
from association.membership.services.memberships import get_running_membership
from association.people.models import Person, User
from cms.core.dated import today
from cms.core.errors import BusinessRuleError

#: The key, in the details of a former director's change, of the organisation that the new one represents.
HANDED_OVER = "handed_over"


def is_lost(term: Representative, change: Change) -> bool:
    """Return whether a person's change takes a term from them, other than to give it to the new director."""
    if change.kind in DEPARTURES:
        return True
    return term.organisation_id in change.left_ids and term.organisation_id != change.details.get(HANDED_OVER)


class TermsOutcome(TermOutcome):
    """The base class of the outcomes that end terms, which revokes the signing links of those who had them.

    Its result lists those links. They are not watched: one that was sent since must not prevent an undo.
    """

    terms = representatives

    def apply(self, row: Any, change: Change, user: User | None) -> list[int]:
        links = SigningLink.objects.filter(membership__organisation=self.get_parent(row))
        working = list(links.filter(revoked_at=None).values_list("pk", flat=True))
        self.change_terms(row, change, user)
        return list(links.filter(pk__in=working).exclude(revoked_at=None).values_list("pk", flat=True))

    def change_terms(self, row: Any, change: Change, user: User | None) -> None:
        raise NotImplementedError

    def undo(self, undoing: Undoing) -> None:
        super().undo(undoing)
        reopen_signing_links(undoing.result or ())


class EndWithMembership(TermsOutcome):
    """It waits for the day, so that terms can change meanwhile. The holder was told of the end itself."""

    code = "end"
    label = "Prend fin, ainsi que ses accès"
    is_dated = False

    def change_terms(self, row: Representative, change: Change, user: User | None) -> None:
        # The organisation may have applied again by the time this is applied.
        if get_running_membership(row.organisation, change.on) is None:
            representatives.end_all(pk=row.pk, on=change.on, user=user)


class EndRepresentation(TermsOutcome):
    """The holder is told of a move. Somebody who retires or dies gets the warning about votes instead."""

    code = "end"
    label = "Prend fin, ainsi que ses accès"

    def is_possible(self, row: Representative, change: Change) -> bool:
        return is_lost(row, change)

    def get_details(self, row: Representative, change: Change) -> list[str]:
        if row.kind != Representative.Kind.HOLDER:
            return []
        details = [f"{row.organisation} : plus de représentant titulaire."]
        fallback = get_fallback_recipients([row.organisation_id]).get(row.organisation_id)
        if fallback is None or row.person.emails.filter(address__iexact=fallback.address).exists():
            details.append("Le réseau ne pourra plus écrire à cette organisation : ajoutez-lui un contact.")
        return details

    def get_told(self, row: Representative, change: Change) -> list[Person]:
        return [] if change.kind in DEPARTURES else get_people_to_notify(row.organisation)

    def change_terms(self, row: Representative, change: Change, user: User | None) -> None:
        if change.kind in DEPARTURES:
            self.leave(row, change, user)
            return
        with representatives.notify_changes(row.organisation):
            self.leave(row, change, user)

    def leave(self, row: Representative, change: Change, user: User | None) -> None:
        representatives.end_all(pk=row.pk, on=change.on, user=user)

    def check_undo(self, undoing: Undoing) -> None:
        if undoing.row is None:
            return
        organisation = undoing.row.organisation
        if organisation.memberships.exists() and get_running_membership(organisation, today()) is None:
            raise BusinessRuleError(
                f"L’adhésion de « {organisation} » a pris fin depuis. Si elle reprend, cliquez sur "
                "« Désigner un représentant », sur sa fiche."
            )

    def undo(self, undoing: Undoing) -> None:
        """Tell the holder who comes back from a departure: no e-mail told of it, so none is corrected."""
        if undoing.row is None or undoing.change.kind not in DEPARTURES:
            super().undo(undoing)
            return
        with representatives.notify_changes(undoing.row.organisation):
            super().undo(undoing)


class PassRepresentation(EndRepresentation):
    code = PassTerm.code
    label = PassTerm.label
    permission = "membership.add_representative"
    needs_successor = True

    def get_details(self, row: Representative, change: Change) -> list[str]:
        return ["La personne désignée ne reçoit aucun e-mail : prévenez-la."]

    def leave(self, row: Representative, change: Change, user: User | None) -> None:
        check_successor(change)
        if change.successor.may_be_impostor:
            raise BusinessRuleError(change.successor.unverified_identity_message)
        super().leave(row, change, user)
        term = representatives.designate(
            organisation=row.organisation,
            person=change.successor,
            kind=row.kind,
            start_on=max(row.start_on, change.on),
            end_on=row.end_on,
            replace=True,
            user=user,
        )
        representatives.after_change(term, user)


class KeepRepresentation(Keep):
    label = "Continue de représenter cette organisation"
    permission = "membership.change_representative"

    def is_possible(self, row: Representative, change: Change) -> bool:
        return is_lost(row, change)


class FollowDirector(Follow):
    """The event's own action ends this term and starts the director's, so that one e-mail tells both."""

    def is_possible(self, row: Representative, change: Change) -> bool:
        return bool(row.organisation_id == change.details.get(HANDED_OVER))


MOVE_OUTCOMES = (EndRepresentation(), PassRepresentation(), KeepRepresentation())
POST_END_OUTCOMES = (
    *MOVE_OUTCOMES,
    FollowDirector("Prend fin : la nouvelle direction représente l’organisation"),
)
DEPARTURE_OUTCOMES = (EndRepresentation(), PassRepresentation())
