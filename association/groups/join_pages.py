"""The pages, open without an account, that ask to join a group, confirm the request and answer it."""

from typing import Any

from django import forms
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import path
from django.views.generic import FormView

from association.groups.join_forms import JoinDecisionForm, JoinRequestForm
from association.groups.models import GroupsPage, JoinRequest, StatusPeriod
from association.groups.public_directory import get_public_groups
from association.groups.services import join_requests
from association.groups.services.colleagues import Colleague, find_email_owner
from association.people.models import Person
from association.people.services.email_verification import get_allauth_verified_addresses
from cms.core.refusals import shows_refusal_on_form
from cms.links.views import PersonalLinkMixin
from cms.site.pages.public_forms.visitor_forms import VisitorFormView
from cms.site.pages.sections.site_sections import require_section_access


class JoinRequestView(VisitorFormView):
    """The form « Demander à rejoindre », for an active group whose page the visitor may read."""

    template_name = "association/groups/join/request.html"
    form_class = JoinRequestForm
    success_url_name = "group_join_sent"
    #: The page that follows a request that needed no confirmation.
    status_path = ""

    def load_object(self, slug: str) -> None:
        if not GroupsPage.objects.exists():
            raise Http404
        require_section_access(self.request, GroupsPage)
        self.group = get_object_or_404(get_public_groups(), slug=slug, status=StatusPeriod.Status.ACTIVE)

    @property
    def person(self) -> Person | None:
        return getattr(self.request.user, "person", None)

    def get_initial(self) -> dict[str, str]:
        """Return what is on file about a signed-in visitor."""
        person = self.person
        if person is None or person.user is None:
            return {}
        posts = person.affiliations.active().select_related("organisation")
        work = [*person.professions.all(), *(post.organisation for post in posts)]
        return {
            "first_name": person.first_name,
            "last_name": person.last_name,
            "email": person.user.email,
            "introduction": ", ".join(map(str, work)),
        }

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        form = kwargs.get("form") or JoinRequestForm(initial=self.get_initial())
        return super().get_context_data(form=form, group=self.group)

    def is_signed_in_as(self, applicant: Colleague) -> bool:
        person = self.person
        if person is None or person.user is None:
            return False
        return applicant.has_name_of(person) and applicant.email in get_allauth_verified_addresses(
            person.user
        )

    def process_data(self, data: dict[str, str]) -> None:
        applicant = Colleague(data["email"], data["last_name"], data["first_name"])
        is_signed_in = self.is_signed_in_as(applicant)
        join_request = join_requests.request_to_join(
            group=self.group,
            applicant=applicant,
            introduction=data["introduction"],
            is_signed_in=is_signed_in,
        )
        if is_signed_in:
            self.status_path = join_requests.ApplicantLink(join_request).path

    def post(self, request: HttpRequest, **kwargs: Any) -> HttpResponse:
        response = super().post(request, **kwargs)
        return redirect(self.status_path) if self.status_path else response


class BaseJoinLinkView(PersonalLinkMixin, FormView):
    """The base view for a personal link to a request. Opening it changes nothing."""

    target_name = "join_request"
    invalid_link_template = "association/groups/join/invalid_link.html"
    join_request: JoinRequest

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = {"join_request": self.join_request, "group": self.join_request.group}
        return super().get_context_data(**kwargs) | context


class JoinStatusView(BaseJoinLinkView):
    """The applicant's page. Its reader holds the mailbox, and may learn under which name it is on file."""

    template_name = "association/groups/join/status.html"
    link_class = join_requests.ApplicantLink
    form_class = forms.Form

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        applicant = join_requests.get_applicant(self.join_request)
        owner = find_email_owner(applicant)
        has_other_name = owner is not None and not applicant.has_name_of(owner)
        return super().get_context_data(**kwargs) | {"other_name": str(owner) if has_other_name else ""}

    @shows_refusal_on_form
    def form_valid(self, form: forms.Form) -> HttpResponse:
        join_requests.confirm_request(join_request=self.join_request)
        return redirect(self.request.path)


class JoinDecisionView(BaseJoinLinkView):
    """The page where a lead answers from the e-mail."""

    template_name = "association/groups/join/decision.html"
    link_class = join_requests.JoinDecisionLink
    form_class = JoinDecisionForm

    @shows_refusal_on_form
    def form_valid(self, form: forms.Form) -> HttpResponse:
        join_requests.answer_request(join_request=self.join_request, **form.cleaned_data)
        return redirect(self.request.path)


urlpatterns = [
    path("demande/<slug:slug>/", JoinRequestView.as_view(), name="group_join"),
    path("demande/<slug:slug>/envoyee/", JoinRequestView.as_view(sent=True), name="group_join_sent"),
    path("suivi/<str:token>/", JoinStatusView.as_view(), name="group_join_status"),
    path("reponse/<str:token>/", JoinDecisionView.as_view(), name="group_join_decision"),
]
