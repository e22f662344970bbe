"""Signal receivers and Wagtail hooks that copy a record to the trash before staff delete it."""

from collections.abc import Sequence

from allauth.core import context
from django.contrib.auth.models import Group
from django.db.models import Model, ProtectedError
from django.db.models.signals import pre_delete
from django.dispatch import Signal
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from wagtail import hooks
from wagtail.admin import messages
from wagtail.admin.views.pages.utils import type_to_delete_confirmation
from wagtail.contrib.redirects.models import Redirect
from wagtail.documents import get_document_model
from wagtail.images import get_image_model
from wagtail.log_actions import get_active_log_context
from wagtail.models import Page, Site

from cms.backoffice.bulk_actions import drop_descendants
from cms.backoffice.trash import services, snapshot
from cms.core.errors import BusinessRuleError

#: Sent with `page` once it is copied to the trash with its descendants, before they are deleted.
page_trashed = Signal()


def connect_signals() -> None:
    """Enable the trash for Wagtail's own models. RecordViewSet does the same for deletable records."""
    for model in (*_get_file_models(), Redirect, Site, Group):
        enable_trash(model)


def _get_file_models() -> tuple[type[Model], type[Model]]:
    return get_image_model(), get_document_model()


def enable_trash(model: type[Model]) -> None:
    """Copy each record of a model to the trash when a staff member deletes it."""
    pre_delete.connect(_trash_before_delete, sender=model, dispatch_uid=f"bin {model._meta.label}")


def _trash_before_delete(sender, instance, origin, **kwargs):
    """Copy a record to the trash if a user deletes it directly.

    Images and documents are also copied when they are deleted in bulk. For other models, a bulk deletion is
    the undoing of an import, and is not copied.
    """
    user = get_active_log_context().user
    if user and (origin is instance or sender in _get_file_models()):
        services.copy_to_trash(record=instance, user=user)
        show_trash_message()


def show_trash_message() -> None:
    """Tell the user that deleted items stay in the trash, at most once per request."""
    request = context.request
    if request is None or getattr(request, "has_trash_message", False):
        return
    request.has_trash_message = True
    messages.info(
        request,
        f"Les éléments supprimés restent {services.TRASH_RETENTION.days} jours dans la corbeille.",
        buttons=[messages.button(reverse("trash:index"), "Ouvrir la corbeille")],
    )


# With `order=100`, this runs after the hooks that can reject the deletion.
@hooks.register("before_delete_page", order=100)
def trash_page(request, page):
    confirmed = request.method == "POST" and type_to_delete_confirmation(request)
    return _trash_pages(request, [page], confirmed=confirmed)


@hooks.register("before_bulk_action", order=100)
def trash_pages_in_bulk(request, action_type, objects, action):
    if action_type != "delete" or not issubclass(action.model, Page):
        return None
    drop_descendants(objects)  # Wagtail would crash when it reloads a descendant that is already deleted.
    return _trash_pages(request, objects, confirmed=True)


def _trash_pages(request: HttpRequest, pages: Sequence[Page], confirmed: bool) -> HttpResponse | None:
    """Check that pages can be deleted and, once the deletion is confirmed, copy them to the trash.

    Returns:
        A redirect, with an error message, if a page cannot be deleted. Otherwise None.
    """
    try:
        for page in pages:
            check_page_deletable(page)
    except BusinessRuleError as error:
        messages.error(request, str(error))
        return redirect("wagtailadmin_explore", (pages[0].get_parent() or pages[0]).pk)
    if confirmed:
        for page in pages:
            services.copy_to_trash(record=page, user=request.user)
            page_trashed.send(Page, page=page)
        show_trash_message()
    return None


def check_page_deletable(page: Page) -> None:
    """Check that a page and its descendants can be deleted.

    Raises:
        BusinessRuleError: One of them is the home page of a site, or is protected by a foreign key.
    """
    if Site.objects.filter(root_page__path__startswith=page.path).exists():
        raise BusinessRuleError(
            f"« {page} » est la page d’accueil du site : elle ne peut pas être supprimée."
        )
    try:
        snapshot.collect_deletions(snapshot.with_descendants(page))
    except ProtectedError as error:
        dependent = next(iter(error.protected_objects))
        raise BusinessRuleError(
            f"« {page} » ne peut pas être supprimée : « {dependent} » "
            f"({dependent._meta.verbose_name}) en dépend. Dépubliez-la plutôt."
        ) from None
