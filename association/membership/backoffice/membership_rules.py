"""The « Règles d’adhésion » settings page, which sets the texts that a member must sign."""

from collections.abc import Iterable

from django import forms
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html
from wagtail import hooks
from wagtail.admin import messages

from association.membership.models import FoundingText, MembershipRules
from association.membership.rules.founding_texts import TextKind, get_missing_requirements
from association.membership.rules.lifecycle import Status
from association.membership.services import membership_rules as services
from cms.backoffice.breadcrumbs import TopLevelPageMixin
from cms.backoffice.transitions import ActionView
from cms.core.french import format_count, format_list


class MembershipRulesForm(forms.ModelForm):
    required_texts = forms.MultipleChoiceField(
        label="Textes à signer pour être membre",
        choices=TextKind,
        required=False,
        widget=forms.CheckboxSelectMultiple,
        help_text="Après son admission. Ne cochez rien si la décision d’admission suffit.",
    )

    class Meta:
        model = MembershipRules
        fields = ["required_texts"]

    def __init__(self, *args, **kwargs):
        """Offer the texts that exist, and those that are already required."""
        super().__init__(*args, **kwargs)
        kinds = {
            *FoundingText.objects.values_list("kind", flat=True),
            *MembershipRules.current().required_texts,
        }
        field = self.fields["required_texts"]
        field.choices = [(kind, label) for kind, label in TextKind.choices if kind in kinds]
        if not kinds:
            field.help_text = format_html(
                'Aucun : la décision d’admission suffit. Pour faire signer un texte, <a href="{}">ajoutez-le '
                "aux textes fondateurs</a>.",
                reverse("foundingtext:add"),
            )


class MembershipRulesView(TopLevelPageMixin, ActionView):
    """The form for the membership rules.

    A change that affects no membership is saved at once. Otherwise the page lists the organisations that
    would gain or lose membership, and saves when the form is submitted again.
    """

    model = MembershipRules
    label = "Règles d’adhésion"
    page_title = label
    header_icon = "group"
    permission_required = "change"
    form_class = MembershipRulesForm
    template_name = "association/membership/backoffice/rules.html"
    #: The kinds of required text whose consequences are being previewed.
    previewed = None

    def get_initial(self):
        return {"required_texts": MembershipRules.current().required_texts}

    def get_back_url(self):
        return self.request.path

    def form_valid(self, form):
        texts = form.cleaned_data["required_texts"]
        if self.request.POST.get("seen") != get_preview_marker(texts):
            self.previewed = texts
            if self.effects:
                return self.render_to_response(self.get_context_data(form=form))
        services.change_rules(user=self.request.user, **form.cleaned_data)
        messages.success(self.request, "Les règles d’adhésion sont enregistrées.")
        return redirect(self.get_back_url())

    @cached_property
    def effects(self):
        return services.preview_rule_change(self.previewed)

    def get_consequences(self):
        if self.previewed is None:
            return []
        joining = len(self.effects.joining)
        leaving = len(self.effects.leaving)
        sentences = ["Les modifications ne sont pas encore enregistrées."]
        if joining:
            sentences.append(
                f"{format_count(joining, 'organisation')} en plus parmi les membres, y compris sur le site "
                "public."
            )
        if leaving:
            added = set(self.previewed) - set(MembershipRules.current().required_texts)
            lacking = format_list(get_missing_requirements(Status.ADMITTED, added))
            sentences.append(
                f"{format_count(leaving, 'organisation')} en moins parmi les membres, y compris sur le site "
                f"public, tant que leur dossier n’a pas {lacking}."
            )
        return sentences

    def get_context_data(self, **kwargs):
        changes = (("Devient membre", self.effects.joining), ("N’est plus membre", self.effects.leaving))
        rows = []
        seen = ""
        if self.previewed is not None:
            for change, members in changes:
                rows += [[str(member), change] for member in members]
            seen = get_preview_marker(self.previewed)
        return super().get_context_data(**kwargs) | {
            "headings": ("Organisation", "Changement"),
            "rows": rows,
            "seen": seen,
        }


def get_preview_marker(texts: Iterable[str]) -> str:
    """Return the hidden value that the form posts back to identify the texts that were previewed."""
    return " ".join(texts) or "none"


@hooks.register("before_edit_setting")
def edit_membership_rules(request, instance):
    """Serve MembershipRulesView in place of Wagtail's edit view for this setting, at the same URL."""
    if isinstance(instance, MembershipRules):
        return MembershipRulesView.as_view()(request)
    return None
