"""Actions on a decision: its text before the vote, its follow-up after."""

from functools import partial

from association.governance.votes.backoffice import forms
from association.governance.votes.services import resolutions
from association.governance.votes.services.written_votes import is_written_voting_open
from cms.backoffice.transitions import TransitionView


class ResolutionActionView(TransitionView):
    service_argument = "resolution"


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


RESOLUTION_ACTION_VIEWS = (
    AssignFollowUpView,
    MarkCarriedOutView,
    EditResolutionTextView,
    WithdrawResolutionView,
    MarkNotCarriedOutView,
)
