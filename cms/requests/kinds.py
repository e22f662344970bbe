"""The declaration of a kind of request, and its registry. Each app writes its own in `request_kinds.py`.

Those who ask people or organisations start from `association.correspondence.requests.kinds`.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence, Set
from datetime import date, timedelta
from enum import Enum, auto
from functools import cached_property
from typing import TYPE_CHECKING, Any, Protocol, cast

from django import forms
from django.core.exceptions import ImproperlyConfigured
from django.db.models import Case, Count, F, Model, OuterRef, Q, QuerySet, Subquery, Value, When
from django.db.models.functions import Coalesce
from django.urls import reverse

from cms.core.dated import today
from cms.core.locks import lock_record
from cms.core.modules import is_available
from cms.links import tokens
from cms.mail.services import queue_email
from cms.requests.models import Campaign, DatedRequest, Request, Status

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

    from cms.mail.models import Message

EVERY_ROW = Q(pk__isnull=False)


class Recipient(Protocol):
    """A mailbox, with the name to greet, the record that logs its e-mails, and the owner of its link."""

    @property
    def address(self) -> str: ...

    @property
    def name(self) -> str: ...

    @property
    def record(self) -> Any: ...

    @property
    def reader(self) -> Any: ...


class Action(Enum):
    """What staff can do, besides reminding."""

    NOTE_ANSWER = auto()
    CHANGE_RECIPIENT = auto()
    WITHDRAW = auto()
    MOVE_DEADLINE = auto()
    CLOSE = auto()
    REOPEN = auto()


class RequestLink[Row: Request](tokens.RevocableLink[Row]):
    """The link of a request. It ends when the request is withdrawn, or is no longer for its recipient."""

    model: type[Row]
    max_age: timedelta | None = timedelta(days=400)

    @classmethod
    def get_queryset(cls) -> QuerySet[Any]:
        kind = get_kind(cls.model)
        return kind.get_requests().filter(kind.get_expected_filter(), withdrawn_on=None)

    def get_recipient(self) -> tokens.Recipient:
        return next(iter(self.get_allowed_recipients()), None)

    def get_allowed_recipients(self) -> Iterable[tokens.Recipient]:
        return get_kind(self.model).get_readers(self.target)


class AnswerLink[Row: Request](RequestLink[Row]):
    """The link of a kind that has no URL of its own. Its token begins with the code of the kind."""

    url_name = "request_answer"

    @property
    def token(self) -> str:
        return f"{get_kind(self.model).code}.{super().token}"


class RequestKind[Row: Request]:
    """Whom a kind of request asks, for what, when it reminds them, and what their answer does.

    Attributes:
        code: Its name in URLs and links, which never changes.
        label: Its French name, in the singular.
        campaign_field: The foreign key to the record that gathers the requests, called their campaign. It is
            a `Campaign`, or else the model is a `DatedRequest`. Without one, each request is its own.
        subject_fields: The foreign keys to whom a request is for. Each row has one of them.
        name_lookups: The lookups by which staff sort and search the requests.
        view_permission: The permission to see who has answered. `change_permission` allows the actions.
        related: What its titles and e-mails read, for `select_related()`.
        schedule: The automatic reminders, as offsets from the deadline, negative before it.
        actions: Those that make sense for it. Nobody can sign by telephone, for example.
        accepts_late_answers: Whether it stays open after its deadline, until it is closed.
        can_be_corrected: Whether a later answer replaces the first, while it is open.
        is_signature: Whether its link signs. A page that others may open then never shows that link.
        is_on_campaign_page: Whether the page of its campaign, if that has one, holds a `RequestsSection`.
        form_class: The form of an answer. The default has only its button, labelled `submit_label`.
        button_label: The text of the button that opens the form, in an e-mail or on a page.
    """

    code: str
    label: str
    model: type[Row]
    campaign_field = ""
    subject_fields: tuple[str, ...] = ()
    name_lookups: tuple[str, ...] = ("address",)
    view_permission: str
    change_permission: str
    related: tuple[str, ...] = ()
    prefetched: tuple[str, ...] = ()
    schedule: Sequence[timedelta] = (timedelta(days=-3),)
    actions: Set[Action] = frozenset(Action)
    accepts_late_answers = True
    can_be_corrected = False
    is_signature = False
    is_on_campaign_page = True
    form_class: type[forms.BaseForm] = forms.Form
    button_label = "Répondre"
    submit_label = "Envoyer ma réponse"
    mail_kind = "requests.request"
    email_template = "cms/requests/emails/request.html"
    answer_template = "cms/requests/answer.html"

    # Who is asked, and until when.

    def get_audience(self, campaign: Any) -> Mapping[str, Iterable[int]]:
        """Return the keys of those to ask today, by subject field. By default, the app makes its own rows."""
        return {}

    def get_default_deadline(self, campaign: Any) -> date | None:
        """Return the deadline of a `DatedRequest` that is asked without one."""
        return None

    def get_expected_filter(self) -> Q:
        """Match the requests whose subject is still concerned. Use `Exists()` for a to-many relation."""
        return EVERY_ROW

    def get_open_filter(self) -> Q:
        """Match the requests that the state of their campaign still allows to answer."""
        is_open = Q((self._get_path("closed_on"), None)) if self.has_campaign_table else EVERY_ROW
        if self.accepts_late_answers:
            return is_open
        return is_open & ~Q((f"{self._deadline_path}__lt", today()))

    def get_recipients(self, requests: Sequence[Row]) -> Mapping[int, Sequence[Recipient]]:
        """Return who is written to, by key of request, in a constant number of queries."""
        raise NotImplementedError

    def get_first_recipients(self, recipients: Sequence[Recipient]) -> Sequence[Recipient]:
        """Return those of a request's recipients who get it at once. The others only get its reminders."""
        return recipients

    def get_respondents(self, requests: Sequence[Row]) -> Mapping[int, Sequence[Recipient]]:
        """Return who finds each request on their own page. By default, those who are written to."""
        return self.get_recipients(requests)

    def get_readers(self, request: Row) -> Iterable[tokens.Recipient]:
        """Return the people and the addresses whose link still opens a request."""
        return [recipient.reader for recipient in self.get_recipients([request]).get(request.pk, ())]

    def filter_by_reader(self, requests: QuerySet[Row], reader: Any) -> QuerySet[Row]:
        """Narrow requests to those that may be for a person or an address. Their recipients then decide."""
        return requests

    # What they receive, and their answer.

    def get_title(self, request: Row) -> str:
        """Return what is asked, in French, as its recipient reads it among their other requests."""
        return f"{self.label} : {self.get_campaign(request)}"

    @cached_property
    def link_class(self) -> type[RequestLink[Row]]:
        """The class of its links. A kind that has a URL of its own sets it."""
        return type("AnswerLink", (AnswerLink,), {"model": self.model, "purpose": f"requests.{self.code}"})

    def get_link(self, request: Row, recipient: Recipient) -> tokens.PersonalLink:
        return self.link_class(request, recipient.reader)

    def get_email_context(self, request: Row, recipient: Recipient) -> dict[str, Any]:
        return {
            "kind": self,
            "asked": request,
            "campaign": self.get_campaign(request),
            "title": self.get_title(request),
            "deadline": request.request_deadline,
            "name": recipient.name,
            "url": self.get_link(request, recipient).url,
        }

    def send_email(self, request: Row, recipient: Recipient) -> None:
        """Queue the e-mail that asks. Reminders are the same for every kind."""
        queue_email(
            kind=self.mail_kind,
            to=recipient.address,
            template=self.email_template,
            context=self.get_email_context(request, recipient),
            recipient=recipient.record,
            related_record=request,
        )

    def send_reminder_copies(self, request: Row, recipient: Recipient, reminder: Message) -> None:
        """Tell those who follow a request without answering it of a reminder, or of a new deadline."""

    def get_form(self, request: Row, **kwargs: Any) -> forms.BaseForm:
        return self.form_class(**kwargs)

    def save_answer(self, request: Row, values: Mapping[str, Any], user: User | None) -> None:
        """Store the cleaned data of the form on the locked request, which is then saved, and act on it."""
        for name, value in values.items():
            setattr(request, name, value)

    # What staff see and do.

    def get_permissions(self, *, to_change: bool = False) -> tuple[str, ...]:
        """Return the permissions, any one of which shows its requests, or allows their actions."""
        return (self.change_permission if to_change else self.view_permission,)

    def get_campaigns(self, user: User) -> QuerySet:
        """Return the campaigns that a user who has `view_permission` may see."""
        return self.campaign_model._default_manager.all()

    def get_campaign_url(self, campaign: Any) -> str:
        """Return the page that shows the requests of a campaign, to which the actions return."""
        if self.is_on_campaign_page and hasattr(campaign, "get_backoffice_url"):
            return campaign.get_backoffice_url()
        return reverse("requests:campaign", args=[self.code, campaign.pk])

    def get_note_url(self, request: Row) -> str:
        """Return the page where staff enter an answer that came by telephone or on paper."""
        return reverse("requests:note", args=[self.code, request.pk])

    def describe_answer(self, request: Row) -> str:
        """Return the text or the HTML that follows the status of a request. It must make no query."""
        return ""

    def explain_no_recipient(self, request: Row) -> str:
        return "Sans adresse e-mail"

    def check_action(self, action: Action, campaign: Any) -> None:
        """Raise BusinessRuleError if the app's own rules forbid one of `actions` for now."""

    def check_request_action(self, action: Action, request: Row) -> None:
        """Do the same for an action on one request. It must make no query."""

    def lock_campaign(self, campaign: Any) -> Any:
        """Take the lock under which the app changes a campaign and its requests, and return it afresh."""
        return lock_record(campaign)

    def after_action(self, action: Action, record: Any, user: User | None) -> None:
        """Do what follows a withdrawal, given the request, or an action on a campaign, given that."""

    def before_restore(self, request: Row) -> None:
        """Put back what followed the withdrawal of a locked request."""

    # What follows from the above.

    @cached_property
    def campaign_model(self) -> type[Model]:
        if not self.campaign_field:
            return self.model
        return cast(type[Model], self.model._meta.get_field(self.campaign_field).related_model)

    @property
    def has_campaign_table(self) -> bool:
        return issubclass(self.campaign_model, Campaign)

    def is_allowed(self, user: User, *, to_change: bool = False) -> bool:
        return any(map(user.has_perm, self.get_permissions(to_change=to_change)))

    def get_campaign(self, request: Row) -> Any:
        return getattr(request, self.campaign_field) if self.campaign_field else request

    def get_subject(self, request: Row) -> Any:
        """Return the person, the account or the organisation that a request is for, or None."""
        return next(filter(None, (getattr(request, name) for name in self.subject_fields)), None)

    def get_awaited_filter(self) -> Q:
        is_unanswered = Q(answered_at=None, withdrawn_on=None)
        return is_unanswered & self.get_expected_filter() & self.get_open_filter()

    def add_status(self, requests: QuerySet[Any]) -> QuerySet[Any]:
        """Annotate `request_status`, `request_deadline` and `request_is_open`."""
        was_expected = self.get_expected_filter()
        if self.has_campaign_table:
            # Closing withdraws those who had left, so that a later departure changes no figure.
            was_expected |= Q((self._get_path("closed_on__isnull"), False))
        return requests.annotate(
            request_status=Case(
                When(answered_at__isnull=False, then=Value(Status.ANSWERED)),
                When(self.get_awaited_filter(), then=Value(Status.AWAITED)),
                When(was_expected, withdrawn_on=None, then=Value(Status.MISSED)),
                default=Value(Status.WITHDRAWN),
            ),
            request_deadline=F(self._deadline_path),
            request_is_open=Case(When(self.get_open_filter(), then=True), default=False),
        )

    def add_counts(self, campaigns: QuerySet) -> QuerySet:
        """Annotate campaigns with `asked_count`, `answered_count` and `awaited_count`."""
        field = self.campaign_field or "pk"
        rows = self.add_status(self.get_rows().filter(Q((field, OuterRef("pk"))))).order_by()

        def count(*statuses: Status) -> Coalesce:
            totals = rows.filter(request_status__in=statuses).values(field).annotate(total=Count("pk"))
            return Coalesce(Subquery(totals.values("total")), 0)

        return campaigns.annotate(
            asked_count=count(Status.ANSWERED, Status.AWAITED, Status.MISSED),
            answered_count=count(Status.ANSWERED),
            awaited_count=count(Status.AWAITED),
        )

    def prepare(self, requests: QuerySet[Row]) -> QuerySet[Row]:
        """Add to requests their status, and all that their titles and e-mails read."""
        related = filter(None, [self.campaign_field, *self.subject_fields, "noted_by", *self.related])
        return self.add_status(requests).select_related(*related).prefetch_related(*self.prefetched)

    def get_rows(self, campaign: Any = None) -> QuerySet[Row]:
        """Return the bare rows of a campaign, or of all."""
        rows = self.model._default_manager.all()
        return rows if campaign is None else rows.filter(Q((self.campaign_field or "pk", campaign.pk)))

    def get_requests(self, campaign: Any = None) -> QuerySet[Any]:
        return self.prepare(self.get_rows(campaign))

    def get_awaited(self, campaign: Any = None) -> QuerySet[Row]:
        return self.get_requests(campaign).filter(self.get_awaited_filter())

    @property
    def _deadline_path(self) -> str:
        return "due_on" if issubclass(self.model, DatedRequest) else self._get_path("due_on")

    def _get_path(self, name: str) -> str:
        return f"{self.campaign_field}__{name}" if self.campaign_field else name


_kinds: dict[type[Request], RequestKind] = {}


def register[Declaration: type[RequestKind]](declaration: Declaration) -> Declaration:
    """Register the decorated subclass of `RequestKind`. A model has one kind."""
    kind = declaration()
    if kind.model in _kinds or any(other.code == kind.code for other in _kinds.values()):
        raise ImproperlyConfigured(f"The kind of request {kind.code} is declared twice.")
    _kinds[kind.model] = kind
    return declaration


def get_kind[Row: Request](model: type[Row]) -> RequestKind[Row]:
    return _kinds[model]


def get_kinds() -> list[RequestKind]:
    """Return the kinds of the modules that are on."""
    return [kind for kind in _kinds.values() if is_available(kind) and is_available(kind.model)]


def find_kind(code: str) -> RequestKind | None:
    """Return the kind of this code, unless its module is off."""
    return next((kind for kind in get_kinds() if kind.code == code), None)
