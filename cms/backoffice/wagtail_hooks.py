"""Wagtail hooks of the back office: audit log, edit action, viewsets, dashboard, help menu, CSS and JS."""

from django.apps import apps
from django.templatetags.static import static
from django.urls import path, reverse_lazy
from django.utils.html import format_html_join
from wagtail import hooks
from wagtail.admin.menu import MenuItem

from cms.backoffice import backup_panel as backup_panel
from cms.backoffice import bulk_actions as bulk_actions
from cms.backoffice import collection_logging as collection_logging
from cms.backoffice import filters as filters
from cms.backoffice.changes import LoggedEditAction
from cms.backoffice.collection_logging import log_file_move
from cms.backoffice.home import TodayPanel
from cms.backoffice.imports import hooks as import_hooks  # noqa: F401 (joins Wagtail by being imported)
from cms.backoffice.launch_checklist import LaunchChecklistView
from cms.backoffice.log_formatting import make_log_formatter
from cms.backoffice.mail import dashboard_panels as mail_cards  # noqa: F401 (joins the home page by being imported)
from cms.backoffice.mail import local_mailbox as local_mailbox
from cms.backoffice.mail.viewsets import messages
from cms.backoffice.menu import PermissionMenuItem
from cms.backoffice.saved_views import SaveViewView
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
def register_saved_views():
    return [path("vues/", SaveViewView.as_view(), name="save_list_view")]


@hooks.register("construct_homepage_panels")
def add_dashboard_panels(request, panels):
    panels += [TodayPanel(request), WhatsNewPanel(request.user)]


@hooks.register("insert_global_admin_css")
def back_office_css():
    names = (
        "tokens",
        "backoffice",
        "backoffice-records",
        "backoffice-acts",
        "backoffice-reading",
        "backoffice-home",
    )
    links = ((static(f"css/{name}.css"),) for name in names)
    return format_html_join("\n", '<link rel="stylesheet" href="{}">', links)


@hooks.register("insert_global_admin_js")
def back_office_js():
    scripts = ((static(f"js/{name}.js"),) for name in ("added-rows", "date-picker"))
    return format_html_join("\n", '<script src="{}"></script>', scripts)


@hooks.register("register_admin_urls")
def register_help_pages():
    return [
        path("nouveautes/", WhatsNewView.as_view(), name="whats_new"),
        path("mise-en-ligne/", LaunchChecklistView.as_view(), name="going_online"),
    ]


@hooks.register("register_help_menu_item")
def register_whats_new_item():
    return MenuItem("Nouveautés", reverse_lazy("whats_new"), name="whats-new", icon_name="help")


@hooks.register("register_help_menu_item")
def register_going_online_item():
    permission = "jobs.view_periodicjob"
    return PermissionMenuItem(
        "Mettre le site en ligne", "going_online", permission=permission, icon_name="site"
    )


@hooks.register("construct_help_menu")
def hide_wagtail_help_items(request, menu_items):
    """Hide Wagtail's own help links, such as "What's new in Wagtail", which do not concern the staff."""
    visible_names = ("keyboard-shortcuts-trigger", "whats-new", "going-online")
    menu_items[:] = [item for item in menu_items if item.name in visible_names]


@hooks.register("after_bulk_action")
def log_bulk_file_moves(request, action_type, objects, action):
    """Log the files moved by a bulk action, which sends no `pre_save` signal.

    The instances in `objects` still have their former collection.
    """
    if action_type == "add_to_collection":
        for file in objects:
            log_file_move(file, file.collection, action.cleaned_form.cleaned_data["collection"])
