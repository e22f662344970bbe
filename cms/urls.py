"""The root URLconf. The Django admin is not mounted: the Wagtail admin is the only back office."""

from django.apps import apps
from django.urls import include, path, re_path
from django.views.decorators.cache import never_cache
from django.views.generic import RedirectView
from wagtail import urls as wagtail_urls
from wagtail.admin import urls as wagtailadmin_urls
from wagtail.admin.auth import require_admin_access
from wagtail.documents import urls as wagtaildocs_urls

from association.meetings.date_poll_views import DatePollAnswerView
from association.membership.confirmations.public_page import ConfirmationView
from association.organisations.views import town_suggestions
from association.people.accounts.backoffice.own_name import AccountView
from association.people.declaration_link_views import RequestedDeclarationView
from association.people.experts import ExpertsView
from association.people.public_profile import PublicProfileView
from cms.backoffice.collection_logging import CollectionEditView
from cms.backoffice.imports.redirect_import import start_import
from cms.backoffice.site_history import SiteHistoryView
from cms.backoffice.views.wagtail_editing import DocumentEditView, ImageEditView, SettingEditView
from cms.ops.jobs.views import health
from cms.site import views
from cms.site.pages.api.urls import router as api
from cms.site.pages.backoffice import WorkflowTasksView
from cms.site.pages.images.image_serving import serve_rendition
from cms.site.pages.restrictions.shared_passwords import collection_password_view, page_password_view
from cms.site.search.sitemap import serve_sitemap
from cms.site.traffic.views import record_visit_beacon
from knowledge.library.serving import serve_document

# These replace views of the Wagtail admin for which there is no hook.
admin_overrides = [
    path("account/", never_cache(require_admin_access(AccountView.as_view()))),
    path("collections/<int:pk>/", never_cache(require_admin_access(CollectionEditView.as_view()))),
    path("documents/edit/<int:document_id>/", never_cache(require_admin_access(DocumentEditView.as_view()))),
    path("images/<int:image_id>/", never_cache(require_admin_access(ImageEditView.as_view()))),
    path("redirects/import/", never_cache(require_admin_access(start_import))),
    path("reports/site-history/", never_cache(require_admin_access(SiteHistoryView.as_view()))),
    path(
        "reports/site-history/results/",
        never_cache(require_admin_access(SiteHistoryView.as_view(results_only=True))),
    ),
    path("reports/workflow_tasks/", never_cache(require_admin_access(WorkflowTasksView.as_view()))),
    path(
        "reports/workflow_tasks/results/",
        never_cache(require_admin_access(WorkflowTasksView.as_view(results_only=True))),
    ),
    path(
        "settings/<slug:app_name>/<slug:model_name>/<int:pk>/",
        never_cache(require_admin_access(SettingEditView.as_view())),
    ),
]

urlpatterns = [
    # Every sign-in goes through allauth, which limits attempts. Wagtail's own forms do not.
    path("admin/login/", RedirectView.as_view(pattern_name="account_login", query_string=True)),
    path("_util/login/", RedirectView.as_view(pattern_name="account_login", query_string=True)),
    path(
        "_util/authenticate_with_password/<int:page_view_restriction_id>/<int:page_id>/", page_password_view
    ),
    path("documents/authenticate_with_password/<int:restriction_id>/", collection_password_view),
    path("admin/", include(admin_overrides)),
    path("admin/", include(wagtailadmin_urls)),
    re_path(r"^documents/(\d+)/(.*)$", serve_document),
    path("documents/", include(wagtaildocs_urls)),
    path("compte/", include("association.people.accounts.urls")),
    path("compte/", include("allauth.account.urls")),
    path("compte/second-facteur/", include("allauth.mfa.urls")),
    path("compte/tiers/", include("allauth.socialaccount.urls")),
    path("boite-locale/", include("cms.mail.urls")),
    path("personnes/", ExpertsView.as_view(), name="experts"),
    path("personnes/<slug:slug>/", PublicProfileView.as_view(), name="public_profile"),
    path("declaration/<str:token>/", RequestedDeclarationView.as_view(), name="requested_declaration"),
    path("recherche/communes/", town_suggestions, name="town_suggestions"),
    path("recherche/", include("cms.site.search.urls")),
    path("reunions/sondage/<str:token>/", DatePollAnswerView.as_view(), name="date_poll_answer"),
    path("reunions/", include("association.groups.answer_page")),
    path("vote/", include("association.governance.votes.voting_code_page")),
    path("seances/", include("association.governance.meetings.convocation_link")),
    path("seances/", include("association.governance.meetings.approval_pages")),
    path("adherer/", include("association.membership.joining.public.urls")),
    path("annuaires/", include("care.urls")),
    path("espace/besoins/", include("care.coverage.espace")),
    path("espace/rcp/", include("care.boards.espace")),
    path("", include("observatory.urls")),
    path("", include("steering.urls")),
    path("avis/", include("knowledge.urls")),
    path("espace/groupes/", include("association.groups.espace.urls")),
    path("espace/instances/", include("association.governance.espace")),
    path("confirmation/<str:token>/", ConfirmationView.as_view(), name="confirm_organisation"),
    path("espace/formation/", include("training.catalogue.espace")),
    path("espace/formation/", include("training.registration.espace.urls")),
    path("", include("training.registration.public.sign_up")),
    path("inscription/commande/", include("training.registration.public.orders")),
    path("inscription/", include("training.registration.public.registration")),
    path("paiement/inscription/", include("training.billing.public")),
    path("presence/", include("training.registration.public.attendance_sheet")),
    path("certificat/", include("training.registration.public.certificates")),
    path("avis-formation/", include("training.registration.public.feedback")),
    path("avis-partenaire/", include("training.quality.public.partner_opinion")),
    path("accueil-formation/", include("training.quality.public.welcome_documents")),
    path("espace/lettres/", include("newsletter.audiences.espace")),
    path("lettre/lien/", include("newsletter.sending.tracked_links")),
    path("lettre/avis/", include("newsletter.sending.relay_webhook")),
    path("lettre/", include("newsletter.audiences.public")),
    path("", include("association.finance.public")),
    path("espace/factures/", include("association.finance.espace")),
    path("espace/organisation/formations/", include("training.billing.espace")),
    path("espace/organisation/", include("association.membership.espace.urls")),
    path("espace/", include("association.people.espace.urls")),
    path("espace/", include("association.privacy.espace")),
    path("api/v2/", api.urls),
    path("health/", health, name="health"),
    path("mesure/", record_visit_beacon, name="traffic_beacon"),
    path(".well-known/security.txt", views.security_txt, name="security_contact"),
    path("sitemap.xml", serve_sitemap, name="sitemap"),
    path("robots.txt", views.robots_txt, name="robots"),
    path("peut-envoyer/", views.check_upload_permission, name="may_send_files"),
    path("media/images/<path:path>", serve_rendition, name="page_image"),
    path("", include("training.catalogue.public")),
    path("", include("training.charter.public")),
    path("", include("cms.site.pages.urls")),
    re_path(wagtail_urls.serve_pattern, views.serve_page, name="wagtail_serve"),
    path("", include(wagtail_urls)),
]

if apps.is_installed("debug_toolbar"):
    urlpatterns.insert(0, path("__debug__/", include("debug_toolbar.urls")))

handler400 = "cms.site.views.bad_request"
handler403 = "cms.site.views.permission_denied"
handler404 = "cms.site.views.page_not_found"
handler500 = "cms.site.views.server_error"
