"""Wagtail hooks of the back office: audit log, edit action, viewsets, dashboard, menu, CSS and JS."""

from django.apps import apps
from django.templatetags.static import static
from django.urls import include, path, reverse
from django.utils.html import format_html_join
from wagtail import hooks
from wagtail.admin.search import SearchArea

from cms.backoffice import bulk_actions as bulk_actions
from cms.backoffice import collection_logging as collection_logging
from cms.backoffice import filters as filters
from cms.backoffice import hosting_panels as hosting_panels
from cms.backoffice.changes import LoggedEditAction
from cms.backoffice.collection_logging import log_file_move
from cms.backoffice.global_search import GlobalSearchView
from cms.backoffice.home import AllTasksView, TodayPanel
from cms.backoffice.imports import hooks as import_hooks  # noqa: F401 (joins Wagtail by being imported)
from cms.backoffice.issued_documents import download_issued_document
from cms.backoffice.launch_checklist import LaunchChecklistView
from cms.backoffice.log_formatting import make_log_formatter
from cms.backoffice.mail import dashboard_panels as mail_cards  # noqa: F401 (joins the home page by being imported)
from cms.backoffice.mail.viewsets import messages
from cms.backoffice.menu import build_sidebar
from cms.backoffice.module_settings import ModulesView
from cms.backoffice.saved_lists.views import DeleteListView, EditListView, SaveListView
from cms.backoffice.security import security_event_viewset as security_events
from cms.backoffice.trash import deletions
from cms.backoffice.trash.views import trash_viewset
from cms.backoffice.whats_new import WhatsNewPanel, WhatsNewView
from cms.core import audit
from cms.core.models import AuditEntry


# With `order=100`, this runs after Wagtail's own registrations, which cover every model. The most specific
# registration wins.
@hooks.register("register_log_actions", order=100)
def register_log_actions(actions):
    for action, label in audit.declared_actions.items():
        actions.register_action(action)(make_log_formatter(label))
    for model in filter(audit.is_audited, apps.get_models()):
        actions.register_model(model, AuditEntry)


@hooks.register("register_actions", order=100)
def register_actions(registry):
    for model in filter(audit.is_audited, apps.get_models()):
        registry.register(model, LoggedEditAction)


deletions.connect_signals()


@hooks.register("register_admin_viewset")
def register_trash():
    return trash_viewset


@hooks.register("register_admin_viewset")
def register_messages():
    return messages


@hooks.register("register_admin_viewset")
def register_security_log():
    return security_events


@hooks.register("register_admin_urls")
def register_search_urls():
    results_view = GlobalSearchView.as_view(template_name="cms/backoffice/search/results.html")
    return [
        path("recherche/", GlobalSearchView.as_view(), name="global_search"),
        path("recherche/results/", results_view, name="global_search_results"),
    ]


@hooks.register("register_admin_search_area")
def register_global_search():
    """Register the first search area, to which Wagtail sends the search box of the sidebar."""
    return SearchArea("Partout", reverse("global_search"), name="global", icon_name="search", order=0)


@hooks.register("register_admin_urls")
def register_modules_url():
    return [path("modules/", ModulesView.as_view(), name="modules")]


@hooks.register("register_admin_urls")
def register_issued_document_url():
    return [path("documents-emis/<int:pk>/", download_issued_document, name="issued_document")]


@hooks.register("register_admin_urls")
def register_saved_lists():
    return [
        path("listes/enregistrer/<slug:list_name>/", SaveListView.as_view(), name="saved_list_add"),
        path("listes/<int:pk>/", EditListView.as_view(), name="saved_list_edit"),
        path("listes/<int:pk>/supprimer/", DeleteListView.as_view(), name="saved_list_delete"),
    ]


@hooks.register("register_admin_urls")
def register_list_action_runs():
    return [path("actions/", include("cms.backoffice.list_actions.reports"))]


# With `order=-1`, the panels of added apps come afterwards, and are kept.
@hooks.register("construct_homepage_panels", order=-1)
def add_dashboard_panels(request, panels):
    today = TodayPanel(request)
    panels[:] = [panel for panel in panels if panel.name in today.wagtail_panel_names]
    panels += [today, WhatsNewPanel(request.user)]


@hooks.register("register_admin_urls")
def register_all_tasks_page():
    return [path("taches/", AllTasksView.as_view(), name="all_tasks")]


@hooks.register("insert_global_admin_css")
def back_office_css():
    components = (
        "base", "status", "tabs", "notices", "detail", "tables", "actions", "forms", "timeline",
        "bars", "counts", "image-crops", "home", "help", "print",
    )  # fmt: skip
    paths = ["cms/site/tokens.css", *(f"cms/backoffice/{name}.css" for name in components)]
    links = ((static(path),) for path in paths)
    return format_html_join("\n", '<link rel="stylesheet" href="{}">', links)


@hooks.register("insert_global_admin_js")
def back_office_js():
    names = ("backoffice/added-rows", "backoffice/date-picker", "backoffice/print", "site/every-page")
    scripts = ((static(f"cms/{name}.js"),) for name in names)
    return format_html_join("\n", '<script src="{}"></script>', scripts)


@hooks.register("register_admin_urls")
def register_help_pages():
    return [
        path("aide/", include("cms.backoffice.help")),
        path("nouveautes/", WhatsNewView.as_view(), name="whats_new"),
        path("mise-en-ligne/", LaunchChecklistView.as_view(), name="launch_checklist"),
    ]


@hooks.register("construct_main_menu", order=-1)
def replace_main_menu(request, menu_items):
    """Show the menu of menu_tree.py instead of Wagtail's, before the hooks of added apps change it."""
    menu_items[:] = build_sidebar(request)


@hooks.register("after_bulk_action")
def log_bulk_file_moves(request, action_type, objects, action):
    """Log the files moved by a bulk action, which sends no `pre_save` signal.

    The instances in `objects` still have their former collection.
    """
    if action_type == "add_to_collection":
        for file in objects:
            log_file_move(file, file.collection, action.cleaned_form.cleaned_data["collection"])
