"""« Remplacer un lien »: a convocation was forwarded, or lost."""

from django import forms

from association.governance.meetings.backoffice.acts import OnMeeting
from association.governance.meetings.rules.meetings import Act
from association.governance.meetings.services.link_replacement import replace_links


class ParticipantForm(forms.Form):
    participant = forms.ModelChoiceField(label="Membre ou invité", queryset=None, empty_label="Choisir")

    def __init__(self, *args, meeting, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["participant"].queryset = meeting.participants.with_names().exclude(invited_at=None)


class ReplaceLinkView(OnMeeting):
    slug, label, icon = "remplacer-un-lien", "Remplacer un lien de convocation", "link"
    act = Act.GIVE_PROXY
    form_class = ParticipantForm
    service = staticmethod(replace_links)
    done_message = "le lien est remplacé."
    outcome = [
        "Les liens déjà envoyés à ses représentants pour cette séance ne servent plus, même transférés.",
        "La personne convoquée, et le suppléant s’il est attendu, en reçoivent un nouveau à l’adresse de "
        "leur fiche\u00a0: si quelqu’un d’autre la lit, faites-la d’abord corriger.",
        "La réponse, le pouvoir ou l’arrivée déjà notés restent\u00a0: vérifiez-les avec elle.",
    ]

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"meeting": self.object}
