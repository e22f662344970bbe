"""The URLs of training outside Wagtail pages and the back office: sign-up, personal links, Mon espace."""

from django.urls import include, path

urlpatterns = [
    path("espace/formation/", include("training.catalogue.espace")),
    path("espace/formation/", include("training.registration.espace.urls")),
    path("", include("training.registration.public.sign_up")),
    path("inscription/commande/", include("training.registration.public.orders")),
    path("inscription/invitations/", include("training.registration.public.invitation_opt_out")),
    path("inscription/", include("training.registration.public.registration")),
    path("paiement/inscription/", include("training.billing.public")),
    path("presence/", include("training.registration.public.attendance_sheet")),
    path("certificat/", include("training.registration.public.certificates")),
    path("avis-formation/", include("training.registration.public.feedback")),
    path("avis-partenaire/", include("training.quality.public.partner_opinion")),
    path("accueil-formation/", include("training.quality.public.welcome_documents")),
    path("espace/organisation/formations/", include("training.billing.espace")),
    path("", include("training.catalogue.public")),
    path("", include("training.charter.public")),
]
