"""Testing, sending and scheduling from the page editor of an issue.

The buttons of the « Test et envoi » panel submit the editor's own form, so Wagtail saves the draft first.
"""

from collections import Counter
from collections.abc import Sequence
from functools import cached_property
from typing import Any, cast
from urllib.parse import urlencode

from django import forms
from django.contrib.messages import get_messages
from django.core.exceptions import ValidationError
from django.core.validators import validate_email
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect
from django.urls import path, reverse
from django.utils import timezone
from django.utils.html import format_html
from wagtail import hooks
from wagtail.admin import messages
from wagtail.admin.action_menu import PublishMenuItem, SubmitForModerationMenuItem
from wagtail.models import Page

from association.people.models import User
from cms.backoffice.fields import DateTimeField
from cms.backoffice.mail.local_mailbox import warn_if_emails_not_sent
from cms.backoffice.models import SavedList
from cms.core.errors import BusinessRuleError
from cms.core.french import format_large_count, format_thousands, french_date
from cms.mail.transports import is_sending_disabled
from newsletter.audiences.backoffice.list_picker import (
    HIDDEN_COUNT_MESSAGE,
    SavedListsField,
    build_exclusion_field,
    describe_representatives,
    format_creation_help,
)
from newsletter.audiences.models import MailingList
from newsletter.audiences.services.recipients import (
    Recipient,
    describe_kinds,
    get_candidates,
    get_mailing_lists,
    gets_public_page,
)
from newsletter.audiences.services.saved_lists import select_lists
from newsletter.issues.backoffice import IssueActionView, get_issue_edit_url
from newsletter.issues.editor_actions import SEND_PERMISSION
from newsletter.issues.models import SCHEDULED_ISSUE_MESSAGE, IssuePage, Newsletter
from newsletter.issues.preflight import run_preflight_checks
from newsletter.sending.models import Campaign
from newsletter.sending.rules import MIN_SIZE_FOR_FIRST_BATCH, describe_audience, describe_publication
from newsletter.sending.services.campaign_actions import send_issue
from newsletter.sending.services.past_campaigns import count_previous_recipients
from newsletter.sending.services.preparing import (
    check_resending_allowed,
    exclude_previous_recipients,
    is_count_hidden,
)
from newsletter.sending.services.preview_emails import send_test_issue

#: A test e-mail is meant for a few colleagues.
MAX_TEST_RECIPIENTS = 10
NO_MAIL_SERVER_MESSAGE = "Aucun serveur d’e-mail n’est configuré : personne ne recevra réellement ce numéro."


class SendingForm(forms.Form):
    """Form for the audience and the time of a campaign."""

    scheduled_at = DateTimeField(
        label="Date d’envoi",
        required=False,
        widget=forms.DateTimeInput({"type": "datetime-local"}, format="%Y-%m-%dT%H:%M"),
        help_text="Laissez vide pour envoyer maintenant.",
    )

    def __init__(self, *args: Any, newsletter: Newsletter, user: User, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.lists = get_mailing_lists(newsletter)
        self.recipients_field = SavedListsField(
            user=user,
            ticked=self.get_ticked("recipients"),
            first_choices=[(mailing_list.value, mailing_list.label) for mailing_list in self.lists],
            label="Destinataires",
            help_text=format_html(
                "Les cases s’additionnent : pour n’écrire qu’à une liste, décochez les autres. "
                "Personne ne reçoit deux e-mails. {}",
                format_creation_help(user),
            ),
            error_messages={
                "required": "Cochez au moins une case dans « Destinataires ».",
                "invalid_choice": "Les destinataires proposés ont changé : vérifiez les cases cochées.",
            },
        )
        self.excluded_field = build_exclusion_field(user, self.get_ticked("excluded"))
        self.fields |= {"recipients": self.recipients_field, "excluded": self.excluded_field}

    def get_ticked(self, name: str) -> list[object]:
        if self.is_bound:
            return forms.CheckboxSelectMultiple().value_from_datadict(self.data, self.files, name) or []
        return self.initial.get(name, [])

    def get_chosen_lists(self) -> list[MailingList]:
        return [value for value in self.lists if value in self.cleaned_data["recipients"]]

    def get_saved_lists(self) -> list[SavedList]:
        return self.recipients_field.get_lists(self.cleaned_data["recipients"])

    def get_excluded_lists(self) -> list[SavedList]:
        return self.excluded_field.get_lists(self.cleaned_data["excluded"])

    def clean_scheduled_at(self):
        scheduled_at = self.cleaned_data["scheduled_at"]
        if scheduled_at and scheduled_at <= timezone.now():
            raise ValidationError("Choisissez une date et une heure à venir.")
        return scheduled_at


class TestRecipientsForm(forms.Form):
    test_to = forms.CharField(
        label="Adresses de test",
        max_length=1000,
        help_text="Séparez les adresses e-mail par des virgules.",
        error_messages={"required": "Indiquez au moins une adresse de test."},
    )

    def clean_test_to(self):
        addresses = self.cleaned_data["test_to"].replace(";", ",").replace(",", " ").split()
        for address in addresses:
            try:
                validate_email(address)
            except ValidationError:
                raise ValidationError(f"« {address} » n’est pas une adresse e-mail.") from None
        if len(addresses) > MAX_TEST_RECIPIENTS:
            raise ValidationError(f"Un test peut être envoyé à {MAX_TEST_RECIPIENTS} personnes au plus.")
        return list(dict.fromkeys(addresses))


@hooks.register("construct_page_action_menu", order=1)
def remove_publish_actions(items, request, context):
    """Offer no way to publish an issue that has never been on the site: sending decides."""
    page = context.get("page")
    if isinstance(page, IssuePage) and not page.has_been_on_site():
        others = [
            item for item in items if not isinstance(item, PublishMenuItem | SubmitForModerationMenuItem)
        ]
        items[:] = sorted(others, key=lambda item: item.name != "action-save-draft")


@hooks.register("before_edit_page")
def protect_scheduled_issue(request: HttpRequest, page: Page) -> HttpResponse | None:
    if isinstance(page, IssuePage) and page.is_reserved_to_senders(request.user):
        messages.warning(request, SCHEDULED_ISSUE_MESSAGE)
        return redirect("wagtailadmin_explore", page.get_parent().pk)
    return None


@hooks.register("after_edit_page", order=-1)
def handle_sending_buttons(request: HttpRequest, page: Page) -> HttpResponse | None:
    """Send a test or open the confirmation of sending, once the draft is saved."""
    button = request.POST.get("sending_action")
    if not (button and isinstance(page, IssuePage) and request.user.has_perm(SEND_PERMISSION)):
        return None
    list(get_messages(request))  # This discards Wagtail's message about the draft.
    if button == "test":
        form = TestRecipientsForm(request.POST)
    else:
        form = SendingForm(request.POST, newsletter=page.newsletter, user=cast(User, request.user))
    query = _encode_choices(request.POST)
    if not form.is_valid():
        messages.error(request, " ".join(error for errors in form.errors.values() for error in errors))
    elif button == "test":
        started_at = timezone.now()
        addresses = form.cleaned_data["test_to"]
        send_test_issue(issue=page, user=request.user, to=addresses)
        state = "a été préparé pour" if is_sending_disabled() else "est en cours d’envoi à"
        messages.success(request, f"Un test {state} {', '.join(addresses)}.")
        warn_if_emails_not_sent(request, since=started_at)
    elif blockers := [problem.text for problem in run_preflight_checks(page) if problem.is_blocking]:
        messages.error(request, " ".join(["Ce numéro ne peut pas encore partir.", *blockers]))
    else:
        return redirect(f"{reverse('issue_send', args=[page.pk])}?{query}")
    return redirect(f"{get_issue_edit_url(page)}?{query}")


def _encode_choices(data: QueryDict) -> str:
    """Return the audience and the time as a query string, which carries them from one screen to the next."""
    lists = {name: data.getlist(name) for name in ("recipients", "excluded")}
    return urlencode(lists | {"scheduled_at": data.get("scheduled_at", "")}, doseq=True)


def _describe_counts(candidates: Sequence[Recipient], previous_count: int) -> list[str]:
    kinds = Counter(item.kind for item in candidates if not item.exclusion_reason)
    exclusions = Counter(item.exclusion_reason for item in candidates if item.exclusion_reason)
    sentences = [
        describe_kinds(kinds),
        *(f"Exclus, {reason} : {format_thousands(count)}." for reason, count in exclusions.most_common()),
    ]
    if previous_count:
        people = format_large_count(previous_count, "personne", "personnes")
        sentences.append(f"Le numéro précédent a été envoyé à {people}.")
    if kinds.total() >= MIN_SIZE_FOR_FIRST_BATCH:
        sentences.append(
            "Quelques personnes le recevront d’abord, les autres dix minutes après, pour vous laisser le "
            "temps de repérer une erreur."
        )
    return sentences


class SendIssueView(IssueActionView):
    """Confirmation of sending or scheduling, for the audience and the time in the query string."""

    model = Campaign
    permission_required = "approve"
    form_class = SendingForm
    icon = "mail"
    template_name = "newsletter/sending/backoffice/confirm.html"
    #: Why the issue cannot be sent as chosen, which `get_consequences()` finds out.
    refusal = ""

    @property
    def label(self):
        return "Programmer l’envoi" if self.request.GET.get("scheduled_at") else "Envoyer maintenant"

    @property
    def success_message(self):
        return "l’envoi est programmé." if self.form.cleaned_data["scheduled_at"] else "l’envoi est lancé."

    @cached_property
    def draft(self) -> IssuePage:
        return self.issue.get_latest_revision_as_object()

    def get_form_kwargs(self):
        return {"data": self.request.GET, "newsletter": self.draft.newsletter, "user": self.request.user}

    def get_back_url(self):
        return f"{super().get_back_url()}?{_encode_choices(self.request.GET)}#envoi"

    def get_detail_url(self, record):
        return get_issue_edit_url(record)

    def describe_readers(self, *, is_public: bool) -> list[str]:
        """Return the sentences that say who will be able to read the issue online."""
        if is_public and self.issue.get_view_restrictions().exists():
            return [
                "La page de ce numéro est réservée, mais sa newsletter est ouverte à tous : "
                "n’importe quel abonné pourra le lire."
            ]
        if not is_public and self.issue.live:
            return [
                "La page déjà publiée de ce numéro ne change pas : l’e-mail contient un lien privé pour le "
                "lire en ligne."
            ]
        return [describe_publication(is_public=is_public)]

    def get_consequences(self):
        form = self.get_form()
        if not form.is_valid():
            self.refusal = " ".join(error for errors in form.errors.values() for error in errors)
            return []
        draft = self.draft
        user = self.request.user
        saved_lists = form.get_saved_lists()
        excluded_lists = form.get_excluded_lists()
        lists = form.get_chosen_lists()
        scheduled_at = form.cleaned_data["scheduled_at"]
        names = [*(mailing_list.label for mailing_list in lists), *map(str, saved_lists)]
        try:
            check_resending_allowed(draft, user)
            selection = select_lists(saved_lists, excluded_lists, user=user)
            selected = get_candidates(draft.newsletter, selection, lists=lists)
            candidates = exclude_previous_recipients(draft, selected)
        except BusinessRuleError as error:
            self.refusal = str(error)
            return []
        when = f"le {french_date(scheduled_at, 'j F Y à H:i')}" if scheduled_at else "maintenant"
        subject = f"« {draft.subject or draft.title} »"
        audience = [
            f"Cible : {describe_audience(names, list(map(str, excluded_lists)))}.",
            *describe_representatives(selection),
        ]
        is_hidden = is_count_hidden(draft, selection, user)
        if is_hidden:
            sentences = [f"{subject} partira {when}.", *audience, HIDDEN_COUNT_MESSAGE]
        else:
            number = sum(not recipient.exclusion_reason for recipient in candidates)
            previous = count_previous_recipients(draft, lists, saved_lists, excluded_lists, user=user)
            sentences = [
                f"{format_large_count(number, 'personne recevra', 'personnes recevront')} {subject} {when}.",
                *audience,
                *_describe_counts(candidates, previous),
            ]
        if draft.newsletter.sending_hours == Newsletter.SendingHours.OFFICE:
            sentences.append("L’envoi n’a lieu que du lundi au vendredi, entre 8 h et 19 h.")
        is_public = gets_public_page(draft.newsletter, lists)
        sentences += self.describe_readers(is_public=is_public)
        if is_public and draft.go_live_at and draft.go_live_at > (scheduled_at or timezone.now()):
            sentences.append("Il sera publié avant sa date de mise en ligne, qui sera effacée.")
        if earlier := self.issue.campaigns.filter(state=Campaign.State.SCHEDULED).first():
            day = french_date(earlier.scheduled_at, "j F Y à H:i")
            sentences.append(f"L’envoi déjà programmé le {day} sera annulé.")
        if is_sending_disabled():
            sentences.append(NO_MAIL_SERVER_MESSAGE)
        if scheduled_at:
            sentences.append(
                "La liste sera établie au départ de l’envoi."
                if is_hidden
                else "Ces nombres sont ceux d’aujourd’hui : la liste sera établie au départ de l’envoi."
            )
            sentences.append("Vous pouvez le corriger jusque-là : la dernière version enregistrée partira.")
        else:
            sentences.append("Les e-mails envoyés ne peuvent pas être rappelés.")
        return sentences

    def perform(self, data):
        send_issue(
            issue=self.issue,
            saved_lists=self.form.get_saved_lists(),
            excluded_lists=self.form.get_excluded_lists(),
            lists=self.form.get_chosen_lists(),
            scheduled_at=data["scheduled_at"],
            user=self.request.user,
        )
        return self.issue


@hooks.register("register_admin_urls")
def register_url():
    return [path("lettres/<int:pk>/envoi/", SendIssueView.as_view(), name="issue_send")]
