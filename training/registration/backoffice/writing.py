"""« Écrire », from the list of registrations and from one of them."""

from typing import Any

from django import forms
from django.db.models import QuerySet

from association.correspondence.backoffice import WriteView
from association.correspondence.entry_points import ListWriteView, RecordWriteView
from association.correspondence.forms import WriteForm
from association.correspondence.models import Correspondence
from association.correspondence.services import Draft
from cms.core.french import format_count
from training.registration.mail_audiences import PARTICIPANTS
from training.registration.models import Registration
from training.registration.rules.lifecycle import State
from training.registration.services.staff_messages import UndeclaredCompanyError, send_to_participants


class ParticipantsWriteForm(WriteForm):
    """A message, with a confirmation that is only shown once the message was refused."""

    confirms_companies = forms.BooleanField(
        label="Je confirme que les entreprises citées ne paient et n’offrent rien.",
        required=False,
        widget=forms.HiddenInput,
    )

    def __init__(self, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        if self.data.get("confirms_companies"):
            self.show_confirmation()

    def show_confirmation(self) -> None:
        self.fields["confirms_companies"].widget = forms.CheckboxInput()


class BaseParticipantsWriteView(WriteView):
    """« Écrire », under the funding charter.

    Those who only manage events do not see the addresses, and can reuse only their own messages.
    """

    audience = PARTICIPANTS
    form_class = ParticipantsWriteForm

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        self.shows_addresses = self.writer.has_perm("registration.view_registration")
        return super().get_context_data(**kwargs)

    def get_reusable_messages(self) -> QuerySet[Correspondence]:
        own = Correspondence.objects.sent().filter(author=self.writer, audience=self.audience.code)
        return super().get_reusable_messages() | own

    def send(self, draft: Draft, form: Any) -> Correspondence:
        is_confirmed = form.cleaned_data["confirms_companies"]
        try:
            return send_to_participants(draft=draft, confirms_companies=is_confirmed, user=self.writer)
        except UndeclaredCompanyError:
            form.show_confirmation()
            raise


class WriteToParticipantsView(BaseParticipantsWriteView, ListWriteView):
    """« Écrire », for the people of the list, whose status, ticket and workshop filters it shows."""

    label = "Écrire aux inscrits"
    template_name = "training/registration/backoffice/write.html"

    def get_page_subtitle(self) -> str:
        return str(self.index.session or "")

    def get_warnings(self) -> list[str]:
        count = self.get_listed_records().filter(state__in=State.withdrawn()).count()
        if not count or "state" in self.request.GET:
            return []
        return [f"Annulations et refus compris dans cette liste : {format_count(count, 'inscription')}."]


class WriteToParticipantView(BaseParticipantsWriteView, RecordWriteView):
    @classmethod
    def is_possible(cls, record: Registration) -> bool:
        return record.person is not None and record.person.preferred_email is not None
