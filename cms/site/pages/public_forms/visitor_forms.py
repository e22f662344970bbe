"""Base classes for short public forms that redirect to a thank-you page."""

from django import forms
from django.http import HttpResponseNotAllowed
from django.shortcuts import redirect
from django.views.generic import TemplateView

from cms.core.cleaners import canonical_email
from cms.core.errors import BusinessRuleError
from cms.core.unlisted_pages import forbid_caching_and_indexing
from cms.security.rate_limits import get_ip_key, is_rate_limited, too_many_requests
from cms.site.pages.public_forms.form_fields import HoneypotForm


class EmailAddressForm(HoneypotForm):
    """A form that asks only for an e-mail address."""

    email = forms.EmailField(
        label="Votre adresse e-mail", max_length=254, widget=forms.EmailInput(attrs={"autocomplete": "email"})
    )

    def clean_email(self) -> str:
        """Normalize the address and validate it again, because lowercasing can lengthen it ("İ")."""
        return self.fields["email"].clean(canonical_email(self.cleaned_data["email"]))


class VisitorFormView(TemplateView):
    """The base view for a rate-limited public form with a honeypot.

    A subclass defines two methods. `load_object(**kwargs)` loads the object that the form is about and stores
    it on the view, or raises Http404. `process_data(data)` processes the cleaned data.

    Attributes:
        form_class: A subclass of HoneypotForm.
        success_url_name: The URL name of the thank-you page, which takes the same parameters as this view.
        sent: True for the thank-you page, which accepts no POST: `as_view(sent=True)`.
    """

    form_class: type[HoneypotForm]
    success_url_name = ""
    sent = False

    def dispatch(self, request, *args, **kwargs):
        self.load_object(**kwargs)
        return forbid_caching_and_indexing(super().dispatch(request, *args, **kwargs))

    def get_context_data(self, **kwargs):
        return {"sent": self.sent, "form": kwargs.pop("form", None) or self.form_class(), **kwargs}

    def post(self, request, **kwargs):
        if self.sent:
            return HttpResponseNotAllowed(["GET", "HEAD"])
        form = self.form_class(request.POST)
        if form.is_honeypot_filled:
            return redirect(self.success_url_name, **kwargs)
        if is_rate_limited(request, "public_form", key=get_ip_key(request)):
            return too_many_requests(request)
        if not form.is_valid():
            return self.render_to_response(self.get_context_data(form=form))
        try:
            self.process_data(form.cleaned_data)
        except BusinessRuleError as error:
            form.add_error(None, str(error))
            return self.render_to_response(self.get_context_data(form=form))
        return redirect(self.success_url_name, **kwargs)
