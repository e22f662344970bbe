"""The « Résolutions types » page, which prepares the usual texts of a meeting all at once."""

from django import forms
from django.db.models import Max

from association.governance.meetings.rules.meetings import MeetingState
from association.governance.models import Body, ItemKind, Meeting, Resolution
from association.governance.votes.backoffice.actions import PrepareVoteView
from association.governance.votes.rules.model_resolutions import PLACEHOLDER_PATTERN, get_model_resolutions
from association.governance.votes.services.resolutions import prepare_resolutions
from association.membership.dues.models import DuesRate
from cms.core.french import euros, french_date


def describe_dues(year: int) -> str:
    """List the most recent rates of the dues up to a year, college by college."""
    rates = DuesRate.objects.filter(year__lte=year, college__in_use=True)
    rates = rates.filter(year=rates.aggregate(year=Max("year"))["year"] or year)
    return " ; ".join(
        f"{rate.college}, {euros(rate.amount)}"
        for rate in rates.select_related("college").order_by("college")
    )


class ModelResolutionsForm(forms.Form):
    """A checkbox and an editable text for each model, under the decision items that have no text yet."""

    def __init__(self, *args, meeting: Meeting, **kwargs):
        super().__init__(*args, **kwargs)
        body = meeting.body
        earlier = body.meetings.filter(state__in=MeetingState.held(), starts_at__lt=meeting.starts_at)
        subject = "comité" if body.kind == Body.Kind.COMMITTEE else body.get_kind_display().lower()
        facts = {
            "body": f"L’{subject}" if body.is_assembly else f"Le {subject}",
            "day": meeting.day,
            "previous": french_date(earlier.aggregate(last=Max("starts_at"))["last"]),
            "dues": describe_dues(meeting.day.year + 1),
        }
        prepared = Resolution.objects.exclude(state=Resolution.State.WITHDRAWN).values("item")
        self.rows = []
        for item in meeting.items.filter(kind=ItemKind.DECISION).exclude(pk__in=prepared):
            for number, text in enumerate(get_model_resolutions(item.title, **facts)):
                key = f"{item.pk}_{number}"
                self.fields[f"use_{key}"] = forms.BooleanField(
                    label="Retenir ce texte", required=False, initial=True
                )
                self.fields[f"text_{key}"] = forms.CharField(
                    label="Texte mis aux voix",
                    max_length=4000,
                    required=False,
                    initial=text,
                    widget=forms.Textarea(attrs={"rows": 2 + len(text) // 100}),
                )
                self.rows.append({"item": item, "use": self[f"use_{key}"], "text": self[f"text_{key}"]})

    def clean(self):
        texts = []
        for row in self.rows:
            text = self.cleaned_data.get(row["text"].name)
            if text and row["use"].data:
                if match := PLACEHOLDER_PATTERN.search(text):
                    self.add_error(row["text"].name, f"Remplacez « {match[0]} », ou décochez ce texte.")
                texts.append((row["item"], text.replace("\r\n", "\n")))
        return {"texts": texts}


class ModelResolutionsView(PrepareVoteView):
    slug, label, icon = "resolutions-types", "Résolutions types", "list-ul"
    button_label = "Enregistrer les résolutions"
    item_kind = ItemKind.DECISION
    form_class = ModelResolutionsForm
    template_name = "backoffice/governance/model_resolutions.html"
    success_message = "les textes retenus sont prêts à être mis aux voix."

    def perform(self, data):
        prepare_resolutions(meeting=self.object, texts=data["texts"], user=self.request.user)
        return self.object
