"""Actions on a decision: its candidates before the vote, its follow-up after."""

from functools import partial

from django.urls import reverse
from django.utils.functional import cached_property

from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.meeting_state import is_action_allowed
from association.governance.models import Ballot, ItemKind, Meeting, Resolution
from association.governance.votes.backoffice import forms
from association.governance.votes.services import resolutions
from cms.backoffice.transitions import TransitionView

State = Resolution.State
PASSED_STATES = (State.ADOPTED, State.PROCLAIMED)


class ResolutionActionView(TransitionView):
    service_argument = "resolution"


class ElectionActionView(ResolutionActionView):
    @classmethod
    def is_possible(cls, resolution):
        meeting = resolution.item.meeting
        return (
            resolution.is_election
            and resolution.state == State.PREPARED
            and is_action_allowed(meeting, MeetingAction.PREPARE_VOTE)
        )


class AddCandidateView(ElectionActionView):
    slug, label, icon = "candidat", "Ajouter un candidat", "user"
    is_primary = True
    form_class = forms.CandidateForm
    service = staticmethod(resolutions.add_candidate)
    success_message = "la candidature est enregistrée."
    consequences = ["Son nom est proposé au prochain tour. Aucun e-mail n’est envoyé."]

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"resolution": self.object}


class WithdrawCandidateView(ElectionActionView):
    slug, label, icon = "desistement", "Retirer un candidat", "cross"
    form_class = forms.WithdrawCandidateForm
    success_message = "la candidature est retirée."

    @classmethod
    def is_possible(cls, resolution):
        """Require a candidate who has not withdrawn. Listings prefetch the candidates."""
        remaining = (candidate for candidate in resolution.candidates.all() if not candidate.withdrawn)
        return super().is_possible(resolution) and any(remaining)

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"resolution": self.object}

    def perform(self, data):
        return resolutions.withdraw_candidate(candidate=data["candidate"], user=self.request.user)


class BeforeVoteActionView(ResolutionActionView):
    @classmethod
    def is_possible(cls, resolution):
        """Allow the action until the resolution is put to the vote. Listings prefetch the ballots."""
        voted = any(ballot.state != Ballot.State.VOID for ballot in resolution.ballots.all())
        prepared = resolution.state == State.PREPARED and not voted
        return prepared and is_action_allowed(resolution.item.meeting, MeetingAction.PREPARE_VOTE)


class EditResolutionTextView(BeforeVoteActionView):
    slug, label, icon = "modifier", "Modifier le texte", "edit"
    form_class = forms.ResolutionTextForm
    success_message = "le texte est modifié."

    def get_consequences(self):
        number = self.object.written_votes.valid().count()
        return [f"Les votes par correspondance sur ce texte ({number}) ne compteront plus."] if number else []

    def get_initial(self):
        return {"text": self.object.text}

    def perform(self, data):
        return resolutions.reword(resolution=self.object, text=data["text"], user=self.request.user)


class WithdrawResolutionView(BeforeVoteActionView):
    slug, label, icon = "retirer", "Retirer du vote", "circle-xmark"
    service = staticmethod(resolutions.withdraw)
    is_destructive = True
    success_message = "ce texte ne sera pas voté."
    consequences = ["Le texte ne sera pas mis aux voix. Sa fiche et son historique sont conservés."]


class AssignFollowUpView(ResolutionActionView):
    slug, label, icon = "suivi", "Désigner un responsable", "user"
    is_primary = True
    form_class = forms.DecisionFollowUpForm
    service = staticmethod(resolutions.assign_follow_up)
    success_message = "le suivi est enregistré."
    consequences = [
        "La décision figure parmi les décisions à exécuter jusqu’à ce qu’elle soit marquée comme exécutée."
    ]

    @classmethod
    def is_possible(cls, resolution):
        return resolution.state in PASSED_STATES and resolution.done_on is None

    def get_initial(self):
        return {"owner": self.object.owner_id, "due_on": self.object.due_on}


class MarkCarriedOutView(ResolutionActionView):
    slug, label, icon = "faite", "Marquer comme exécutée", "check"
    service = staticmethod(resolutions.mark_implemented)
    success_message = "la décision est marquée comme exécutée à la date d’aujourd’hui."

    @classmethod
    def is_possible(cls, resolution):
        return resolution.state in PASSED_STATES and resolution.done_on is None


class MarkNotCarriedOutView(ResolutionActionView):
    slug, label, icon = "a-faire", "Marquer comme non exécutée", "rotate"
    service = staticmethod(partial(resolutions.mark_implemented, done=False))
    success_message = "la décision est de nouveau à exécuter."

    @classmethod
    def is_possible(cls, resolution):
        return resolution.done_on is not None


class PrepareVoteView(TransitionView):
    """The base view for an action on a meeting that creates a resolution, then shows its detail page."""

    model = Meeting
    template_name = "backoffice/governance/prepare_vote.html"
    #: The kind of agenda item that the vote must come under.
    item_kind = None

    @classmethod
    def is_possible(cls, meeting):
        return is_action_allowed(meeting, MeetingAction.PREPARE_VOTE)

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"meeting": self.object}

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "lacking": self.missing_item_message,
            "agenda_url": reverse("meeting:ordre-du-jour", args=[self.object.pk]),
        }

    def get_consequences(self):
        return [] if self.missing_item_message else super().get_consequences()

    @cached_property
    def missing_item_message(self) -> str:
        """Return why no vote can be prepared if the agenda has no item of this kind, else ""."""
        if self.object.items.filter(kind=self.item_kind).exists():
            return ""
        message = f"Aucun point de l’ordre du jour n’est de nature « {self.item_kind.label} »"
        if is_action_allowed(self.object, MeetingAction.PREPARE):
            return f"{message} : ajoutez-en un, ou changez la nature de l’un d’eux."
        return (
            f"{message}, et la convocation est déjà envoyée : seuls les points annoncés peuvent être votés."
        )

    def get_detail_url(self, record):
        return record.get_backoffice_url()


class PrepareTextView(PrepareVoteView):
    slug, label, icon = "resolution", "Préparer une résolution", "form"
    item_kind = ItemKind.DECISION
    form_class = forms.PrepareResolutionForm
    success_message = "le texte est prêt à être mis aux voix, quand son point sera abordé."
    consequences = ["Le texte est modifiable jusqu’au vote. La convocation annonce le point, sans ce texte."]

    def perform(self, data):
        return resolutions.prepare_resolution(item=data["item"], text=data["text"], user=self.request.user)


class PrepareElectionView(PrepareVoteView):
    slug, label, icon = "election", "Préparer une élection", "group"
    item_kind = ItemKind.ELECTION
    form_class = forms.ElectionForm
    success_message = "l’élection est préparée. Ajoutez maintenant les candidats."
    consequences = ["Les sièges cochés sont pourvus par un même scrutin."]

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"everything": "tous" in self.request.GET}

    def perform(self, data):
        return resolutions.prepare_election(**data, user=self.request.user)


RESOLUTION_ACTION_VIEWS = (
    AddCandidateView,
    AssignFollowUpView,
    MarkCarriedOutView,
    EditResolutionTextView,
    WithdrawCandidateView,
    WithdrawResolutionView,
    MarkNotCarriedOutView,
)
