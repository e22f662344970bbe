"""The addresses of the observatory that are no page of the site, nor of the back office."""

from django.urls import include, path

from observatory.espace import DataView
from observatory.reports.link_pages import OwnPage, RequestSentView, RequestView
from observatory.returns.link_page import ReturnPage

urlpatterns = [
    path("espace/activite/", include("observatory.deposits.espace")),
    path("espace/rapports/", DataView.as_view(), name="espace_reports"),
    path("sentinelle/", include("observatory.sentinels.link_pages")),
    path("donnees-a-rendre/<str:token>/", ReturnPage.as_view(), name="return_page"),
    path("votre-annee/<str:token>/", OwnPage.as_view(), name="own_page"),
    path("demander-le-rapport/<int:pk>/", RequestView.as_view(), name="report_request"),
    path("demander-le-rapport/<int:pk>/merci/", RequestSentView.as_view(), name="report_request_sent"),
]
