"""Staff actions on failed or uncertain messages, individually or in bulk."""

from __future__ import annotations

from django import forms
from django.db.models import QuerySet
from django.http import Http404
from django.shortcuts import get_object_or_404, redirect
from django.views.generic import View
from wagtail.admin import messages as notices
from wagtail.admin.views.generic import PermissionCheckedMixin

from cms.backoffice.transitions import ActionView, TransitionView
from cms.core.errors import BusinessRuleError
from cms.mail import kinds, preview, services
from cms.mail.models import Message, State

#: A night without a mail server can leave hundreds of uncertain messages. The oldest are listed first.
MAX_MESSAGES_PER_PAGE = 200


class MessageActionView(TransitionView):
    """The base view of a staff action on one message. The service checks that it is still allowed."""

    permission_required = "resolve"
    service = None
    states = ()

    @classmethod
    def is_possible(cls, record: Message) -> bool:
        return record.state in cls.states

    def perform(self, data: dict) -> Message:
        try:
            return type(self).service(message=self.object, user=self.request.user)
        except services.MessageActionError as error:
            raise BusinessRuleError(str(error)) from None


class ResendView(MessageActionView):
    slug, label, icon = "renvoyer", "Renvoyer", "resubmit"
    states = (State.UNCERTAIN, State.REJECTED)
    service = services.resend
    is_primary = True
    success_message = "l’e-mail va être renvoyé."

    @classmethod
    def is_possible(cls, record):
        return super().is_possible(record) and not record.is_body_erased

    def get_consequences(self):
        if self.object.state == State.UNCERTAIN:
            return [
                "L’e-mail sera renvoyé à l’identique.",
                "S’il était déjà arrivé, la personne peut le recevoir deux fois.",
            ]
        return ["L’e-mail sera renvoyé à la même adresse."]


class MarkDeliveredView(MessageActionView):
    slug, label, icon = "marquer-remis", "Marquer comme délivré", "check"
    states = (State.UNCERTAIN,)
    service = services.mark_delivered
    success_message = "l’e-mail est marqué comme délivré."

    def get_consequences(self):
        return ["L’e-mail sera marqué comme délivré : il ne sera pas renvoyé."]


class CancelView(MessageActionView):
    slug, label, icon = "annuler", "Annuler l’envoi", "cross"
    states = (State.QUEUED, State.CLAIMED)
    service = services.cancel
    is_destructive = True
    success_message = "l’envoi est annulé."

    @classmethod
    def is_possible(cls, record):
        return super().is_possible(record) and record.kind not in kinds.get_warning_codes()

    def get_consequences(self):
        return ["L’e-mail ne sera pas envoyé."]


class UncertainMessagesForm(forms.Form):
    """The form that selects uncertain messages and the bulk action to apply to them."""

    actions = {"renvoyer": services.resend, "marquer-remis": services.mark_delivered}

    chosen = forms.ModelMultipleChoiceField(
        Message.objects.all(), error_messages={"required": "Cochez au moins un e-mail."}
    )
    action = forms.ChoiceField(choices=[(name, name) for name in actions])


class UncertainMessagesView(ActionView):
    """The list of messages whose delivery is uncertain, with bulk actions."""

    model = Message
    permission_required = "resolve"
    label = page_title = "E-mails à vérifier"
    header_icon = "warning"
    form_class = UncertainMessagesForm
    template_name = "backoffice/mail/uncertain.html"

    def get_uncertain_messages(self) -> QuerySet[Message]:
        return Message.objects.filter(state=State.UNCERTAIN).defer("html").order_by("pk")

    def get_context_data(self, **kwargs):
        uncertain = self.get_uncertain_messages()
        extra_context = {
            "emails": uncertain[:MAX_MESSAGES_PER_PAGE],
            "count": uncertain.count(),
            "max_per_page": MAX_MESSAGES_PER_PAGE,
        }
        return super().get_context_data(**kwargs) | extra_context

    def form_valid(self, form):
        service, count, errors = UncertainMessagesForm.actions[form.cleaned_data["action"]], 0, []
        for message in form.cleaned_data["chosen"]:
            try:
                service(message=message, user=self.request.user)
                count += 1
            except services.MessageActionError as error:
                errors.append(f"« {message} » ({message.address}) : {error}")
        if count:
            plural = (
                "vont être renvoyés"
                if form.cleaned_data["action"] == "renvoyer"
                else "sont marqués comme délivrés"
            )
            singular = "va être renvoyé" if plural == "vont être renvoyés" else "est marqué comme délivré"
            summary = f"1 e-mail {singular}." if count == 1 else f"{count} e-mails {plural}."
            notices.success(self.request, summary)
        for error_text in errors:
            notices.warning(self.request, error_text)
        return redirect(self.request.path)


class MessagePreviewView(PermissionCheckedMixin, View):
    """The HTML body of a message, for the iframe on its detail page. A confidential message gives 404."""

    model = Message
    permission_required = "view"

    def get(self, request, pk):
        message = get_object_or_404(Message, pk=pk)
        if message.is_secret or not message.html:
            raise Http404
        return preview.make_preview_response(message)
