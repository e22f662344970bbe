"""The URLs of the public site. They come last, as the pattern of Wagtail's pages matches almost any path."""

from django.urls import include, path, re_path
from wagtail import urls as wagtail_urls
from wagtail.documents import urls as wagtaildocs_urls

from cms.site import views
from cms.site.pages.api.urls import router as api
from cms.site.pages.images.image_serving import serve_rendition
from cms.site.pages.restrictions.shared_passwords import collection_password_view, page_password_view
from cms.site.search.sitemap import serve_sitemap
from cms.site.traffic.views import record_visit_beacon

urlpatterns = [
    path(
        "_util/authenticate_with_password/<int:page_view_restriction_id>/<int:page_id>/", page_password_view
    ),
    path("documents/authenticate_with_password/<int:restriction_id>/", collection_password_view),
    path("documents/", include(wagtaildocs_urls)),
    path("recherche/", include("cms.site.search.urls")),
    path("api/v2/", api.urls),
    path("mesure/", record_visit_beacon, name="traffic_beacon"),
    path(".well-known/security.txt", views.security_txt, name="security_contact"),
    path("sitemap.xml", serve_sitemap, name="sitemap"),
    path("robots.txt", views.robots_txt, name="robots"),
    path("peut-envoyer/", views.check_upload_permission, name="may_send_files"),
    path("media/images/<path:path>", serve_rendition, name="page_image"),
    path("", include("cms.site.pages.urls")),
    re_path(wagtail_urls.serve_pattern, views.serve_page, name="wagtail_serve"),
    path("", include(wagtail_urls)),
]
