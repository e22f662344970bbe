"""The back-office viewsets and URLs of the privacy app."""

from django.urls import path
from wagtail import hooks

from association.privacy.backoffice import extracts, retention, search
from association.privacy.backoffice import panels as panels
from association.privacy.backoffice.erasure_requests import RecordErasureRequestView, erasure_requests
from association.privacy.backoffice.processing_register import PrintableRegisterView, processing_activities


@hooks.register("register_admin_viewset")
def register_viewsets():
    return [erasure_requests, processing_activities, retention.purges]


hooks.register("register_global_search_source", search.build_search_source)


@hooks.register("register_admin_urls")
def register_urls():
    return [
        path("donnees/retrouver/", search.RequesterSearchView.as_view(), name="privacy_search"),
        path(
            "donnees/dossier/<slug:source>/<int:pk>/", extracts.ExtractView.as_view(), name="privacy_extract"
        ),
        path(
            "donnees/dossier/<slug:source>/<int:pk>/effacement/",
            extracts.RecordErasureFromExtractView.as_view(),
            name="privacy_extract_erasure",
        ),
        path("donnees/demande-recue/", RecordErasureRequestView.as_view(), name="erasure_receive"),
        path("donnees/durees/", retention.RetentionPeriodsView.as_view(), name="retention_periods"),
        path("donnees/durees/<str:code>/", retention.ChangePeriodView.as_view(), name="retention_period"),
        path("donnees/purger/", retention.PurgeNowView.as_view(), name="purge_now"),
        path("donnees/registre/", PrintableRegisterView.as_view(), name="processing_register"),
    ]
