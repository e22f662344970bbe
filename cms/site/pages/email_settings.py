"""The screen on which staff write and preview the words that open the automatic e-mails."""

from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.views.generic import FormView
from wagtail.admin.views.generic.base import WagtailAdminTemplateMixin

from cms.backoffice.views.base import AuthenticatedRequest
from cms.core import audit
from cms.forms.views import ConcurrentEditsMixin
from cms.mail import openings
from cms.mail.rendering import RenderedEmail, render_email
from cms.site.pages.models import NetworkSettings


class EmailOpeningsView(ConcurrentEditsMixin, WagtailAdminTemplateMixin, FormView):
    """The form of the openings that the user may change. Its « Aperçu » buttons save nothing."""

    request: AuthenticatedRequest
    page_title = "Textes des e-mails"
    header_icon = "mail"
    template_name = "cms/site/pages/backoffice/email_openings.html"
    edits_record = True

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        if not openings.can_edit_openings(self.request.user):
            raise PermissionDenied
        return super().dispatch(request, *args, **kwargs)

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        return [*self.breadcrumbs_items, {"url": "", "label": self.page_title}]

    def get_form_class(self) -> type[forms.ModelForm]:
        editable = openings.get_editable_openings(self.request.user)
        names = [field.name for field in NetworkSettings._meta.fields if field.name in editable]
        widgets: dict[str, Any] = {name: forms.Textarea(attrs={"rows": 4}) for name in names}
        return forms.modelform_factory(NetworkSettings, fields=names, widgets=widgets)

    def get_form(self, form_class: type[forms.BaseForm] | None = None) -> forms.BaseForm:
        form = super().get_form(form_class)
        for name in openings.get_editable_openings(self.request.user):
            form.fields[name].validators.append(openings.validate_opening)
        return form

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"instance": NetworkSettings.current()}

    def form_valid(self, form: forms.ModelForm) -> HttpResponse:
        name = self.request.POST.get("preview", "")
        if name in form.fields:
            emails = render_samples(openings.registry[name], form.cleaned_data[name])
            return self.render_to_response(self.get_context_data(form=form, previewed=name, emails=emails))
        changes = {name: [form.initial[name], form.cleaned_data[name]] for name in form.changed_data}
        if changes:
            with transaction.atomic():
                audit.record(form.save(), "wagtail.edit", user=self.request.user, changes=changes)
        messages.success(self.request, "Les textes sont enregistrés. Ils ouvriront les prochains e-mails.")
        return redirect("email_openings")


def render_samples(opening: openings.EmailOpening, text: str) -> list[RenderedEmail]:
    """Render the e-mails of an opening for an invented recipient, with `text` in place of the saved one."""
    context = {**opening.get_sample_context(), opening.name: openings.format_opening(text)}
    return [render_email(template, context) for template in opening.templates]
