"""The back-office viewsets and URLs of the privacy app."""

from django.urls import path
from wagtail import hooks

from association.privacy.backoffice import panels as panels
from association.privacy.backoffice import retention
from association.privacy.backoffice.erasure_requests import RecordErasureRequestView, erasure_requests
from association.privacy.backoffice.processing_register import PrintableRegisterView, processing_activities


@hooks.register("register_admin_viewset")
def register_viewsets():
    return [erasure_requests, processing_activities, retention.purges]


@hooks.register("register_admin_urls")
def register_urls():
    return [
        path("donnees/demande-recue/", RecordErasureRequestView.as_view(), name="erasure_receive"),
        path("donnees/durees/", retention.RetentionPeriodsView.as_view(), name="retention_periods"),
        path("donnees/durees/<str:code>/", retention.ChangePeriodView.as_view(), name="retention_period"),
        path("donnees/purger/", retention.PurgeNowView.as_view(), name="purge_now"),
        path("donnees/registre/", PrintableRegisterView.as_view(), name="processing_register"),
    ]
