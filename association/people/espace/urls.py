"""The Mon espace URLs of the people app. Other apps add their own."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.urls import path

from association.people.addresses.doors import drop_address
from association.people.espace import consents, declarations, profile, public_profile
from association.people.espace.home import MemberAreaHomeView
from association.people.espace.security import AccountSecurityView
from association.people.personal_calendar.views import MyCalendarView
from association.people.services import email_verification, emails

if TYPE_CHECKING:
    from association.people.models import PersonEmail, User


prefer_email_view = profile.EmailActionView.as_view(
    service=emails.set_preferred_email, success_message="Votre adresse préférée est enregistrée."
)
remove_email_view = profile.EmailActionView.as_view(
    service=drop_address, success_message="L’adresse est retirée."
)


def resend_verification(*, email: PersonEmail, user: User) -> None:
    """Resend the verification link. `user` is unused, but EmailActionView passes it to every action."""
    email_verification.send_verification_link(email=email)


resend_verification_view = profile.EmailActionView.as_view(
    service=resend_verification, success_message="Un nouvel e-mail est envoyé à cette adresse."
)

urlpatterns = [
    path("", MemberAreaHomeView.as_view(), name="espace_home"),
    path("agenda/", MyCalendarView.as_view(), name="espace_calendar"),
    path("profil/", profile.ProfileView.as_view(), name="espace_profile"),
    path("profil/modifier/", profile.EditProfileView.as_view(), name="espace_profile_edit"),
    path("profil/confirmer/", profile.ConfirmProfileView.as_view(), name="espace_profile_confirm"),
    path("profil/adresses/", profile.AddEmailView.as_view(), name="espace_email_add"),
    path("profil/adresses/<int:pk>/preferer/", prefer_email_view, name="espace_email_prefer"),
    path("profil/adresses/<int:pk>/retirer/", remove_email_view, name="espace_email_remove"),
    path("profil/adresses/<int:pk>/confirmer/", resend_verification_view, name="espace_email_send_proof"),
    path(
        "profil/adresses/confirmer/<str:token>/",
        profile.VerifyEmailView.as_view(),
        name="espace_email_prove",
    ),
    path("profil/exercice/", profile.FindOrganisationView.as_view(), name="espace_organisation_find"),
    path(
        "profil/exercice/<int:organisation>/",
        profile.BeginAffiliationView.as_view(),
        name="espace_affiliation_begin",
    ),
    path(
        "profil/exercice/<int:pk>/fin/", profile.EndAffiliationView.as_view(), name="espace_affiliation_end"
    ),
    path("consentements/", consents.ConsentsView.as_view(), name="espace_consents"),
    path("interets/", declarations.DeclarationListView.as_view(), name="espace_declarations"),
    path("interets/declarer/", declarations.DeclareInterestsView.as_view(), name="espace_declare"),
    path("interets/<int:pk>/", declarations.DeclarationDetailView.as_view(), name="espace_declaration"),
    path("fiche-publique/", public_profile.PublicProfileView.as_view(), name="espace_public_profile"),
    path("securite/", AccountSecurityView.as_view(), name="espace_security"),
]
