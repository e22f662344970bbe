"""The actions on the amounts actually received: one person enters them, and another reviews them."""

from django.utils.functional import cached_property

from cms.backoffice.transitions import TransitionView
from training.charter.backoffice import forms
from training.charter.backoffice.content_approval import ContentApprovalView
from training.charter.services import received


class RecordReceivedView(TransitionView):
    slug = "recu"
    label = "Saisir les montants reçus"
    icon = "edit"
    form_class = forms.ReceivedAmountsForm
    guard = staticmethod(received.check_can_record)
    success_message = "les montants reçus sont enregistrés."

    @cached_property
    def lines(self):
        return received.get_year_register_lines(self.object)

    def get_form_kwargs(self):
        can_ask_signer = received.can_ask_signer(self.object, self.request.user)
        signer = self.object.signatory if can_ask_signer else ""
        return super().get_form_kwargs() | {"lines": self.lines, "signer": signer}

    def get_initial(self):
        return self.object.received | self.object.received_pending | {"source": self.object.received_source}

    def get_consequences(self):
        if not self.lines:
            return ["Aucun financement n’est déclaré dans ce dossier."]
        if self.object.is_self_declared and not any(line.industry for line in self.lines):
            return ["Ces montants seront publiés au registre des financements."]
        return [
            "Une autre personne devra relire ces montants avant leur publication.",
            "Ils seront alors pris en compte dans la part des entreprises, avec les montants prévus.",
        ]

    def perform(self, data):
        source = data.pop("source")
        ask_signer = data.pop("ask_signer", False)
        return received.record_received_amounts(
            charter=self.object, received=data, source=source, ask_signer=ask_signer, user=self.request.user
        )


class ReviewReceivedView(ContentApprovalView):
    slug = "relire-recu"
    label = "Relire les montants reçus"
    icon = "glasses"
    permission_required = "review"
    is_primary = True
    form_class = forms.ReviewReceivedForm
    guard = staticmethod(received.check_has_pending_amounts)
    success_message = "la relecture des montants est enregistrée."

    @classmethod
    def is_available(cls, user, charter):
        return super().is_available(user, charter) and charter.received_noted_by_id != user.pk

    @property
    def content(self):
        return self.object.received_pending

    def get_consequences(self):
        charter = self.object
        sentences = received.describe_pending_amounts(charter)
        author = charter.received_noted_by or "un compte supprimé"
        return [*sentences, f"Saisi par {author}. Justificatif : {charter.received_source}"]

    def perform(self, data):
        return received.review_received_amounts(
            charter=self.object,
            agrees=data["agrees"] == "yes",
            expected_checksum=data["seen"],
            user=self.request.user,
        )
