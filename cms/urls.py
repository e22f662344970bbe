"""The root URLconf. The Django admin is not mounted: the Wagtail admin is the only back office."""

from django.apps import apps
from django.urls import include, path

# The first match wins: an app that replaces a view of Wagtail comes before the back office or the site.
urlpatterns = [
    path("", include("association.urls")),
    path("admin/", include("cms.site.admin_urls")),
    path("admin/", include("cms.backoffice.urls")),
    path("boite-locale/", include("cms.mail.urls")),
    path("", include("cms.ops.urls")),
    path("", include("cms.requests.urls")),
    path("", include("care.urls")),
    path("", include("knowledge.urls")),
    path("", include("newsletter.urls")),
    path("", include("observatory.urls")),
    path("", include("steering.urls")),
    path("", include("training.urls")),
    path("", include("cms.site.urls")),
]

if apps.is_installed("debug_toolbar"):
    urlpatterns.insert(0, path("__debug__/", include("debug_toolbar.urls")))

handler400 = "cms.site.views.bad_request"
handler403 = "cms.site.views.permission_denied"
handler404 = "cms.site.views.page_not_found"
handler500 = "cms.site.views.server_error"
