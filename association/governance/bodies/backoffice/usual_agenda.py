"""The « Ordre du jour habituel » page, which edits the agenda that a body's new meetings start with."""

from datetime import timedelta

from django import forms
from django.core.validators import MaxValueValidator
from django.http import QueryDict
from django.urls import reverse
from django.utils.functional import cached_property
from wagtail.admin.views.generic.base import BaseObjectMixin

from association.governance.bodies.services.usual_agenda import AGENDA_ITEM_FIELDS, save_usual_agenda
from association.governance.meetings.backoffice.agenda import format_agenda_duration
from association.governance.models import Body, ItemKind, RuleSet, UsualItem
from cms.backoffice.transitions import ActionView
from cms.core.primary_keys import parse_pk

#: The number of blank rows shown for a body that has no usual agenda.
INITIAL_BLANK_ROWS = 3
MAX_ROWS = 200
#: An item lasts at most one day.
MAX_ITEM_MINUTES = 24 * 60
FORMSET_PREFIX = "points"


class UsualItemForm(forms.ModelForm):
    class Meta:
        model = UsualItem
        fields = AGENDA_ITEM_FIELDS

    def __init__(self, *args, regimes, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["title"].required = False
        self.fields["minutes"].label = "Durée (min)"
        self.fields["minutes"].validators.append(MaxValueValidator(MAX_ITEM_MINUTES))
        self.fields["regime"].help_text = self.fields["expects_documents"].help_text = ""
        self.fields["regime"].choices = regimes
        if len(regimes) < 2:
            self.fields["regime"].widget = forms.HiddenInput()


class AgendaForm(forms.Form):
    """A form that wraps a formset with one row per agenda item. Rows without a title are ignored."""

    def __init__(self, *args, items, regimes, data=None, files=None, **kwargs):
        super().__init__(*args, data=data, files=files, **kwargs)
        lines = forms.formset_factory(UsualItemForm, extra=0, max_num=MAX_ROWS, absolute_max=MAX_ROWS)
        self.lines = lines(data, initial=items, prefix=FORMSET_PREFIX, form_kwargs={"regimes": regimes})

    def is_valid(self):
        return super().is_valid() and self.lines.is_valid()

    def items(self) -> list[dict]:
        return [
            {name: line.cleaned_data[name] for name in AGENDA_ITEM_FIELDS}
            for line in self.lines
            if line.cleaned_data.get("title", "").strip()
        ]


class UsualAgendaView(BaseObjectMixin, ActionView):
    """The editor of the usual agenda. « Monter », « Retirer » and « Ajouter un point » do not save."""

    model = Body
    label = "Modifier l’ordre du jour habituel"
    permission_required = "change"
    form_class = AgendaForm
    template_name = "backoffice/governance/usual_agenda.html"
    success_message = "l’ordre du jour habituel est enregistré."

    @cached_property
    def rules(self) -> RuleSet | None:
        return self.object.rule_sets.in_force().first()

    @cached_property
    def regimes(self) -> list[tuple[str, str]]:
        """Return the regime choices: those that the rules in force define, or else the ordinary one."""
        ruled = (
            [(rule.regime, rule.get_regime_display()) for rule in self.rules.decision_rules.all()]
            if self.rules
            else []
        )
        return ruled or UsualItem._meta.get_field("regime").choices[:1]

    @cached_property
    def items(self) -> list[dict]:
        saved_items = [
            {name: getattr(row, name) for name in AGENDA_ITEM_FIELDS} for row in self.object.usual_items.all()
        ]
        return saved_items or [{}] * INITIAL_BLANK_ROWS

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"items": self.items, "regimes": self.regimes}

    def post(self, request, *args, **kwargs):
        if "ranger" not in request.POST:
            return super().post(request, *args, **kwargs)
        form = AgendaForm(items=rearrange_rows(request.POST), regimes=self.regimes)
        return self.render_to_response(self.get_context_data(form=form))

    def perform(self, data):
        return save_usual_agenda(body=self.object, items=self.form.items(), user=self.request.user)

    def get_consequences(self):
        return ["Ces points sont repris dans chaque nouvelle séance, dont l’ordre du jour reste modifiable."]

    def get_detail_url(self, record):
        return self.get_back_url()

    def get_back_url(self):
        return reverse("ruleset:inspect", args=[self.rules.pk]) if self.rules else reverse("ruleset:index")

    def get_page_subtitle(self):
        return str(self.object)

    def get_breadcrumbs_items(self):
        return [
            *self.breadcrumbs_items,
            {"url": reverse("ruleset:index"), "label": "Règles des instances"},
            {"url": self.get_back_url(), "label": str(self.object)},
            {"url": "", "label": self.label},
        ]

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        lines = context["form"].lines
        durations = [str(line["minutes"].value() or "") for line in lines]
        length = timedelta(
            minutes=sum(min(parse_pk(duration) or 0, MAX_ITEM_MINUTES) for duration in durations)
        )
        return context | {"lines": lines, "length": format_agenda_duration(length)}


def rearrange_rows(data: QueryDict) -> list[dict]:
    """Return the submitted rows after applying the button pressed.

    The button's value is "haut-2" (up), "bas-2" (down), "retirer-2" (remove) or "ajouter" (add).
    """
    row_count = min(parse_pk(data.get(f"{FORMSET_PREFIX}-TOTAL_FORMS")) or 0, MAX_ROWS)
    lines = [
        {name: data.get(f"{FORMSET_PREFIX}-{position}-{name}", "") for name in AGENDA_ITEM_FIELDS}
        | {"expects_documents": f"{FORMSET_PREFIX}-{position}-expects_documents" in data}
        for position in range(row_count)
    ]
    action, _, position = data["ranger"].partition("-")
    if action == "ajouter":
        return [*lines, {"kind": ItemKind.DISCUSSION}]
    position = parse_pk(position)
    if position is None or position >= row_count:
        return lines
    line = lines.pop(position)
    if action != "retirer":
        lines.insert(max(position + (-1 if action == "haut" else 1), 0), line)
    return lines
