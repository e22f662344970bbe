"""The « Mes consentements » page, where people review and change their consents."""

from django.contrib import messages
from django.http import HttpResponseBadRequest
from django.shortcuts import redirect
from django.views.generic import TemplateView

from association.people.espace.pages import PersonalAreaMixin, locks_own_person
from association.people.models import Consent, ConsentPurpose
from association.people.services.consents import get_consent_statuses, record_consent
from cms.security.rate_limits import is_rate_limited, too_many_requests

MAX_CONSENTS_SHOWN = 50


class ConsentsView(PersonalAreaMixin, TemplateView):
    title = "Mes consentements"
    needs_person = True
    template_name = "association/people/espace/consents.html"

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "statuses": get_consent_statuses(self.person),
            "answers": self.person.consents.select_related("text")[:MAX_CONSENTS_SHOWN],
        }

    @locks_own_person
    def post(self, request, *args, **kwargs):
        purpose = request.POST.get("purpose")
        answer = request.POST.get("given")
        if purpose not in ConsentPurpose.values or answer not in ("yes", "no"):
            return HttpResponseBadRequest("Réponse inconnue.")
        if answer == "yes" and is_rate_limited(request, "give_consent"):
            return too_many_requests(request)
        record_consent(
            person=self.person,
            purpose=purpose,
            given=answer == "yes",
            source=Consent.Source.SPACE,
            user=request.user,
        )
        messages.success(request, "Votre réponse est enregistrée.")
        return redirect("espace_consents")
