"""Staff actions on failed or uncertain messages, individually or in bulk."""

from __future__ import annotations

from django.http import Http404
from django.shortcuts import get_object_or_404
from django.views.generic import View

from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.mail import preview, services
from cms.mail.models import Message, State


class MessageActionView(TransitionView):
    """The base view of a staff action on one message, or on each of a selection."""

    permission_required = "resolve"
    service_argument = "message"
    allows_bulk = True


class ResendView(MessageActionView):
    slug = "renvoyer"
    label = "Renvoyer"
    icon = "resubmit"
    service = staticmethod(services.resend)
    guard = staticmethod(services.check_can_resend)
    is_primary = True
    success_message = "l’e-mail va être renvoyé."

    def get_consequences(self):
        if self.object.state == State.UNCERTAIN:
            return [
                "L’e-mail sera renvoyé à l’identique.",
                "S’il était déjà arrivé, la personne peut le recevoir deux fois.",
            ]
        return ["L’e-mail sera renvoyé à la même adresse."]


class MarkDeliveredView(MessageActionView):
    slug = "marquer-remis"
    label = "Marquer comme délivré"
    icon = "check"
    service = staticmethod(services.mark_delivered)
    guard = staticmethod(services.check_uncertain)
    success_message = "l’e-mail est marqué comme délivré."
    consequences = ["L’e-mail sera marqué comme délivré : il ne sera pas renvoyé."]


class CancelView(MessageActionView):
    slug = "annuler"
    label = "Annuler l’envoi"
    icon = "cross"
    service = staticmethod(services.cancel)
    guard = staticmethod(services.check_can_cancel)
    is_destructive = True
    success_message = "l’envoi est annulé."
    consequences = ["L’e-mail ne sera pas envoyé."]


class MessagePreviewView(PermissionCheckedMixin, View):
    """The HTML body of a message, for the iframe on its detail page. A confidential message gives 404."""

    model = Message
    permission_required = "view"

    def get(self, request, pk):
        message = get_object_or_404(Message, pk=pk)
        if message.is_secret or not message.html:
            raise Http404
        return preview.make_preview_response(message)
