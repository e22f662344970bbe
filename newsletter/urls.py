"""The URLs of newsletters outside Wagtail pages and the back office: subscriptions, links, the webhook."""

from django.urls import include, path

urlpatterns = [
    path("espace/lettres/", include("newsletter.audiences.espace")),
    path("lettre/lien/", include("newsletter.sending.tracked_links")),
    path("lettre/lire/", include("newsletter.sending.private_issues")),
    path("lettre/avis/", include("newsletter.sending.relay_webhook")),
    path("lettre/", include("newsletter.audiences.public")),
]
