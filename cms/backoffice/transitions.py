"""Base views for back-office actions: a confirmation page, then one service call."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from hashlib import sha256
from typing import TYPE_CHECKING, Any, cast

from django import forms
from django.contrib.admin.utils import quote
from django.db.models import Model, QuerySet
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.text import capfirst
from django.views.generic import FormView
from wagtail.admin import messages
from wagtail.admin.views.generic import WagtailAdminTemplateMixin
from wagtail.admin.views.generic.base import BaseObjectMixin
from wagtail.permissions import policy_registry

from cms.backoffice.mail.local_mailbox import get_local_mailbox_buttons, warn_if_emails_not_sent
from cms.backoffice.views.base import AuthenticatedRequest, PermissionCheckedMixin
from cms.core.detail_pages import DetailPageMixin
from cms.core.errors import get_refusal
from cms.core.refusals import shows_refusal_on_form
from cms.forms.views import ConcurrentEditsMixin
from cms.mail.openings import get_editable_openings

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser

    from cms.backoffice.viewsets import RecordViewSet


STALE_PREVIEW_MESSAGE = "Cette liste a changé depuis que vous l’avez ouverte : relisez-la avant de confirmer."


class ActionView(PermissionCheckedMixin, ConcurrentEditsMixin, WagtailAdminTemplateMixin, FormView):
    """Base view for an action: a form, a list of its consequences in French, and one service call.

    Subclasses define `perform(data)`. It receives the form's cleaned data (the form itself is `self.form`),
    calls the service, and returns the record to redirect to, or None to redirect to `get_back_url()`.

    If the service raises `BusinessRuleError`, nothing is changed and the message is shown as a form error.
    Submitting twice is harmless provided that the service locks the row and rejects the second call.
    """

    request: AuthenticatedRequest
    viewset = cast("RecordViewSet", None)  # The viewset passes itself to as_view().
    model = cast(type[Model], None)
    label = ""
    #: The text of the submit button, for when `label` is not a verb.
    button_label = ""
    icon = "check"
    form_class: type[forms.BaseForm] = forms.Form
    #: Whether the action is destructive. Its button is then red.
    is_destructive = False
    #: The success message. It must not claim that an e-mail was sent, because sending may be disabled:
    #: warn_if_emails_not_sent() reports that.
    success_message = "modification enregistrée."
    #: Whether the success message includes `describe_email_count()`, which makes that warning needless.
    success_counts_emails = False
    #: A bulk action turns this off, because it reports all its results on one page.
    shows_success_message = True
    #: The consequences of the action as French sentences, when they are always the same.
    consequences: Sequence[str] = ()
    #: For an action on many records: reject the submission if the consequences, or the `rows` of the template
    #: context, have changed since the confirmation page was shown.
    reject_stale_preview = False
    #: The opening of the e-mail that the action sends (cms.mail.openings). The page links to its setting.
    email_opening = ""
    template_name = "cms/backoffice/transition.html"
    index_url_name: str | None = None
    index_label = ""
    inspect_url_name: str | None = None

    def get_consequences(self) -> list[str]:
        """Return the French sentences that tell the user what confirming will do."""
        return list(self.consequences)

    def get_email_opening_url(self) -> str:
        """Return the URL where the user can change the opening of the action's e-mail, or ""."""
        if self.email_opening and self.email_opening in get_editable_openings(self.request.user):
            return reverse("email_openings", fragment=self.email_opening)
        return ""

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        submitted_hash = request.POST.get("preview_hash") if self.reject_stale_preview else None
        if not submitted_hash or submitted_hash == _hash_preview(self.get_context_data()):
            return super().post(request, *args, **kwargs)
        form = self.get_form()
        form.add_error(None, STALE_PREVIEW_MESSAGE)
        return self.form_invalid(form)

    def render_to_response(self, context: dict[str, Any], **kwargs: Any) -> HttpResponse:
        preview_hash = _hash_preview(context) if self.reject_stale_preview else ""
        return super().render_to_response(context | {"preview_hash": preview_hash}, **kwargs)

    @shows_refusal_on_form
    def form_valid(self, form: forms.Form) -> HttpResponse:
        self.form = form
        started_at = timezone.now()
        record = self.perform(form.cleaned_data)
        if self.shows_success_message:
            subject = "" if record is None else f"« {record} » : "
            self.report_success(capfirst(f"{subject}{self.success_message}"), started_at)
        return redirect(self.get_back_url() if record is None else self.get_detail_url(record))

    def report_success(self, text: str, started_at: datetime) -> None:
        """Show the success message, and say once if the action's e-mails stay in the local mailbox."""
        if self.success_counts_emails:
            messages.success(self.request, text, buttons=get_local_mailbox_buttons(since=started_at))
        else:
            messages.success(self.request, text)
            warn_if_emails_not_sent(self.request, since=started_at)

    def perform(self, data: dict[str, Any]) -> Model | None:
        """Call the service, and return the record to redirect to, or None to redirect to `get_back_url()`."""
        raise NotImplementedError

    def get_detail_url(self, record: Any) -> str:
        """Return the URL to which a successful action redirects.

        It is the record's detail page or, if the viewset has none, the page that the record names.
        """
        if not self.inspect_url_name:
            return cast(DetailPageMixin, record).get_backoffice_url()
        return reverse(self.inspect_url_name, args=[quote(record.pk)])

    def get_back_url(self) -> str:
        """Return the URL of the cancel link, which is also the redirect when `perform()` returns None."""
        return reverse(self.index_url_name)

    def get_page_title(self) -> str:
        return self.label

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        label = self.index_label or capfirst(self.model._meta.verbose_name_plural)
        index = {"url": reverse(self.index_url_name), "label": label}
        return [*self.breadcrumbs_items, index, *self.get_extra_breadcrumbs()]

    def get_extra_breadcrumbs(self) -> list[dict[str, str]]:
        """Return the breadcrumb items that follow the link to the list."""
        return [{"url": "", "label": self.label}]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(**kwargs)
        context["media"] = context["form"].media
        return context | {
            "subject": self.get_page_subtitle(),
            "consequences": self.get_consequences(),
            "label": self.label,
            "button_label": self.button_label or self.label,
            "is_destructive": self.is_destructive,
            "email_opening_url": self.get_email_opening_url(),
            "back_url": self.get_back_url(),
        }


def _hash_preview(context: Mapping[str, Any]) -> str:
    """Hash the consequences and rows of a confirmation page, regardless of the order of the rows."""
    rows = sorted(map(repr, context.get("rows", ())))
    return sha256(repr([context["consequences"], rows]).encode()).hexdigest()


class TransitionView(BaseObjectMixin, ActionView):
    """Base view for an action on one record, usually a change of state.

    Subclasses set the attributes below, and list the effects in `consequences` or, if they depend on the
    record, in `get_consequences()`.

    Attributes:
        slug: The URL segment and URL name of the action.
        label: The text of its button, such as "Admettre".
        icon: The icon of its button.
        permission_required: The action part of the permission, such as "decide" for `decide_membership`.
        service: The service to call, with the record, `user` and the cleaned data as keyword arguments.
        service_argument: The name of the service's parameter that receives the record.
        guard: The function that the service itself calls to check the record's state. It receives the record
            and raises `BusinessRuleError`. It must not query the database for a record of the viewset's
            queryset, because lists call it for every row.
    """

    model: type[Model]  # type: ignore[assignment]
    slug = ""
    permission_required: str = "change"
    #: Whether this is the usual next step whenever it is possible. See `is_next_step()`.
    is_primary = False
    #: Whether a list offers the action for a selection. Its form must then suit any record, and have no file.
    allows_bulk = False
    #: The view of a selection, if it is not `BulkTransitionView`. It receives this class as `transition`.
    bulk_view_class: type[ActionView] | None = None
    service: Callable[..., object]
    service_argument = ""
    guard: Callable[[Any], object] | None = None

    @classmethod
    def is_possible(cls, record: Any) -> bool:
        """Return whether the record's current state allows the action."""
        return not cls.get_refusal(record)

    @classmethod
    def get_refusal(cls, record: Any) -> str:
        """Return the message with which the service would refuse the record, or "" if it would accept it."""
        return get_refusal(cls.guard, record) if cls.guard else ""

    @classmethod
    def is_next_step(cls, record: Any) -> bool:
        """Return whether the action may be the main button of the record. A rare action never is."""
        return cls.is_primary

    @classmethod
    def is_available(cls, user: AbstractUser, record: Model) -> bool:
        """Return whether to show the button: the user has the permission and the action is possible."""
        policy = policy_registry.get_by_type(type(record))
        return policy.user_has_permission(user, cls.permission_required) and cls.is_possible(record)

    def get_base_object_queryset(self) -> QuerySet:
        return self.viewset.get_queryset(self.request)

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        if self.user_has_permission(self.permission_required) and not self.is_possible(self.object):
            messages.warning(request, self.get_unavailable_message())
            return redirect(self.get_back_url())
        return super().dispatch(request, *args, **kwargs)

    def get_unavailable_message(self) -> str:
        """Return the warning shown when the action is no longer possible (another tab, a second click)."""
        return (
            self.get_refusal(self.object)
            or f"« {self.label} » n’est pas possible pour « {self.object} » dans son état actuel."
        )

    def perform(self, data: dict[str, Any]) -> Model | None:
        """Call the service with the form's cleaned data, and return the record to redirect to."""
        self.service(**{self.service_argument: self.object}, user=self.request.user, **data)
        return self.object

    def get_back_url(self) -> str:
        return self.get_detail_url(self.object)

    def get_page_subtitle(self) -> str:
        return str(self.object)

    def get_extra_breadcrumbs(self) -> list[dict[str, str]]:
        return [{"url": self.get_back_url(), "label": "Fiche"}, {"url": "", "label": str(self.object)}]
