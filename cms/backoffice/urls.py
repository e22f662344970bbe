"""The URLs of the back office, mounted under /admin/. Our own screens join them through Wagtail's hooks."""

from django.urls import include, path
from django.views.decorators.cache import never_cache
from wagtail.admin import urls as wagtailadmin_urls
from wagtail.admin.auth import require_admin_access

from cms.backoffice.collection_logging import CollectionEditView
from cms.backoffice.imports.redirect_import import start_import
from cms.backoffice.site_history import SiteHistoryView
from cms.backoffice.views.wagtail_editing import DocumentEditView, ImageEditView, SettingEditView

urlpatterns = [
    # These replace views of the Wagtail admin for which there is no hook.
    path("collections/<int:pk>/", never_cache(require_admin_access(CollectionEditView.as_view()))),
    path("documents/edit/<int:document_id>/", never_cache(require_admin_access(DocumentEditView.as_view()))),
    path("images/<int:image_id>/", never_cache(require_admin_access(ImageEditView.as_view()))),
    path("redirects/import/", never_cache(require_admin_access(start_import))),
    path("reports/site-history/", never_cache(require_admin_access(SiteHistoryView.as_view()))),
    path(
        "reports/site-history/results/",
        never_cache(require_admin_access(SiteHistoryView.as_view(results_only=True))),
    ),
    path(
        "settings/<slug:app_name>/<slug:model_name>/<int:pk>/",
        never_cache(require_admin_access(SettingEditView.as_view())),
    ),
    path("", include(wagtailadmin_urls)),
]
