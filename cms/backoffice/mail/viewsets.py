"""The « Messages envoyés » viewset: the list of e-mails, and the detail page with its delivery history."""

from __future__ import annotations

from dataclasses import dataclass

import django_filters
from django import forms
from django.urls import path, reverse
from django.utils import timezone
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column, DateColumn
from wagtail.admin.widgets import AdminDateInput
from wagtail.permissions import policy_registry

from cms.backoffice.display import StatusColumn, link_to_record
from cms.backoffice.mail.actions import (
    CancelView,
    MarkDeliveredView,
    MessagePreviewView,
    ResendView,
)
from cms.backoffice.mail.tones import get_message_tone
from cms.backoffice.views.inspection import (
    FieldsSection,
    Notice,
    RecordInspectView,
    TimelineEvent,
    TimelineSection,
)
from cms.backoffice.viewsets import RecordViewSet
from cms.mail import kinds, preview
from cms.mail.models import Message, State
from cms.mail.refusals import describe_outage

CHECKBOXES = forms.CheckboxSelectMultiple
TONES = {"accepted": "good", "delivered": "good", "rejected": "bad", "bounced": "bad", "uncertain": "bad"}


def get_message_kind_label(message: Message) -> str:
    return kinds.get_kind_label(message.kind)


class MessageFilterSet(WagtailFilterSet):
    state = django_filters.MultipleChoiceFilter(label="Statut", choices=State, widget=CHECKBOXES)
    kind = django_filters.ChoiceFilter(label="Type d’e-mail", choices=kinds.choices, empty_label="Tous")
    since = django_filters.DateFilter(
        label="Créé à partir du", field_name="created_at", lookup_expr="date__gte", widget=AdminDateInput
    )
    until = django_filters.DateFilter(
        label="Créé jusqu’au", field_name="created_at", lookup_expr="date__lte", widget=AdminDateInput
    )

    class Meta:
        model = Message
        fields: list[str] = []


@dataclass
class EmailPreviewSection:
    """A section of a detail page that shows an HTML e-mail in a sandboxed iframe."""

    url: str
    heading: str = "Aperçu de l’e-mail"
    sandbox: str = preview.SANDBOX
    template_name = "cms/backoffice/mail/email_preview.html"


class MessageInspectView(RecordInspectView):
    def get_summary(self):
        return f"{self.object.get_state_display()} · {self.object.address}"

    def get_notices(self):
        message = self.object
        texts = []
        if Message.objects.blocked().filter(pk=message.pk).exists():
            texts.append(
                "Une erreur technique empêche l’envoi de cet e-mail. Prévenez la personne qui héberge le "
                "site. L’e-mail est conservé et partira automatiquement une fois l’erreur corrigée."
            )
        if message.state == State.QUEUED and (outage := describe_outage()):
            texts.append(f"{outage} Cet e-mail est conservé, et son envoi sera retenté automatiquement.")
        if message.state == State.UNCERTAIN:
            texts.append(
                "L’envoi a été interrompu avant la réponse du serveur : l’e-mail n’est peut-être pas "
                "arrivé. Il ne sera pas renvoyé automatiquement."
            )
        if message.state in (State.UNCERTAIN, State.REJECTED) and message.is_body_erased:
            texts.append(
                "Le texte de cet e-mail confidentiel a été effacé : il ne peut pas être renvoyé. "
                + kinds.get_resend_advice(message.kind)
            )
        return [Notice(text) for text in texts]

    def get_sections(self):
        fields_section = self.build_fields_section(
            "E-mail",
            [
                ("Destinataire", "address"),
                ("Fiche", self.get_recipient_link),
                ("Expéditeur", "sender"),
                ("Type d’e-mail", get_message_kind_label),
                ("Créé le", "created_at"),
                ("Envoi à partir du", "not_before"),
                ("Tentatives", "attempts"),
                ("Réponse du serveur", lambda message: f"{message.smtp_code or ''} {message.reply}".strip()),
                (
                    "Pièces jointes",
                    lambda message: [file.name for file in message.get_attachments().defer("content")],
                ),
            ],
        )
        history = TimelineSection("Historique", self.get_history(), "L’e-mail est en attente d’envoi.")
        return [fields_section, history, *self.get_body_sections()]

    def get_recipient_link(self, message: Message) -> str:
        """Return a link to the recipient's record, or "" if there is none or the user may not view it."""
        model = message.recipient_type.model_class() if message.recipient_type else None
        if model is None:
            return ""
        policy = policy_registry.get_by_type(model)
        if not policy or not policy.user_has_any_permission(self.request.user, ["add", "change", "view"]):
            return ""
        record = model._default_manager.filter(pk=message.recipient_id).first()
        return link_to_record(record) if record else ""

    def get_history(self) -> list[TimelineEvent]:
        """Return the timeline entries of the delivery history, newest first."""
        events = self.object.events.select_related("user").order_by("-created_at", "-pk")
        history = []
        for event in events:
            byline = f"{timezone.localtime(event.created_at):%d/%m/%Y %H:%M}"
            if event.user:
                byline += f" par {event.user}"
            history.append(
                TimelineEvent(
                    on=timezone.localdate(event.created_at),
                    label=event.get_kind_display(),
                    details=[event.detail] if event.detail else [],
                    byline=byline,
                    tone=TONES.get(event.kind, ""),
                )
            )
        return history

    def get_body_sections(self) -> list[FieldsSection | EmailPreviewSection]:
        """Return the sections that show the body, or a placeholder if the message is confidential."""
        message = self.object
        if message.is_secret:
            return [FieldsSection("Texte", [("Texte", "Ce texte est confidentiel et n’est pas affiché.")])]
        text = FieldsSection("Version texte", [("Texte", message.text)] if message.text else [])
        if not message.html:
            return [text]
        url = reverse(self.viewset.get_url_name("preview"), args=[message.pk])
        return [EmailPreviewSection(url), text]


class MessageViewSet(RecordViewSet):
    model = Message
    icon = "mail"
    add_enabled = edit_enabled = False
    inspect_view_class = MessageInspectView
    filterset_class = MessageFilterSet
    search_fields = ("address", "subject")
    search_order = None
    transitions = (ResendView, MarkDeliveredView, CancelView)
    list_display = [
        "__str__",
        Column("address", label="Destinataire", sort_key="address"),
        Column("kind", label="Type d’e-mail", accessor=get_message_kind_label, classname="bo-wide"),
        DateColumn("created_at", label="Créé le", sort_key="created_at", classname="bo-wide"),
        StatusColumn(
            "state",
            label="Statut",
            accessor="get_state_display",
            tone=get_message_tone,
        ),
    ]
    export = [
        ("Créé le", "created_at"),
        ("Destinataire", "address"),
        ("Type d’e-mail", get_message_kind_label),
        ("Objet", "subject"),
        ("Statut", "get_state_display"),
        ("Tentatives", "attempts"),
        ("Réponse du serveur", "reply"),
    ]

    def get_queryset(self, request):
        # The HTML body is large, and only the detail page needs it.
        return Message.objects.defer("html")

    def get_urlpatterns(self):
        preview_pattern = path(
            "mise-en-forme/<int:pk>/", self.construct_view(MessagePreviewView), name="preview"
        )
        return [*super().get_urlpatterns(), preview_pattern]


messages = MessageViewSet()
