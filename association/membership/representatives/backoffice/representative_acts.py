"""The acts on representatives: what each page says will happen."""

from association.membership.representatives.backoffice import representative_forms as forms
from association.membership.representatives.models import Representative
from association.membership.representatives.services.representatives import representatives
from association.people.backoffice import term_acts

IN_SPACE = "voit cette organisation dans son espace et peut proposer des modifications."
WARNED = "Le titulaire en place aujourd’hui, s’il y en a un, en est prévenu par e-mail."


class DesignateView(term_acts.DesignateView):
    model, terms = Representative, representatives
    label = "Désigner un représentant"
    form_class = forms.DesignateForm
    done_message = "la désignation est enregistrée."

    def consequences(self):
        return [
            f"À partir de ce jour, la personne {IN_SPACE}",
            "Une organisation a un titulaire à la fois, et autant de suppléants qu’il en faut.",
            WARNED,
            "La personne désignée ne reçoit aucun message\u00a0: prévenez-la.",
        ]


class ReplaceView(term_acts.ReplaceView):
    terms = representatives
    label = "Remplacer le titulaire"
    form_class = forms.ReplaceForm
    done_message = "le nouveau titulaire est enregistré."

    def consequences(self):
        return [
            f"{self.object.person} cesse d’être titulaire le jour choisi, et le nouveau l’est ce jour-là.",
            "Un suppléant qui devient titulaire cesse d’être suppléant.",
            f"Le nouveau titulaire {IN_SPACE}",
            WARNED,
        ]


class EndView(term_acts.EndView):
    terms = representatives
    form_class = forms.EndForm

    def consequences(self):
        said = [
            f"{self.object.person} représente l’organisation jusqu’à la veille, et ne la voit plus ensuite "
            "dans son espace.",
            "La ligne reste dans l’histoire de l’organisation.",
        ]
        if self.object.kind == Representative.Kind.HOLDER:
            said.append("L’organisation n’a plus de titulaire, tant qu’un autre n’est pas désigné.")
        return [*said, WARNED]


class CorrectView(term_acts.CorrectView):
    terms = representatives
    form_class = forms.CorrectForm
    instead = "remplacez le titulaire ou terminez la ligne."

    def consequences(self):
        changes = "Si cela change qui représente l’organisation, son titulaire en est prévenu par e-mail."
        return [*super().consequences(), changes]


TRANSITIONS = (ReplaceView, EndView, CorrectView)
