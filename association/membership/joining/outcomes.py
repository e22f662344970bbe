"""What becomes of a request to sign when its recipient stops representing the member."""

from __future__ import annotations

from django.db.models import QuerySet

from association.involvements.events import DEPARTURES, Change, Outcome, Undoing
from association.membership.models import SigningLink
from association.membership.representatives.services import reopen_signing_links, revoke_stale_signing_links
from association.people.models import User


class RevokeSigningLink(Outcome[SigningLink]):
    """A term that ends at once has revoked the link already. One whose end was planned has not."""

    code = "revoke"
    label = "Est annulé avec son mandat"
    stage = 60

    def is_possible(self, row: SigningLink, change: Change) -> bool:
        return change.kind in DEPARTURES or row.membership.organisation_id in change.left_ids

    def get_details(self, row: SigningLink, change: Change) -> list[str]:
        if row.campaign_id:
            return ["La prochaine relance enverra un nouveau lien au représentant du jour."]
        return ["Cliquez ensuite sur « Envoyer le lien de signature », sur la fiche de l’organisation."]

    def get_watched_rows(self, row: SigningLink, change: Change) -> list[QuerySet]:
        return []

    def apply(self, row: SigningLink, change: Change, user: User | None) -> list[int]:
        revoke_stale_signing_links([row.membership.organisation_id])
        return [row.pk]

    def undo(self, undoing: Undoing) -> None:
        reopen_signing_links(undoing.result)
