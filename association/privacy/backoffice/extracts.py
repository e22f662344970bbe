"""« Tout ce que nous savons »: the answer to a request for access, and the way to an erasure."""

from __future__ import annotations

from typing import Any

from django.db.models import Model
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.functional import cached_property
from django.views.generic import TemplateView
from wagtail.admin.views.generic import WagtailAdminTemplateMixin
from wagtail.admin.widgets.button import Button

from association.people.accounts.middleware import ReauthenticationRequiredMixin
from association.people.models import Person, User
from association.privacy.backoffice.erasure_requests import ReceptionForm, RecordErasureRequestView
from association.privacy.backoffice.review_forms import ReviewForm
from association.privacy.backoffice.search import (
    ACCOUNT_SOURCE,
    DISCLOSE_PERMISSION,
    PERSON_SOURCE,
    describe_occurrences,
    get_extract_url,
)
from association.privacy.downloads import build_json_response
from association.privacy.models import ErasureRequest, ProcessingActivity
from association.privacy.services import export, requests
from association.privacy.services.extracts import open_extract
from association.privacy.services.identities import get_occurrence
from association.privacy.services.participation import get_participation
from association.privacy.services.requesters import Requester
from cms.backoffice import detail_buttons
from cms.backoffice.global_search import Result
from cms.backoffice.views.base import AuthenticatedRequest, PermissionCheckedMixin
from cms.backoffice.views.inspection import PostedButton
from cms.site.pages.models import NetworkSettings

TITLE = "Tout ce que nous savons"


@detail_buttons.register
def get_extract_buttons(record: Model, user: User) -> list[Button]:
    if not isinstance(record, Person) or not user.has_perm(DISCLOSE_PERMISSION):
        return []
    return [PostedButton(TITLE, url=get_extract_url(record), icon_name="doc-full", priority=20)]


def load_requester(source: str, pk: int) -> Requester:
    """Return whom a URL names, or raise Http404."""
    if source == PERSON_SOURCE:
        person = get_object_or_404(Person, pk=pk)
        return Requester(person, person.user)
    if source == ACCOUNT_SOURCE:
        user = get_object_or_404(User, pk=pk)
        return Requester(Person.objects.filter(user=user).first(), user)
    occurrence = get_occurrence(source, pk)
    if occurrence is None:
        raise Http404
    return Requester.for_identity(occurrence.identity)


class RequesterMixin:
    kwargs: dict[str, Any]

    @cached_property
    def requester(self) -> Requester:
        return load_requester(**self.kwargs)


class ExtractPage(RequesterMixin, PermissionCheckedMixin, WagtailAdminTemplateMixin, TemplateView):
    """A GET says who was found. Only a POST, which is logged, shows their data."""

    request: AuthenticatedRequest
    model = ErasureRequest
    permission_required = "disclose"
    header_icon = "doc-full"
    page_title = TITLE
    template_name = "association/privacy/backoffice/extract.html"

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        parent = {"url": reverse("privacy_search"), "label": "Retrouver une personne"}
        if person := self.requester.person:
            parent = {"url": person.get_backoffice_url(), "label": str(person)}
        return [*self.breadcrumbs_items, parent, {"url": "", "label": TITLE}]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**kwargs) | {
            "requester": self.requester,
            "namesakes": self.list_namesakes(),
            "pending_request": requests.find_pending_request(self.requester),
            "erasure_url": reverse("privacy_extract_erasure", kwargs=self.kwargs),
            "may_erase": self.user_has_permission("decide"),
        }

    def list_namesakes(self) -> list[Result]:
        """Return the other records and addresses under the same name, each with its own extract."""
        people = Person.objects.filter(pk__in=self.requester.namesake_ids)
        by_address = {found.identity.email: found for found in self.requester.namesake_occurrences}
        return [
            *(Result(str(person), get_extract_url(person), ["Fiche"]) for person in people),
            *(describe_occurrences([found]) for found in by_address.values()),
        ]

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        extract = open_extract(requester=self.requester, by=self.request.user)
        form = ReviewForm(request.POST, candidates=extract.candidates)
        sections = extract.get_sections(form.ticked, form.texts)
        if "json" in request.POST:
            return build_json_response(export.sections_as_json(sections))
        person = self.requester.person
        rows = [row for group in form.groups for row in group.rows]
        context = self.get_context_data(
            form=form,
            sections=sections,
            participation=get_participation(person, self.request.user) if person else None,
            is_partial=any(not row.is_ticked for row in rows),
            network=NetworkSettings.objects.first(),
            activities=ProcessingActivity.objects.filter(in_use=True),
        )
        return self.render_to_response(context)


class ExtractView(ReauthenticationRequiredMixin, ExtractPage):
    """An unattended session must not give all that is held about anybody."""


class RecordErasureFromExtractView(RequesterMixin, RecordErasureRequestView):
    """The form that records the request of somebody who was found, with or without a record."""

    label = "Enregistrer sa demande d’effacement"
    form_class = ReceptionForm

    def get_page_subtitle(self) -> str:
        return str(self.requester)

    def get_back_url(self) -> str:
        return reverse("privacy_extract", kwargs=self.kwargs)

    def get_consequences(self) -> list[str]:
        return ["Rien n’est effacé à cette étape : vous verrez d’abord ce qui le sera.", *self.consequences]

    def perform(self, data: dict[str, Any]) -> ErasureRequest:
        requester = self.requester
        return requests.receive_request(
            person=requester.person,
            user=requester.user,
            identity=requester.identity,
            received_on=data["received_on"],
            by=self.request.user,
        )
