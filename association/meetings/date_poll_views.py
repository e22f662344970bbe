"""The pages of a date poll: the organiser's page, and the page that a personal link opens."""

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.shortcuts import redirect
from django.utils.functional import cached_property

from association.meetings import date_polls
from association.meetings.forms import make_link_field, make_time_field
from association.meetings.models import DatePollInvitee
from association.meetings.request_kinds import DatePollLink
from association.meetings.schedule import make_slot
from cms.backoffice.fields import NativeDateField
from cms.backoffice.transitions import TransitionView
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count
from cms.core.refusals import shows_refusal_on_form
from cms.requests import services as requests
from cms.requests.backoffice.section import RequestsSection
from cms.requests.kinds import get_kind
from cms.requests.views import AnswerView

if TYPE_CHECKING:
    from django.views.generic import FormView as ViewBase
else:
    ViewBase = object

MAX_DATES = 8
#: The other rows of the form appear on request.
DATES_SHOWN = 3


class ProposeDatesForm(forms.Form):
    """The subject and the dates of a poll. A date without times takes those of the date above."""

    title = forms.CharField(label="Objet", max_length=150)

    def __init__(self, *args, is_addition=False, **kwargs):
        super().__init__(*args, **kwargs)
        if is_addition:
            del self.fields["title"]
        required_dates = 1 if is_addition else 2
        for row in range(1, MAX_DATES + 1):
            self.fields[f"day_{row}"] = NativeDateField(f"Date {row}", required=row <= required_dates)
            self.fields[f"begins_{row}"] = make_time_field(f"Début {row}", required=row == 1)
            self.fields[f"ends_{row}"] = make_time_field(f"Fin {row}", required=row == 1)
        self.rows = [
            [self[f"{name}_{row}"] for name in ("day", "begins", "ends")] for row in range(1, MAX_DATES + 1)
        ]
        self.first_rows = self.rows[:DATES_SHOWN]
        self.more_rows = self.rows[DATES_SHOWN:]

    def clean(self):
        data = super().clean()
        if self.errors:
            return data
        slots = []
        times = None
        for day_field, begins_field, ends_field in self.rows:
            day = data[day_field.name]
            begins = data[begins_field.name]
            ends = data[ends_field.name]
            if not day:
                if begins or ends:
                    self.add_error(day_field.name, "Indiquez la date.")
                continue
            if bool(begins) != bool(ends):
                self.add_error(ends_field.name, "Indiquez une heure de début et une heure de fin.")
                continue
            if begins:  # Otherwise the date takes the times of the row above.
                times = (begins, ends)
            if times:
                try:
                    slots.append(make_slot(day, *times))
                except ValidationError as error:
                    self.add_error(ends_field.name, error)
                    break
        return data | {"slots": slots}


class ChooseDateForm(forms.Form):
    """The chosen date, by default the one that suits most people, and the place of the meeting."""

    slot = forms.ChoiceField(label="Date retenue", widget=forms.RadioSelect)
    place = forms.CharField(label="Lieu", max_length=200, required=False)
    link = make_link_field()

    def __init__(self, *args, results: date_polls.PollResults, **kwargs):
        super().__init__(*args, **kwargs)
        best = max(results.dates, key=lambda day: (day.available + day.if_needed, day.available))
        self.fields["slot"].initial = best.slot.key
        self.fields["slot"].choices = [
            (day.slot.key, f"{day.label} : {day.available} oui, {day.if_needed} si besoin")
            for day in results.dates
        ]


class DatePollMixin(ViewBase):
    """The organiser's page: it proposes dates, then shows the answers and turns one date into a meeting.

    Attributes:
        owner: The group or the body.
        plan_meeting: The service that `date_polls.choose_date()` calls.
    """

    request: Any
    owner: Any
    plan_meeting: Callable[..., Any]

    @cached_property
    def results(self) -> date_polls.PollResults | None:
        """The answers, or None when the page asks for dates: those of a new poll, or more of them."""
        poll = self.owner.date_poll
        return date_polls.get_results(poll) if poll and "ajouter" not in self.request.GET else None

    def get_form(self, form_class=None):
        options = self.get_form_kwargs()
        if self.results is None:
            return ProposeDatesForm(is_addition=bool(self.owner.date_poll), **options)
        return ChooseDateForm(results=self.results, **options)

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {"poll": self.owner.date_poll, "results": self.results}

    def post(self, request, *args, **kwargs):
        action = request.POST.get("action", "")
        if action == ("choose" if self.results else "open"):
            return super().post(request, *args, **kwargs)
        # Any other action is a button without a form, or a second click that has nothing left to do.
        try:
            if action == "remind" and self.owner.date_poll:
                self.remind()
            elif key := request.POST.get("withdraw"):
                date_polls.withdraw_date(owner=self.owner, key=key, user=request.user)
                messages.success(request, "La date est retirée. Ceux qui la réservaient sont prévenus.")
            elif action == "close":
                sent = date_polls.cancel_poll(owner=self.owner, user=request.user)
                messages.success(request, f"Le sondage est supprimé : {sent}.")
        except BusinessRuleError as error:
            messages.error(request, str(error))
        return redirect(request.path)

    def remind(self) -> None:
        kind = get_kind(DatePollInvitee)
        count = requests.remind(kind=kind, campaign=self.owner.date_poll, user=self.request.user)
        messages.success(self.request, f"La relance est enregistrée pour {format_count(count, 'personne')}.")

    @shows_refusal_on_form
    def form_valid(self, form):
        return redirect(self.choose_date(**form.cleaned_data) if self.results else self.propose_dates(form))

    def propose_dates(self, form: ProposeDatesForm) -> str:
        arguments = {"owner": self.owner, "slots": form.cleaned_data["slots"], "user": self.request.user}
        if self.owner.date_poll:
            message = f"Le sondage est complété : {date_polls.add_dates(**arguments)}."
        else:
            title = form.cleaned_data["title"]
            message = f"Le sondage est ouvert : {date_polls.open_poll(title=title, **arguments)}."
        messages.success(self.request, message)
        return self.request.path

    def choose_date(self, slot: str, **fields: str) -> str:
        meeting = date_polls.choose_date(
            owner=self.owner, key=slot, plan_meeting=self.plan_meeting, user=self.request.user, **fields
        )
        messages.success(self.request, "La date est retenue. Complétez l’ordre du jour, puis convoquez.")
        return self.get_meeting_url(meeting)

    def get_meeting_url(self, meeting: Any) -> str:
        return meeting.get_backoffice_url()


class StaffDatePollView(DatePollMixin, TransitionView):
    """The organiser's page in the back office. A subclass says in `audience` who is asked, in French."""

    slug = "sondage"
    label = "Sondage de dates"
    icon = "calendar-alt"
    template_name = "association/meetings/date_poll.html"
    audience: str

    @property
    def owner(self) -> Any:
        return self.object

    def get_consequences(self) -> list[str]:
        if self.results:
            return []
        return [
            f"{self.audience} reçoit un e-mail pour indiquer ses disponibilités.",
            "Sans réponse, une relance part la veille de la date limite, fixée dans une semaine au plus.",
            "Une date sans horaire reprend celui de la précédente.",
        ]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        section = RequestsSection(get_kind(DatePollInvitee), self.owner.date_poll, self.request.user)
        return super().get_context_data(**kwargs) | {"section": section}


class DatePollAnswerView(AnswerView):
    """The page on which a person says which dates suit them, without an account."""

    link_class = DatePollLink
    invalid_link_template = "association/meetings/date_poll_closed.html"
    invalid_link_status = 404
