"""The URLs of « Mon organisation », under /espace/organisation/."""

from django.urls import path

from association.membership.confirmations import espace
from association.membership.espace import organisation

urlpatterns = [
    path("", organisation.OrganisationsView.as_view(), name="espace_organisation"),
    path("<int:pk>/", organisation.OrganisationView.as_view(), name="espace_organisation_detail"),
    path(
        "<int:pk>/professionnels/",
        organisation.OrganisationPeopleView.as_view(),
        name="espace_organisation_people",
    ),
    path("<int:pk>/proposer/", espace.ProposeChangesView.as_view(), name="espace_propose"),
    path(
        "signatures/<int:pk>/preuve/",
        organisation.SignatureProofView.as_view(),
        name="espace_signature_proof",
    ),
    path("<int:pk>/retirer/", espace.WithdrawProposalView.as_view(), name="espace_withdraw"),
]
