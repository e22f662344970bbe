"""The « Propositions » back-office views, where staff review change proposals field by field."""

from dataclasses import dataclass, field

import django_filters
from django import forms
from django.contrib import messages
from django.db.models import Case, IntegerField, Value, When
from django.shortcuts import redirect
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column

from association.membership.confirmations.proposal_fields import (
    CONTACTS_FIELD_NAME,
    format_proposal_value,
    get_proposal_field_label,
    sort_field_names,
)
from association.membership.confirmations.rules import hash_proposed_changes
from association.membership.confirmations.services import proposals as services
from association.membership.models import ChangeProposal
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, tone_by
from cms.backoffice.filters import CHECKBOXES
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.inspection import RecordInspectView
from cms.backoffice.viewsets import RecordViewSet

POSTAL_ADDRESS_FIELDS = {"street", "address_extra", "postcode", "city"}


@dataclass
class ProposalChangesSection:
    """The detail page section that shows the proposed values beside the current ones."""

    heading: str
    waiting: bool
    rows: list = field(default_factory=list)
    template_name = "association/membership/confirmations/backoffice/changes.html"


def get_change_rows(proposal: ChangeProposal) -> list[dict[str, object]]:
    """Return one template row per proposed field, with its old, current and new values and its status."""
    return [
        {
            "field": line.field,
            "label": get_proposal_field_label(line.field),
            "old": format_proposal_value(line.field, line.old),
            "now": format_proposal_value(line.field, line.now),
            "new": format_proposal_value(line.field, line.new),
            "conflict": line.is_conflict,
            "done": line.is_done,
            "accepted": line.field in proposal.accepted,
        }
        for line in services.get_proposed_changes(proposal)
    ]


class AnswerProposalForm(forms.Form):
    """The answer to a proposal. `seen` is a hash of the values shown, to detect a concurrent change."""

    seen = forms.CharField(widget=forms.HiddenInput)
    answer = forms.CharField(
        label="Réponse au représentant",
        max_length=1000,
        widget=forms.Textarea(attrs={"rows": 3}),
        help_text="Elle lui sera envoyée par e-mail.",
    )


class AcceptProposalForm(AnswerProposalForm):
    accepted = forms.MultipleChoiceField(widget=forms.CheckboxSelectMultiple)

    def __init__(self, *args, choices, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["accepted"].choices = choices
        self.fields["accepted"].required = bool(choices)
        self.fields["accepted"].error_messages["required"] = (
            "Cochez les modifications à accepter, ou refusez toute la proposition."
        )
        self.fields["answer"].required = False
        self.fields["answer"].help_text += " Obligatoire si une modification n’est pas cochée."


class BaseAnswerProposalView(TransitionView):
    """The base view for accepting or declining a pending proposal. It displays each proposed change."""

    permission_required = "decide"
    template_name = "association/membership/confirmations/backoffice/decide.html"
    success_message = "la réponse est enregistrée."
    guard = staticmethod(services.check_pending)

    @property
    def seen(self) -> str:
        return hash_proposed_changes(services.get_proposed_changes(self.object))

    def get_initial(self):
        return super().get_initial() | {"seen": self.seen}

    def form_valid(self, form):
        if form.cleaned_data["seen"] != self.seen:
            messages.warning(
                self.request,
                "La proposition ou la fiche a été modifiée entre-temps. Votre décision n’a pas été "
                "enregistrée : vérifiez les nouvelles valeurs.",
            )
            return redirect(self.request.path)
        return super().form_valid(form)

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        form = context["form"]
        return context | {
            "proposal": self.object,
            "rows": get_change_rows(self.object),
            "accepted": form["accepted"] if "accepted" in form.fields else None,
            "has_error_notice": bool(form.non_field_errors()) or form.has_error("accepted"),
        }

    def perform(self, data):
        return services.decide(
            proposal=self.object,
            accepted=data.get("accepted", []),
            seen=data["seen"],
            answer=data["answer"],
            user=self.request.user,
        )


class AcceptProposalView(BaseAnswerProposalView):
    slug = "accepter"
    label = "Accepter"
    icon = "check"
    form_class = AcceptProposalForm
    is_primary = True

    def get_form_kwargs(self):
        choices = [(name, get_proposal_field_label(name)) for name in sort_field_names(self.object.values)]
        return super().get_form_kwargs() | {"choices": choices}

    def get_initial(self):
        """Tick every field, except those that would overwrite a value changed since the proposal."""
        lines = services.get_proposed_changes(self.object)
        return super().get_initial() | {"accepted": [line.field for line in lines if not line.is_conflict]}

    def get_consequences(self):
        if not self.object.values:
            return ["Ce message est marqué comme traité. L’organisation reçoit votre réponse par e-mail."]
        sentences = [
            "Les modifications cochées sont enregistrées sur la fiche, y compris sur le site public.",
            (
                "Le représentant reçoit un e-mail avec les modifications acceptées et refusées, et votre "
                "réponse."
            ),
        ]
        if CONTACTS_FIELD_NAME in self.object.values:
            sentences.append(
                "Chaque contact qui a un rôle reçoit ses e-mails et a accès à la page de l’adhérent."
            )
        if "postcode" in self.object.values:
            sentences.append("Le département est mis à jour d’après le code postal.")
        if POSTAL_ADDRESS_FIELDS & self.object.values.keys() and self.object.organisation.has_position:
            sentences.append(
                "La position sur la carte n’est pas mise à jour : corrigez-la ensuite sur la fiche."
            )
        return sentences


class DeclineProposalView(BaseAnswerProposalView):
    slug = "refuser"
    label = "Refuser"
    icon = "cross"
    form_class = AnswerProposalForm
    is_destructive = True
    consequences = ["La fiche ne change pas. Le représentant reçoit votre réponse par e-mail."]

    @classmethod
    def is_possible(cls, record: ChangeProposal) -> bool:
        return bool(record.values) and super().is_possible(record)


class ProposalInspectView(RecordInspectView):
    def get_summary(self):
        return self.object.get_state_display()

    def get_header_title(self):
        return str(self.object.organisation)

    def get_sections(self):
        waiting = self.object.is_waiting
        sections = [
            self.build_fields_section(
                "Proposition", ["organisation", "proposed_by", "proposed_at", "comment"]
            ),
            self.build_fields_section("Réponse", ["state", "answer", "decided_by", "decided_at"]),
        ]
        if rows := get_change_rows(self.object):
            heading = "Modifications proposées" if waiting else "Modifications examinées"
            sections.append(ProposalChangesSection(heading, waiting, rows))
        return sections


class ProposalFilterSet(WagtailFilterSet):
    state = django_filters.MultipleChoiceFilter(
        label="Statut", choices=ChangeProposal.State, widget=CHECKBOXES
    )

    class Meta:
        model = ChangeProposal
        fields: list[str] = []


def format_author(proposal: ChangeProposal) -> str:
    return str(proposal.proposed_by or "Page de l’adhérent")


def format_changed_fields(proposal: ChangeProposal) -> str:
    labels = [get_proposal_field_label(name) for name in sort_field_names(proposal.values)]
    return ", ".join(labels) or "message au réseau"


get_proposal_tone = tone_by(
    "state",
    warning=[ChangeProposal.State.WAITING],
    success=[ChangeProposal.State.ACCEPTED, ChangeProposal.State.PARTLY],
    danger=[ChangeProposal.State.DECLINED],
)


class ProposalViewSet(RecordViewSet):
    """The viewset where staff read and answer the proposals that representatives make in Mon espace."""

    model = ChangeProposal
    icon = "clipboard-list"
    add_enabled = False
    edit_enabled = False
    inspect_view_class = ProposalInspectView
    filterset_class = ProposalFilterSet
    search_fields = ("organisation__search_text",)
    ordering = ("rank", "-proposed_at", "-pk")
    transitions = (AcceptProposalView, DeclineProposalView)
    form_fields = []
    list_display = [
        "organisation",
        Column("what", label="Modifications proposées", accessor=format_changed_fields, classname="bo-wide"),
        Column("proposed_by", label="Proposée par", accessor=format_author, classname="bo-wide"),
        AbsoluteDateColumn("proposed_at", label="Date", sort_key="proposed_at"),
        StatusColumn(
            "get_state_display",
            label="Statut",
            sort_key="state",
            tone=get_proposal_tone,
        ),
    ]
    export = [
        ("Référence", "organisation.reference"),
        ("Organisation", "organisation.display_name"),
        ("Modifications proposées", format_changed_fields),
        ("Proposée par", "proposed_by"),
        ("Proposée le", "proposed_at"),
        ("Statut", "get_state_display"),
        ("Décidée par", "decided_by"),
        ("Décidée le", "decided_at"),
        ("Réponse", "answer"),
    ]

    def get_queryset(self, request):
        """Annotate `rank`, so that pending proposals are listed first."""
        first = When(state=ChangeProposal.State.WAITING, then=Value(0))
        return ChangeProposal.objects.select_related("organisation", "proposed_by", "decided_by").annotate(
            rank=Case(first, default=Value(1), output_field=IntegerField())
        )


proposal_viewset = ProposalViewSet()
