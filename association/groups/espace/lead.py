"""The page where a lead manages a group, and the base views of the actions on that page."""

from __future__ import annotations

from typing import Any

from django.contrib import messages
from django.db.models import Model, QuerySet
from django.forms import Form
from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.views.generic import TemplateView

from association.groups.espace import forms
from association.groups.espace.group_home import get_group_context
from association.groups.espace.lead_meeting_panel import NEXT_MEETING_ACTIONS, LeadMeetingPanel
from association.groups.espace.pages import GroupPage, get_accessible_groups
from association.groups.figures.participation import get_participation_rows, get_past_invitees
from association.groups.forms import ActionItemForm
from association.groups.models import GroupMeeting, WorkingGroup
from association.groups.services.colleagues import Colleague, get_or_create_colleague
from association.people.espace.pages import ServiceFormView
from association.people.models import Person
from cms.backoffice.views.base import AuthenticatedRequest
from cms.core.errors import BusinessRuleError
from cms.core.refusals import shows_refusal_on_form
from cms.forms.concurrent_edits import track_edits
from cms.security.rate_limits import is_rate_limited, too_many_requests
from cms.site.pages.models import NetworkSettings

#: The tabs of the page: {anchor of the section: label}.
TABS = {
    "prochaine": "Prochaine réunion",
    "derniere": "Présence et compte rendu",
    "action": "Actions",
    "document": "Documents",
    "membre": "Membres",
    "participation": "Participation",
}
#: The tab of each anchor that is inside a section.
TAB_BY_ANCHOR = {
    "preparer": "prochaine",
    **{action.slug: "prochaine" for action in NEXT_MEETING_ACTIONS},
    **dict.fromkeys(("presence", "compte-rendu"), "derniere"),
}
GROUP_SUSPENDED_MESSAGE = "Ce groupe est suspendu : son espace est en lecture seule."
#: It says neither that the address is on file, nor what is known of its owner.
COLLEAGUE_REFUSED_MESSAGE = (
    "Cet ajout n’a pas abouti. Vérifiez le nom et l’adresse, qui doit être individuelle, ou demandez à la "
    "coordination de s’en charger."
)
TOO_MANY_ADDITIONS_MESSAGE = (
    "Vous avez atteint le nombre maximal d’ajouts pour aujourd’hui. Réessayez demain, ou contactez la "
    "coordination."
)


class LeadPageMixin(GroupPage):
    """A view mixin that limits access to the groups that the user leads today."""

    def groups(self) -> QuerySet[WorkingGroup]:
        return get_accessible_groups(self.request.user).filter(
            pk__in=WorkingGroup.objects.led_by(self.request.user)
        )


class GroupManagementView(LeadPageMixin, TemplateView):
    """The management page of a group, which shows one tab at a time."""

    template_name = "association/groups/espace/lead.html"
    error_summary = "Le formulaire n’a pas été enregistré"

    def get_context_data(self, bound=None, problem="", **kwargs):
        """Build the context of the page.

        Args:
            bound: Submitted forms with errors, by name. They replace the blank ones.
            problem: The anchor of the section that has errors.
        """
        group = self.group
        desk = LeadMeetingPanel(group, self.get_selected_meeting_id())
        tabs = {name: label for name, label in TABS.items() if name != "derniere" or desk.last}
        tab = TAB_BY_ANCHOR.get(problem, problem) or self.request.GET.get("onglet")
        if tab not in tabs:
            tab = "derniere" if desk.has_minutes_to_write else "prochaine"
        if tab == "prochaine" and desk.has_selected_meeting_started:
            tab = "derniere"
        meeting_forms = desk.get_forms(tab)
        for form in filter(None, meeting_forms.values()):
            track_edits(form)
        return super().get_context_data(**kwargs) | {
            **get_group_context(group),
            "page_title": f"Animer : {group}",
            "problem": problem,
            "tabs": tabs,
            "tab": tab,
            "forms": self.blank_forms() | meeting_forms | (bound or {}),
            "desk": desk,
            "join_requests": group.join_requests.pending(),
            "removable_roles": () if self.suspended else forms.ASSIGNABLE_ROLES,
            "can_edit_actions": not self.suspended,
            "network_email": NetworkSettings.load().email,
            "participation": self.get_participation() if tab == "participation" else None,
        }

    def get_participation(self) -> dict:
        """Return the years in which the group met, the selected one, and the attendance of each person."""
        held = self.group.meetings.filter(state=GroupMeeting.State.HELD)
        years = [str(moment.year) for moment in held.datetimes("starts_at", "year", order="DESC")]
        year = self.request.GET.get("annee") or next(iter(years), "")
        invitees = get_past_invitees(group=self.group, year=int(year)) if year in years else None
        rows = [] if invitees is None else get_participation_rows(invitees, "person")
        return {"years": years, "year": year, "rows": rows}

    def get_selected_meeting_id(self) -> int | None:
        """Return the id of the meeting named in the query string or in the URL path, if any."""
        number = self.request.GET.get("reunion", "")
        return int(number) if number.isdecimal() and len(number) < 10 else self.kwargs.get("meeting")

    def blank_forms(self) -> dict[str, Form]:
        group = self.group
        return {
            "document": forms.UploadDocumentForm(group=group, auto_id="document-%s"),
            "action": ActionItemForm(group=group, auto_id="action-%s"),
            "member": forms.AddMemberForm(auto_id="membre-%s"),
        }


class BaseLeadFormView(ServiceFormView):
    """The base view for a form submitted by a lead.

    A subclass sets the `anchor` of its section on the page. Unless it defines `perform()`, its form is a
    BaseAction.
    """

    request: AuthenticatedRequest
    form_class: type[Form] = Form
    anchor = ""

    def perform(self, data: dict[str, Any]) -> str | None:
        return self.form.execute(data, self.request.user)

    def get_success_url(self):
        return get_lead_page_url(self.group, self.anchor, self.kwargs.get("meeting"))

    def redirect_with_error(self, message: str) -> HttpResponse:
        """Redirect to the management page with an error message."""
        messages.error(self.request, message)
        return redirect(self.get_success_url())


class LeadActionView(GroupManagementView, BaseLeadFormView):
    """A POST-only action of the management page. On error, the page shows the bound form."""

    http_method_names = ["post", "options"]
    #: The name of the rate limit that each valid submission counts towards, if any.
    rate_limit = ""

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"auto_id": f"{self.anchor}-%s"}

    def get_target(self) -> Model:
        """Return the object of the action, or raise Http404 if the user does not lead the group.

        This is called before the form is read.
        """
        return self.group

    def get_refusal(self) -> str:
        """Return why the action is not possible now, or ""."""
        return GROUP_SUSPENDED_MESSAGE if self.suspended else ""

    def get_or_create_person(self, named: Person | Colleague) -> Person:
        """Return the person of a PersonLookupForm. Call it in the transaction of the action."""
        if isinstance(named, Person):
            return named
        try:
            return get_or_create_colleague(
                group=self.group, colleague=named, source=Person.NAMED_BY_LEAD, user=self.request.user
            )
        except BusinessRuleError as error:
            raise BusinessRuleError(COLLEAGUE_REFUSED_MESSAGE) from error

    def count_addition(self) -> None:
        """Count an attempt to add somebody, or raise BusinessRuleError if there have been too many.

        Call it outside the transaction of the action: a refusal would roll the counter back.
        """
        if is_rate_limited(self.request, "group_add_member"):
            raise BusinessRuleError(TOO_MANY_ADDITIONS_MESSAGE)

    def post(self, request, *args, **kwargs):
        self.get_target()
        if refusal := self.get_refusal():
            return self.redirect_with_error(refusal)
        return super().post(request, *args, **kwargs)

    @shows_refusal_on_form
    def form_valid(self, form):
        if isinstance(form, forms.PersonLookupForm) and form.names_colleague:
            self.count_addition()
        if self.rate_limit and is_rate_limited(self.request, self.rate_limit):
            return too_many_requests(self.request)
        return super().form_valid(form)

    def form_invalid(self, form):
        if not form.fields:  # The form is only a button, so it has no place to show errors.
            return self.redirect_with_error(" ".join(form.non_field_errors()))
        context = self.get_context_data(form=form, bound={form.name: form}, problem=self.anchor)
        return self.render_to_response(context)


class LeadFormView(LeadPageMixin, BaseLeadFormView):
    """An action of a lead that has its own form page."""

    def dispatch(self, request, *args, **kwargs):
        if request.user.is_authenticated and self.person is not None and self.suspended:
            return self.redirect_with_error(GROUP_SUSPENDED_MESSAGE)
        return super().dispatch(request, *args, **kwargs)


def get_lead_page_url(group: WorkingGroup, anchor: str = "", meeting: int | None = None) -> str:
    """Return the URL of the management page, on the tab of an anchor, with an optional meeting id."""
    query = {"onglet": TAB_BY_ANCHOR.get(anchor, anchor), "reunion": meeting}
    return reverse(
        "espace_group_lead", args=[group.slug], query={name: value for name, value in query.items() if value}
    )
