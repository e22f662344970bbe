"""Actions on a decision: its candidates before the vote, its follow-up after."""

from functools import partial

from django.urls import reverse
from django.utils.functional import cached_property

from association.governance.meetings.backoffice.actions import MeetingActionView
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.meeting_state import is_action_allowed
from association.governance.models import ItemKind
from association.governance.votes.backoffice import forms
from association.governance.votes.services import resolutions
from association.governance.votes.services.written_votes import is_written_voting_open
from cms.backoffice.transitions import TransitionView


class ResolutionActionView(TransitionView):
    service_argument = "resolution"


class AddCandidateView(ResolutionActionView):
    slug = "candidat"
    label = "Ajouter un candidat"
    icon = "user"
    guard = staticmethod(resolutions.check_takes_candidates)
    is_primary = True
    form_class = forms.CandidateForm
    service = staticmethod(resolutions.add_candidate)
    success_message = "la candidature est enregistrée."
    consequences = ["Son nom est proposé au prochain tour. Aucun e-mail n’est envoyé."]

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"resolution": self.object}


class WithdrawCandidateView(ResolutionActionView):
    slug = "desistement"
    label = "Retirer un candidat"
    icon = "cross"
    guard = staticmethod(resolutions.check_has_candidates)
    form_class = forms.WithdrawCandidateForm
    success_message = "la candidature est retirée."

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"resolution": self.object}

    def perform(self, data):
        return resolutions.withdraw_candidate(candidate=data["candidate"], user=self.request.user)


class EditResolutionTextView(ResolutionActionView):
    slug = "modifier"
    label = "Modifier le texte"
    icon = "edit"
    guard = staticmethod(resolutions.check_unvoted)
    form_class = forms.ResolutionTextForm
    success_message = "le texte est modifié."
    edits_record = True

    def get_consequences(self):
        warning = self.object.amendment_warning
        if not warning:
            return ["Aucun e-mail n’est envoyé."]
        if is_written_voting_open(self.object.item.meeting):
            return [warning, "Un e-mail invite à voter de nouveau les seuls membres qui avaient voté."]
        return [warning]

    def get_initial(self):
        return {"text": self.object.text}

    def perform(self, data):
        return resolutions.reword(resolution=self.object, text=data["text"], user=self.request.user)


class WithdrawResolutionView(ResolutionActionView):
    slug = "retirer"
    label = "Retirer du vote"
    icon = "circle-xmark"
    guard = staticmethod(resolutions.check_unvoted)
    service = staticmethod(resolutions.withdraw)
    is_destructive = True
    success_message = "ce texte ne sera pas voté."
    consequences = ["Le texte ne sera pas mis aux voix. Sa fiche et son historique sont conservés."]

    def get_consequences(self):
        return list(filter(None, [*self.consequences, self.object.amendment_warning]))


class AssignFollowUpView(ResolutionActionView):
    slug = "suivi"
    label = "Désigner un responsable"
    icon = "user"
    guard = staticmethod(resolutions.check_to_carry_out)
    form_class = forms.DecisionFollowUpForm
    service = staticmethod(resolutions.assign_follow_up)
    success_message = "le suivi est enregistré."
    consequences = [
        "La décision figure parmi les décisions à exécuter jusqu’à ce qu’elle soit marquée comme exécutée."
    ]
    edits_record = True

    def get_initial(self):
        return {"owner": self.object.owner_id, "due_on": self.object.due_on}


class MarkCarriedOutView(ResolutionActionView):
    slug = "faite"
    label = "Marquer comme exécutée"
    icon = "check"
    guard = staticmethod(resolutions.check_to_carry_out)
    service = staticmethod(resolutions.mark_implemented)
    success_message = "la décision est marquée comme exécutée à la date d’aujourd’hui."

    @classmethod
    def is_next_step(cls, resolution):
        return bool(resolution.due_on or resolution.owner_id)


class MarkNotCarriedOutView(ResolutionActionView):
    slug = "a-faire"
    label = "Marquer comme non exécutée"
    icon = "rotate"
    guard = staticmethod(resolutions.check_carried_out)
    service = staticmethod(partial(resolutions.mark_implemented, done=False))
    success_message = "la décision est de nouveau à exécuter."


class PrepareElectionView(MeetingActionView):
    """The action on a meeting that creates an election, then shows its detail page."""

    slug = "election"
    label = "Préparer une élection"
    icon = "group"
    meeting_action = MeetingAction.PREPARE_VOTE
    form_class = forms.ElectionForm
    template_name = "association/governance/votes/backoffice/prepare_vote.html"
    success_message = "l’élection est préparée. Ajoutez maintenant les candidats."

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"meeting": self.object, "everything": "tous" in self.request.GET}

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "missing_item_message": self.missing_item_message,
            "agenda_url": reverse("meeting:ordre-du-jour", args=[self.object.pk]),
        }

    def get_consequences(self):
        return [] if self.missing_item_message else ["Les sièges cochés sont pourvus par un même scrutin."]

    @cached_property
    def missing_item_message(self) -> str:
        """Return why no election can be prepared if the agenda announces none, else ""."""
        if self.object.items.filter(kind=ItemKind.ELECTION).exists():
            return ""
        message = "Aucun point de l’ordre du jour n’est de nature « Élection »"
        if is_action_allowed(self.object, MeetingAction.PREPARE):
            return f"{message} : ajoutez-en un, ou changez la nature de l’un d’eux."
        return (
            f"{message}, et la convocation est déjà envoyée : seuls les points annoncés peuvent être votés."
        )

    def perform(self, data):
        return resolutions.prepare_election(**data, user=self.request.user)

    def get_detail_url(self, record):
        return record.get_backoffice_url()


RESOLUTION_ACTION_VIEWS = (
    AddCandidateView,
    AssignFollowUpView,
    MarkCarriedOutView,
    EditResolutionTextView,
    WithdrawCandidateView,
    WithdrawResolutionView,
    MarkNotCarriedOutView,
)
