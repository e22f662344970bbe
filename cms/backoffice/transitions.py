"""Base views for back-office actions: a confirmation page, then one service call."""

from __future__ import annotations

from collections.abc import Mapping
from hashlib import sha256
from typing import TYPE_CHECKING, Any

from django import forms
from django.contrib.admin.utils import quote
from django.db.models import Model
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.text import capfirst
from django.views.generic import FormView
from wagtail.admin import messages
from wagtail.admin.views.generic import PermissionCheckedMixin, WagtailAdminTemplateMixin
from wagtail.admin.views.generic.base import BaseObjectMixin
from wagtail.permissions import policy_registry

from cms.backoffice.mail.local_mailbox import warn_if_emails_not_sent
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


STALE_PREVIEW_MESSAGE = "Cette liste a changé depuis que vous l’avez ouverte : relisez-la avant de confirmer."


class ActionView(PermissionCheckedMixin, WagtailAdminTemplateMixin, FormView):
    """Base view for an action: a form, a list of its consequences in French, and one service call.

    Subclasses define `perform(data)`. It receives the form's cleaned data (the form itself is `self.form`),
    calls the service, and returns the record to redirect to, or None to redirect to `back_url()`.

    If the service raises `BusinessRuleError`, nothing is changed and the message is shown as a form error.
    Submitting twice is harmless provided that the service locks the row and rejects the second call.
    """

    viewset = None
    model = None
    label = ""
    #: The text of the submit button, for when `label` is not a verb.
    button_label = ""
    icon = "check"
    form_class = forms.Form
    #: Whether the action is destructive. Its button is then red.
    serious = False
    #: The success message. It must not claim that an e-mail was sent, because sending may be disabled:
    #: warn_if_emails_not_sent() reports that.
    done_message = "modification enregistrée."
    #: The consequences of the action as French sentences, when they are always the same.
    outcome = ()
    #: For an action on many records: reject the submission if the consequences, or the `rows` of the template
    #: context, have changed since the confirmation page was shown.
    reject_stale_preview = False
    template_name = "backoffice/transition.html"
    index_url_name = None
    inspect_url_name = None

    def consequences(self) -> list[str]:
        """Return the French sentences that tell the user what confirming will do."""
        return list(self.outcome)

    def post(self, request, *args, **kwargs):
        submitted_hash = self.reject_stale_preview and request.POST.get("previewed")
        if not submitted_hash or submitted_hash == _hash_preview(self.get_context_data()):
            return super().post(request, *args, **kwargs)
        form = self.get_form()
        form.add_error(None, STALE_PREVIEW_MESSAGE)
        return self.form_invalid(form)

    def render_to_response(self, context, **kwargs):
        previewed = _hash_preview(context) if self.reject_stale_preview else ""
        return super().render_to_response(context | {"previewed": previewed}, **kwargs)

    def form_valid(self, form):
        self.form = form
        started_at = timezone.now()
        try:
            record = self.perform(form.cleaned_data)
        except BusinessRuleError as error:
            form.add_error(None, str(error))
            return self.form_invalid(form)
        subject = "" if record is None else f"« {record} » : "
        messages.success(self.request, capfirst(f"{subject}{self.done_message}"))
        warn_if_emails_not_sent(self.request, since=started_at)
        return redirect(self.back_url() if record is None else self.get_detail_url(record))

    def get_detail_url(self, record: Model) -> str:
        """Return the URL of a record's detail page, to which a successful action redirects."""
        return reverse(self.inspect_url_name, args=[quote(record.pk)])

    def back_url(self) -> str:
        """Return the URL of the cancel link, which is also the redirect when `perform()` returns None."""
        return reverse(self.index_url_name)

    def get_page_title(self):
        return self.label

    def get_breadcrumbs_items(self):
        index = {"url": reverse(self.index_url_name), "label": capfirst(self.model._meta.verbose_name_plural)}
        return [*self.breadcrumbs_items, index, *self.trail()]

    def trail(self) -> list[dict[str, str]]:
        """Return the breadcrumb items that follow the link to the list."""
        return [{"url": "", "label": self.label}]

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        context["media"] = context["form"].media
        return context | {
            "subject": self.get_page_subtitle(),
            "consequences": self.consequences(),
            "label": self.label,
            "button_label": self.button_label or self.label,
            "serious": self.serious,
            "back_url": self.back_url(),
        }


def _hash_preview(context: Mapping[str, Any]) -> str:
    """Hash the consequences and rows of a confirmation page, regardless of the order of the rows."""
    rows = sorted(map(repr, context.get("rows", ())))
    return sha256(repr([context["consequences"], rows]).encode()).hexdigest()


class TransitionView(BaseObjectMixin, ActionView):
    """Base view for an action on one record, usually a change of state.

    Subclasses set the attributes below, override `possible()`, and describe the consequences with `outcome`
    or, if they depend on the record, with `consequences()`.

    Attributes:
        slug: The URL segment and URL name of the action.
        label: The text of its button, such as "Admettre".
        icon: The icon of its button.
        permission_required: The action part of the permission, such as "decide" for `decide_membership`.
        service: The service to call, with the record, `user` and the cleaned data as keyword arguments.
        subject: The name of the service's parameter that receives the record.
    """

    slug = ""
    permission_required = "change"
    #: Whether the button is one of the primary buttons of the detail page.
    main = False
    service = None
    subject = ""

    @classmethod
    def possible(cls, record: Model) -> bool:
        """Return whether the record's current state allows the action.

        This must not query the database, because list views call it for every row.
        """
        return True

    @classmethod
    def offered(cls, user: AbstractUser, record: Model) -> bool:
        """Return whether to show the button: the user has the permission and the action is possible."""
        policy = policy_registry.get_by_type(type(record))
        return policy.user_has_permission(user, cls.permission_required) and cls.possible(record)

    def get_base_object_queryset(self):
        return self.viewset.get_queryset(self.request)

    def dispatch(self, request, *args, **kwargs):
        if self.user_has_permission(self.permission_required) and not self.possible(self.object):
            messages.warning(request, self.too_late())
            return redirect(self.back_url())
        return super().dispatch(request, *args, **kwargs)

    def too_late(self) -> str:
        """Return the warning shown when the action is no longer possible (another tab, a second click)."""
        return f"« {self.label} » n’est pas possible pour « {self.object} » dans son état actuel."

    def perform(self, data: dict[str, Any]) -> Model | None:
        """Call the service with the form's cleaned data, and return the record to redirect to."""
        self.service(**{self.subject: self.object}, user=self.request.user, **data)
        return self.object

    def back_url(self) -> str:
        return self.get_detail_url(self.object)

    def get_page_subtitle(self):
        return str(self.object)

    def trail(self) -> list[dict[str, str]]:
        return [{"url": self.back_url(), "label": "Fiche"}, {"url": "", "label": str(self.object)}]
