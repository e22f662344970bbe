"""URL patterns for drafts, feeds, calendars and other files. Wagtail's page pattern does not match dots."""

from django.urls import path

from cms.site.pages.agenda import calendars
from cms.site.pages.editing.draft_links import SharedDraftView
from cms.site.pages.images import share_card
from cms.site.pages.layout.stylesheet import accent_stylesheet
from cms.site.pages.syndication import feeds

urlpatterns = [
    path("<path:index>/flux.rss", feeds.rss_feed, name="feed_rss"),
    path("<path:index>/flux.json", feeds.json_feed, name="feed_json"),
    path("<path:index>/agenda.ics", calendars.agenda_ics, name="agenda_calendar"),
    path("<path:event>/rendez-vous.ics", calendars.event_ics, name="event_calendar"),
    path("couleurs/<slug:colour>.css", accent_stylesheet, name="accent_stylesheet"),
    path("voir-le-brouillon/<str:token>/", SharedDraftView.as_view(), name="shared_draft"),
    path("partage.png", share_card.serve_share_card, name="share_card"),
]
