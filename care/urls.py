"""The URLs of the directories outside Wagtail pages and the back office."""

from django.urls import include, path

from care.boards.public.calendars import serve_calendar
from care.boards.public.following import FollowBoardRedirectView, FollowedBoardsView
from care.care_services.public import contact_views, joining
from care.entries.public import BatchValidationView, ErrorReportView
from care.sharing import views as sharing

public_patterns = [
    path("agendas/<slug:kind>/<slug:slug>.ics", serve_calendar, name="care_calendar"),
    path("erreur/<slug:kind>/<slug:slug>/", ErrorReportView.as_view(), name="care_error"),
    path("erreur/<slug:kind>/<slug:slug>/merci/", ErrorReportView.as_view(sent=True), name="care_error_sent"),
    path("rejoindre/", joining.JoinDirectoryView.as_view(), name="care_join"),
    path("rejoindre/merci/", joining.JoinDirectoryView.as_view(sent=True), name="care_join_sent"),
    path("mon-lien/", joining.RequestContactLinkView.as_view(), name="care_link"),
    path("mon-lien/merci/", joining.RequestContactLinkView.as_view(sent=True), name="care_link_sent"),
    path(
        "mes-fiches/<str:token>/", contact_views.ContactServicesView.as_view(), name="care_contact_services"
    ),
    path("mes-fiches/<str:token>/<int:pk>/", contact_views.CorrectServiceView.as_view(), name="care_correct"),
    path(
        "mes-fiches/<str:token>/<int:pk>/retrait/",
        contact_views.WithdrawServiceView.as_view(),
        name="care_withdraw",
    ),
    path("depliants/<slug:name>.pdf", sharing.leaflet_file, name="care_leaflet"),
    path("offre-de-soins.csv", sharing.data_csv, name="care_csv"),
    path("offre-de-soins.json", sharing.data_json, name="care_json"),
    path("nouveautes.rss", sharing.serve_news_feed, name="care_feed"),
    path("liste/<slug:slug>/", sharing.embedded_list, name="care_embedded"),
    path("validation/<str:token>/", BatchValidationView.as_view(), name="care_validation"),
]

urlpatterns = [
    path("annuaires/", include(public_patterns)),
    path("mon-agenda/<str:token>/rcp/", FollowedBoardsView.as_view(), name="followed_boards"),
    path("espace/agenda/rcp/", FollowBoardRedirectView.as_view(), name="espace_follow_board"),
    path("espace/besoins/", include("care.coverage.espace")),
    path("espace/rcp/", include("care.boards.espace")),
]
