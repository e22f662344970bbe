"""The pages of a date poll: the organiser's page, and the page that a personal link opens."""

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.shortcuts import redirect
from django.utils import timezone
from django.utils.functional import cached_property
from django.views.generic import FormView

from association.meetings import date_polls
from association.meetings.forms import make_link_field, make_time_field
from association.meetings.models import BaseMeeting
from association.meetings.schedule import format_meeting_time, make_slot
from cms.backoffice.fields import NativeDateField
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count
from cms.links.views import PersonalLinkMixin

MAX_DATES = 8
#: The other rows of the form appear on request.
DATES_SHOWN = 3


class ProposeDatesForm(forms.Form):
    """The subject and the dates of a poll. A date without times takes those of the date above."""

    title = forms.CharField(label="Objet", max_length=150)

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        for row in range(1, MAX_DATES + 1):
            self.fields[f"day_{row}"] = NativeDateField(f"Date {row}", required=row <= 2)
            self.fields[f"begins_{row}"] = make_time_field(f"Début {row}", required=row == 1)
            self.fields[f"ends_{row}"] = make_time_field(f"Fin {row}", required=row == 1)
        self.rows = [
            [self[f"{name}_{row}"] for name in ("day", "begins", "ends")] for row in range(1, MAX_DATES + 1)
        ]
        self.first_rows, self.more_rows = self.rows[:DATES_SHOWN], self.rows[DATES_SHOWN:]

    def clean(self):
        data = super().clean()
        if self.errors:
            return data
        slots, times = [], None
        for row in self.rows:
            day, begins, ends = (data[field.name] for field in row)
            if not day:
                if begins or ends:
                    self.add_error(row[0].name, "Indiquez la date.")
            elif bool(begins) != bool(ends):
                self.add_error(row[2].name, "Indiquez une heure de début et une heure de fin.")
            elif times := (begins, ends) if begins else times:
                try:
                    slots.append(make_slot(day, *times))
                except ValidationError as error:
                    self.add_error(row[2].name, error)
                    break
        return {"title": data["title"], "slots": slots}


class ChooseDateForm(forms.Form):
    """The chosen date, by default the one that suits most people, and the place of the meeting."""

    slot = forms.TypedChoiceField(label="Date retenue", coerce=int, widget=forms.RadioSelect)
    place = forms.CharField(label="Lieu", max_length=200, required=False)
    link = make_link_field()

    def __init__(self, *args, results: date_polls.PollResults, **kwargs):
        super().__init__(*args, **kwargs)
        counts = [len(people) for _, people in results.dates]
        self.fields["slot"].initial = counts.index(max(counts))
        self.fields["slot"].choices = [
            (index, f"{label} : {format_count(len(people), 'personne disponible')}")
            for index, (label, people) in enumerate(results.dates)
        ]


class DatePollMixin:
    """The organiser's page: it proposes dates, then shows the answers and turns one date into a meeting.

    A subclass is a form view. It provides `owner`, `get_people()`, and
    `plan_meeting(**fields)`, which creates the draft meeting and returns the URL of its page.
    """

    @cached_property
    def results(self) -> date_polls.PollResults | None:
        return self.owner.date_poll and date_polls.get_results(self.owner.date_poll)

    def get_form(self, form_class=None):
        options = self.get_form_kwargs()
        if self.results is None:
            return ProposeDatesForm(**options)
        return ChooseDateForm(results=self.results, **options)

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {"poll": self.owner.date_poll, "results": self.results}

    def post(self, request, *args, **kwargs):
        action = request.POST.get("action", "")
        if action == ("choose" if self.results else "open"):
            return super().post(request, *args, **kwargs)
        # Any other action is a button without a form, or a second click that has nothing left to do.
        try:
            if action == "remind":
                messages.success(request, f"Relance : {date_polls.remind(owner=self.owner)}.")
            elif action == "close":
                date_polls.close_poll(owner=self.owner, user=request.user)
                messages.success(request, "Le sondage est supprimé.")
        except BusinessRuleError as error:
            messages.error(request, str(error))
        return redirect(request.path)

    def form_valid(self, form):
        try:
            return redirect(self.choose_date(**form.cleaned_data) if self.results else self.open_poll(form))
        except BusinessRuleError as error:
            form.add_error(None, str(error))
            return self.form_invalid(form)

    def open_poll(self, form: ProposeDatesForm) -> str:
        emails = date_polls.open_poll(
            owner=self.owner, people=self.get_people(), user=self.request.user, **form.cleaned_data
        )
        messages.success(self.request, f"Le sondage est ouvert : {emails}.")
        return self.request.path

    @transaction.atomic
    def choose_date(self, slot: int, place: str, link: str) -> str:
        poll, modes = self.owner.date_poll, BaseMeeting.Mode
        if poll.slots[slot].starts_at <= timezone.now():
            raise BusinessRuleError("Cette date est déjà passée.")
        date_polls.close_poll(owner=self.owner, user=self.request.user)
        mode = (modes.MIXED if place else modes.REMOTE) if link else modes.ON_SITE
        url = self.plan_meeting(
            title=poll.title, mode=mode, place=place, link=link, **poll.slots[slot]._asdict()
        )
        messages.success(self.request, "La date est retenue. Complétez l’ordre du jour, puis convoquez.")
        return url


class AvailabilityForm(forms.Form):
    available = forms.TypedMultipleChoiceField(
        coerce=int, required=False, widget=forms.CheckboxSelectMultiple
    )


class DatePollAnswerView(PersonalLinkMixin, FormView):
    """The page on which a person ticks the dates that suit them, without an account."""

    template_name = "association/meetings/date_poll_answer.html"
    invalid_link_template = "association/meetings/date_poll_closed.html"
    link_class = date_polls.DatePollLink
    target_name = "invitee"
    form_class = AvailabilityForm

    def get_initial(self):
        return {"available": self.invitee.available}

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        form.fields["available"].choices = list(enumerate(map(format_meeting_time, self.invitee.poll.slots)))
        return form

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {"invitee": self.invitee}

    def form_valid(self, form):
        date_polls.record_answer(invitee=self.invitee, **form.cleaned_data)
        return redirect(self.request.path)
