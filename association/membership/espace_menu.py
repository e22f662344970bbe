"""The menu entries and dashboard panels of Mon espace for members' representatives."""

from django.http import HttpRequest
from django.urls import reverse

from association.membership.dues.services.arrears import get_voting_rights
from association.membership.models import ChangeProposal, DuesSettings
from association.organisations.models import Organisation
from association.people.espace.registry import (
    EspacePanel,
    Section,
    cached_per_request,
    register_entry,
    register_espace_panel,
)


@cached_per_request
def get_represented_ids(request: HttpRequest) -> list[int]:
    """Return the IDs of the organisations that the signed-in user represents today."""
    return [row["organisation"] for row in Organisation.objects.get_represented_ids(request.user)]


def is_representative(request: HttpRequest) -> bool:
    return bool(get_represented_ids(request))


@register_espace_panel(order=40)
def pending_proposal_panels(request: HttpRequest) -> list[EspacePanel]:
    """Return a panel for each of the user's change proposals that staff have not answered."""
    if not is_representative(request):
        return []
    proposals = ChangeProposal.objects.waiting().filter(proposed_by=request.user).visible_to(request.user)
    return [
        EspacePanel(
            "Vos modifications sont en attente de validation",
            f"Elles concernent {proposal.organisation}. Vous recevrez la réponse par e-mail.",
            reverse("espace_organisation_detail", args=[proposal.organisation_id]),
        )
        for proposal in proposals.select_related("organisation")
    ]


@register_espace_panel(order=45)
def arrears_panels(request: HttpRequest) -> list[EspacePanel]:
    """Return a panel for each represented organisation whose overdue dues suspend its vote, or soon will."""
    if not is_representative(request) or not DuesSettings.current().arrears_suspend_vote:
        return []
    organisations = {row.pk: row for row in Organisation.objects.represented_by(request.user)}
    return [
        EspacePanel(f"Droit de vote : {organisations[pk]}", right.explanation, reverse("espace_invoices"))
        for pk, right in get_voting_rights(organisations).items()
        if right.overdue
    ]


register_entry(
    "Mon organisation", "espace_organisation", Section.ORGANISATION, order=40, shown=is_representative
)
