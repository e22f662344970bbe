"""The actions that staff have on any campaign, and on any of its requests."""

from __future__ import annotations

from functools import cached_property
from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from wagtail.admin import messages

from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import ActionView
from cms.core.dated import today
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.french import format_count
from cms.requests import services
from cms.requests.backoffice.base import CampaignMixin
from cms.requests.kinds import Action, RequestKind
from cms.requests.models import Request

REMINDER_RULE = "Un même e-mail rappelle à chacun toutes les réponses qu’il doit, une fois par jour au plus."


class CampaignActionView(CampaignMixin, ActionView):
    """The base of the actions. `check()` decides both whether the button shows and whether the page opens."""

    slug: str
    url_name: str
    action: Action
    changes_requests = True

    @classmethod
    def check(cls, kind: RequestKind, record: Any) -> None:
        services.check_campaign_action(kind, record, cls.action)

    def get_record(self) -> Any:
        return self.campaign

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        back_url = self.get_back_url()
        refusal = get_refusal(self.check, self.kind, self.get_record())
        # A form that was filled in comes back with the refusal of the service, and loses nothing.
        if refusal and not (request.method == "POST" and self.get_form().fields):
            messages.warning(request, refusal)
            return redirect(back_url)
        return super().dispatch(request, *args, **kwargs)

    @property
    def arguments(self) -> dict[str, Any]:
        return {"kind": self.kind, "campaign": self.campaign, "user": self.request.user}

    def get_back_url(self) -> str:
        return self.kind.get_campaign_url(self.campaign)

    def get_page_subtitle(self) -> str:
        return str(self.campaign)

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        campaign = {"url": self.get_back_url(), "label": self.kind.label}
        return [*self.breadcrumbs_items, campaign, {"url": "", "label": self.label}]


class RemindView(CampaignActionView):
    slug = "relancer"
    url_name = "remind"
    label = "Relancer"
    template_name = "cms/requests/backoffice/recipients.html"
    success_message = "la relance est enregistrée."

    @classmethod
    def check(cls, kind: RequestKind, record: Any) -> None:
        if not kind.get_rows(record).filter(kind.get_awaited_filter()).exists():
            raise BusinessRuleError("Aucune réponse n’est attendue.")

    @cached_property
    def requests(self) -> list[Request]:
        requests = self.kind.get_requests(self.campaign).order_by(*self.kind.name_lookups)
        return services.get_requests_to_remind(self.kind, requests)

    def get_consequences(self) -> list[str]:
        consequences = [f"{format_count(len(self.requests), 'destinataire')} à relancer.", REMINDER_RULE]
        awaited = self.kind.get_rows(self.campaign).filter(self.kind.get_awaited_filter())
        if skipped := awaited.count() - len(self.requests):
            consequences.append(f"Sans adresse, ou déjà un e-mail aujourd’hui : {skipped}.")
        return consequences

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        recipients = self.kind.get_recipients(self.requests)
        rows = [(self.kind.get_subject(request), recipients[request.pk]) for request in self.requests]
        return super().get_context_data(**kwargs) | {"recipients": rows}

    def perform(self, data: dict[str, Any]) -> None:
        services.remind(**self.arguments)


class AskNewcomersView(CampaignActionView):
    slug = "nouveaux"
    url_name = "ask_newcomers"
    label = "Envoyer aux nouveaux arrivants"
    success_message = "la demande est étendue aux nouveaux arrivants."

    @classmethod
    def check(cls, kind: RequestKind, record: Any) -> None:
        if not services.is_open(kind, record):
            raise BusinessRuleError(services.CLOSED_MESSAGE)
        if not services.build_missing_requests(kind, record):
            raise BusinessRuleError("Tous les destinataires ont déjà reçu cette demande.")

    def get_consequences(self) -> list[str]:
        count = len(services.build_missing_requests(self.kind, self.campaign))
        return [f"La demande est envoyée à {format_count(count, 'destinataire')} de plus."]

    def perform(self, data: dict[str, Any]) -> None:
        services.ask(**self.arguments)


class DeadlineForm(forms.Form):
    due_on = DatePickerField("Nouvelle date limite", help_text="Date incluse.")


class MoveDeadlineView(CampaignActionView):
    slug = "date-limite"
    url_name = "move_deadline"
    label = "Changer la date limite"
    action = Action.MOVE_DEADLINE
    form_class = DeadlineForm
    success_message = "la date limite est changée."
    consequences = [
        "Ceux qui n’ont pas répondu en sont prévenus par e-mail. Les relances suivent cette date."
    ]

    def get_initial(self) -> dict[str, Any]:
        return {"due_on": services.get_deadline(self.kind, self.campaign)}

    def perform(self, data: dict[str, Any]) -> None:
        services.move_deadline(**self.arguments, **data)


class CloseView(CampaignActionView):
    slug = "clore"
    url_name = "close"
    label = "Clore"
    action = Action.CLOSE
    success_message = "la demande est close."
    consequences = ["Les réponses et les relances sont arrêtées. Les réponses reçues sont conservées."]

    def perform(self, data: dict[str, Any]) -> None:
        services.close(**self.arguments)


class ReopenView(CampaignActionView):
    slug = "rouvrir"
    url_name = "reopen"
    label = "Rouvrir"
    action = Action.REOPEN
    success_message = "la demande est rouverte."

    def get_consequences(self) -> list[str]:
        if self.campaign.due_on < today() and not self.kind.accepts_late_answers:
            return ["La date limite est passée : changez-la ensuite, pour que l’on puisse répondre."]
        return ["Les liens déjà envoyés permettent à nouveau de répondre. Personne n’est prévenu."]

    def perform(self, data: dict[str, Any]) -> None:
        services.reopen(**self.arguments)


class RequestActionView(CampaignActionView):
    """The base of the actions on one request. Their `check()` makes no query, since each row calls it."""

    @classmethod
    def check(cls, kind: RequestKind, record: Any) -> None:
        services.check_request_action(record, cls.action)

    @cached_property
    def asked(self) -> Request:
        return get_object_or_404(self.kind.get_requests(), pk=self.kwargs["pk"])

    def get_record(self) -> Request:
        return self.asked

    def get_campaign_key(self) -> int:
        return self.kind.get_campaign(self.asked).pk

    def get_page_subtitle(self) -> str:
        subject = self.kind.get_subject(self.asked)
        return f"{subject} · {self.campaign}" if subject else str(self.campaign)


class NoteAnswerView(RequestActionView):
    slug = "noter"
    url_name = "note"
    label = "Noter la réponse"
    action = Action.NOTE_ANSWER
    success_message = "la réponse est enregistrée."
    consequences = ["Pour une réponse donnée par téléphone, en réunion ou sur papier. Votre nom y figure."]

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        own_url = self.kind.get_note_url(self.asked)
        if own_url != request.path:
            return redirect(own_url)
        return super().dispatch(request, *args, **kwargs)

    def get_form(self, form_class: type[forms.BaseForm] | None = None) -> forms.BaseForm:
        form = self.kind.get_form(self.asked, **self.get_form_kwargs())
        form.fields["noted_on"] = DatePickerField("Date de la réponse", initial=today)
        return form

    def perform(self, data: dict[str, Any]) -> None:
        values = {name: value for name, value in data.items() if name != "noted_on"}
        user = self.request.user
        services.record_answer(request=self.asked, values=values, on=data["noted_on"], noted_by=user)


class RemindOneView(RequestActionView):
    slug = "relancer"
    url_name = "remind_one"
    label = "Relancer"
    success_message = "la relance est enregistrée."
    consequences = [REMINDER_RULE]

    @classmethod
    def check(cls, kind: RequestKind, record: Any) -> None:
        services.check_is_awaited(record)
        if record.sent_on == today():
            raise BusinessRuleError("Un e-mail lui a déjà été envoyé aujourd’hui.")

    def perform(self, data: dict[str, Any]) -> None:
        services.remind(**self.arguments, only=self.asked)


class RecipientForm(forms.Form):
    address = forms.EmailField(
        label="Adresse e-mail",
        max_length=254,
        required=False,
        help_text="Laissez vide pour revenir aux destinataires habituels.",
    )


class ChangeRecipientView(RequestActionView):
    slug = "changer"
    url_name = "change_recipient"
    label = "Changer de destinataire"
    action = Action.CHANGE_RECIPIENT
    form_class = RecipientForm
    success_message = "le destinataire est changé."
    consequences = [
        "La demande et ses relances vont à cette adresse. Les liens déjà envoyés sont désactivés."
    ]

    def get_initial(self) -> dict[str, Any]:
        return {"address": self.asked.address}

    def perform(self, data: dict[str, Any]) -> None:
        services.change_recipient(request=self.asked, user=self.request.user, **data)


class WithdrawView(RequestActionView):
    slug = "retirer"
    url_name = "withdraw"
    label = "Retirer"
    button_label = "Retirer la demande"
    action = Action.WITHDRAW
    success_message = "la demande est retirée."
    consequences = ["Sa réponse n’est plus attendue, et son lien est désactivé. Aucun e-mail n’est envoyé."]

    def perform(self, data: dict[str, Any]) -> None:
        services.withdraw(request=self.asked, user=self.request.user)


class RestoreView(RequestActionView):
    slug = "redemander"
    url_name = "restore"
    label = "Redemander"
    success_message = "la réponse est à nouveau attendue."
    consequences = ["La demande lui est envoyée par e-mail."]

    @classmethod
    def check(cls, kind: RequestKind, record: Any) -> None:
        services.check_can_restore(record)

    def perform(self, data: dict[str, Any]) -> None:
        services.restore(request=self.asked, user=self.request.user)


CAMPAIGN_ACTIONS = (RemindView, AskNewcomersView, MoveDeadlineView, CloseView, ReopenView)
REQUEST_ACTIONS = (NoteAnswerView, RemindOneView, ChangeRecipientView, WithdrawView, RestoreView)
