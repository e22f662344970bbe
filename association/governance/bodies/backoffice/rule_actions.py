"""Actions on the rules of a body: prepare, write, adopt or discard a version, and correct its date."""

from django.urls import reverse
from django.utils.functional import cached_property

from association.governance.bodies.backoffice import rule_forms as forms
from association.governance.bodies.rules.statutes import Statutes
from association.governance.bodies.rules.wording import build_chapters, compare_statutes
from association.governance.bodies.services import statutes as services
from association.governance.bodies.services.proposed_bodies import PROPOSED_RULES_NOTE
from association.governance.meetings.services.participants import get_weights_by_college
from association.governance.models import RuleSet
from association.membership.models import College
from cms.backoffice.transitions import ActionView, TransitionView


class CreateDraftView(ActionView):
    """The action that creates a draft rule set for a body chosen from a list."""

    model = RuleSet
    label = "Préparer une version"
    permission_required = "add"
    form_class = forms.CreateDraftForm
    success_message = "la version est prête à être modifiée."
    consequences = [
        "La nouvelle version reprend les règles en vigueur : modifiez seulement celles qui changent.",
        "Elle ne s’appliquera qu’après son adoption.",
    ]

    def get_initial(self):
        return {"body": self.request.GET.get("body")}

    def perform(self, data):
        return services.draft_rules(body=data["body"], user=self.request.user)

    def get_detail_url(self, record):
        return reverse("ruleset:modifier", args=[record.pk])


class RuleSetActionView(TransitionView):
    """The base view for an action on a rule set."""

    def get_initial(self):
        return {
            "read_as": services.get_rule_set_fingerprint(self.object),
            "effective_on": self.object.effective_on,
            "adopted_by": self.object.adopted_by,
        }

    def get_changes(self, statutes: Statutes) -> list | None:
        """Return the changes from the previous version, or None for the first rules of a body."""
        before = services.get_previous_rule_set(self.object)
        return compare_statutes(services.load_statutes(before), statutes) if before else None


class EditDraftView(RuleSetActionView):
    """The page that edits a version that no meeting has used. « Relire » previews it unsaved."""

    slug = "modifier"
    label = "Modifier les règles"
    icon = "edit"
    button_label = "Enregistrer les règles"
    form_class = forms.DraftRuleSetForm
    template_name = "association/governance/bodies/backoffice/edit_rules.html"
    success_message = "les règles sont enregistrées."

    guard = staticmethod(services.check_is_unused)
    edits_record = True

    @classmethod
    def is_next_step(cls, rule_set):
        return not rule_set.adopted or rule_set.adopted_by == PROPOSED_RULES_NOTE

    def get_consequences(self):
        if self.object.adopted:
            return [
                "Ces règles s’appliquent dès leur enregistrement. Elles restent modifiables tant qu’aucune "
                "séance n’est convoquée."
            ]
        return ["Cette version ne s’appliquera qu’une fois sa date d’effet fixée."]

    @cached_property
    def colleges(self) -> list[College]:
        return list(College.objects.all())

    def get_form_kwargs(self):
        voices = get_weights_by_college(self.object, self.colleges)
        types = services.get_type_vote_weights(self.object)
        extra = {"instance": self.object, "colleges": self.colleges, "voices": voices, "types": types}
        return super().get_form_kwargs() | extra

    def post(self, request, *args, **kwargs):
        if "relire" not in request.POST:
            return super().post(request, *args, **kwargs)
        return self.render_to_response(self.get_context_data(form=self.get_form()))

    def perform(self, data):
        return services.change_rules(rule_set=self.object, user=self.request.user, **self.form.values())

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs) | {"changes": None}
        form = context["form"]
        chapters_by_key = {}
        readable = not form.is_bound or form.is_valid()
        if readable:
            if form.is_bound:
                statutes = form.statutes()
            else:
                statutes = services.load_statutes(self.object, colleges=self.colleges)
            chapters_by_key = {chapter.key: chapter for chapter in build_chapters(statutes)}
            context["changes"] = self.get_changes(statutes)
        groups = [(group, chapters_by_key.get(group.key)) for group in form.groups()]
        return context | {"readable": readable, "groups": groups}


class AdoptRuleSetView(RuleSetActionView):
    """The action that gives a version its date: it adopts a draft, or corrects an adopted version."""

    slug = "adopter"
    label = "Fixer la date d’effet"
    icon = "check"
    permission_required = "adopt"
    form_class = forms.AdoptRuleSetForm
    template_name = "association/governance/bodies/backoffice/adopt.html"
    success_message = "la version est adoptée à cette date."
    consequences = [
        "Ces règles remplacent les précédentes à partir de la date choisie. Elles restent modifiables tant "
        "qu’aucune séance ne les applique.",
        "Elles s’appliquent aux séances en préparation prévues à partir de cette date. Les séances déjà "
        "convoquées conservent leurs règles.",
    ]

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "changes": self.get_changes(services.load_statutes(self.object))
        }

    def perform(self, data):
        return services.adopt_rules(
            rule_set=self.object,
            effective_on=data["effective_on"],
            adopted_by=data["adopted_by"],
            seen_as=data["read_as"],
            user=self.request.user,
        )


class DiscardDraftRuleSetView(RuleSetActionView):
    slug = "abandonner"
    label = "Abandonner cette version"
    icon = "bin"
    guard = staticmethod(services.check_is_draft)
    is_destructive = True
    service = staticmethod(services.discard_rules)
    service_argument = "rule_set"
    success_message = "la version en préparation est abandonnée."
    consequences = [
        "La version en préparation sera supprimée. Les règles en vigueur restent inchangées.",
        "L’auteur et la date de l’abandon sont conservés dans l’historique.",
    ]

    def get_detail_url(self, record):
        """Return the URL of the listing, because the draft has been deleted."""
        return reverse("ruleset:index")

    def get_back_url(self):
        return reverse("ruleset:inspect", args=[self.object.pk])


RULE_SET_ACTION_VIEWS = (EditDraftView, AdoptRuleSetView, DiscardDraftRuleSetView)
