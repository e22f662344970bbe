"""The screens that pin a result for a search, and unpin it. They open from the search settings."""

from functools import cached_property
from typing import Any

from django import forms
from django.http import HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from wagtail.contrib.search_promotions.models import SearchPromotion

from cms.backoffice.transitions import ActionView
from cms.site.search import pins, registry
from cms.site.search.models import SearchSettings
from cms.site.search.ranking import run_search
from cms.site.search.views import MAX_QUERY_LENGTH, SearchParameters, clean_query_text

MAX_CANDIDATES = 10


class SearchSettingsActionView(ActionView):
    """Base view for an action of those who may edit the search settings."""

    model = SearchSettings
    permission_required = "change"
    icon = "search"

    def get_back_url(self) -> str:
        return reverse("wagtailsettings:edit", args=["search", "searchsettings"])

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        settings = {"url": self.get_back_url(), "label": "Recherche du site"}
        return [*self.breadcrumbs_items, settings, *self.get_extra_breadcrumbs()]


class PinForm(forms.Form):
    """The search and its result. The button of a result submits `entry`, and « Chercher » does not."""

    text = forms.CharField(
        label="Recherche des visiteurs",
        max_length=MAX_QUERY_LENGTH,
        help_text="Les majuscules, les accents et la ponctuation ne comptent pas.",
    )
    words = forms.CharField(
        label="Page à montrer en premier",
        max_length=MAX_QUERY_LENGTH,
        required=False,
        help_text="Si elle n’est pas proposée ci-dessous, écrivez quelques mots de son titre.",
    )
    entry = forms.IntegerField(required=False, min_value=1, max_value=2**31)

    def clean_entry(self) -> object:
        if self.cleaned_data["entry"] is None:
            return None
        entry = pins.get_pinnable_entries().filter(pk=self.cleaned_data["entry"]).first()
        if entry is None:
            self.add_error("words", "Ce contenu n’est plus en ligne : choisissez-en un autre.")
        return entry


class PinView(SearchSettingsActionView):
    label = "Épingler une page"
    form_class = PinForm
    template_name = "cms/site/search/backoffice/pin.html"

    def get_initial(self) -> dict[str, Any]:
        return {"text": clean_query_text(self.request.GET.get("q", ""))[:MAX_QUERY_LENGTH]}

    def form_valid(self, form: forms.Form) -> HttpResponse:
        if form.cleaned_data["entry"] is None:
            return self.render_to_response(self.get_context_data(form=form))
        return super().form_valid(form)

    def perform(self, data: dict[str, Any]) -> None:
        pins.pin_result(text=data["text"], entry=data["entry"], user=self.request.user)
        self.success_message = f"« {data['entry']} » vient en premier pour la recherche « {data['text']} »."

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(**kwargs)
        form = context["form"]
        typed = clean_query_text(form["words"].value() or form["text"].value() or "")[:MAX_QUERY_LENGTH]
        return context | {"typed": typed, "candidates": find_candidates(typed)}


def find_candidates(text: str) -> list[dict[str, Any]]:
    """Return the `entry` and the `kind` of the best results that can be pinned."""
    ids = run_search(SearchParameters(text), persons=False).ids[:MAX_CANDIDATES]
    entries = pins.get_pinnable_entries().in_bulk(ids)
    kinds = registry.get_kinds()
    return [{"entry": entries[pk], "kind": kinds.get(entries[pk].kind)} for pk in ids if pk in entries]


class UnpinView(SearchSettingsActionView):
    label = "Désépingler"
    success_message = "La page est désépinglée."
    consequences = ("La page reste en ligne, et reprend sa place ordinaire dans les résultats.",)

    @cached_property
    def promotion(self) -> SearchPromotion:
        return get_object_or_404(SearchPromotion, pk=self.kwargs["promotion_id"])

    def get_page_subtitle(self) -> str:
        return f"Recherche « {self.promotion.description} »"

    def perform(self, data: dict[str, Any]) -> None:
        pins.unpin_result(promotion=self.promotion, user=self.request.user)
