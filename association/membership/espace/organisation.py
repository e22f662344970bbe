"""The « Mon organisation » pages: an organisation's data, representatives and affiliated professionals."""

from __future__ import annotations

from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.functional import cached_property
from django.views.generic import TemplateView, View

from association.membership.confirmations.proposal_fields import (
    format_proposal_value,
    get_proposal_field_label,
    sort_field_names,
)
from association.membership.document_kinds import SIGNATURE_PROOF
from association.membership.models import ChangeProposal, Confirmation, Membership, OnlineSignature
from association.membership.organisation_page.overview import OverviewMixin
from association.membership.organisation_page.services import Access
from association.membership.representatives.models import Representative
from association.membership.rules.lifecycle import Status
from association.organisations.models import Organisation
from association.people.espace.pages import PersonalAreaMixin
from association.people.models import Affiliation, Person
from cms.backoffice.private_files import generated_file_response
from cms.core.dated import has_ended, today
from cms.documents.services import read_document
from cms.forms.views import EditLockMixin
from cms.site.pages.layout.pagination import paginate

PEOPLE_PER_PAGE = 50
MAX_PROPOSALS_SHOWN = 10

#: The sentence that explains each membership status to the member.
MEMBERSHIP_STATUS_MESSAGES = {
    Status.CANDIDATE: "Candidature reçue, en attente de décision.",
    Status.ADMITTED: "Admise : il manque encore la signature des textes fondateurs.",
    Status.ACTIVE: "Membre du réseau.",
    Status.SUSPENDED: "Adhésion suspendue. Contactez le réseau pour en savoir plus.",
}


class OrganisationPage(PersonalAreaMixin):
    """The base view for a page about an organisation that the user represents, or one of its sites."""

    needs_person = True

    @cached_property
    def organisation(self) -> Organisation:
        visible = Organisation.objects.visible_to(self.request.user).select_related(
            "type", "department", "parent"
        )
        return get_object_or_404(visible, pk=self.kwargs["pk"])

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {"organisation": self.organisation}


class OrganisationsView(PersonalAreaMixin, TemplateView):
    """The list of the organisations that the user represents. It redirects if there is only one."""

    title = "Mes organisations"
    template_name = "association/membership/espace/organisation/list.html"
    needs_person = True

    def get(self, request, *args, **kwargs):
        terms = Representative.objects.active().for_person(self.person).select_related("organisation")
        terms = terms.filter(organisation__in=Organisation.objects.represented_by(request.user))
        rows = sorted(terms, key=lambda row: row.organisation.search_text)
        if not rows:
            raise Http404
        if len(rows) == 1:
            return redirect("espace_organisation_detail", pk=rows[0].organisation_id)
        return self.render_to_response(self.get_context_data(representations=rows))


class OrganisationView(OrganisationPage, OverviewMixin, EditLockMixin, TemplateView):
    title = "Mon organisation"
    template_name = "association/membership/espace/organisation/detail.html"
    access = Access(keeps_record=True, sees_invoices=True, sees_training=True)

    @property
    def reader(self) -> Person | None:
        return self.person

    def post(self, request: HttpRequest, pk: int) -> HttpResponse:
        if "releve" in request.GET:
            return self.download_statement()
        if not self.takes_order_number:
            raise Http404
        return self.save_order_number()

    def get_context_data(self, **kwargs):
        organisation = self.organisation
        represented = Organisation.objects.represented_by(self.request.user)
        representatives = organisation.representatives.select_related("person")
        not_ended = [row for row in representatives if not has_ended(row)]
        holders_first = sorted(not_ended, key=lambda row: (row.kind != row.Kind.HOLDER, row.start_on))
        proposals = list(organisation.proposals.select_related("proposed_by")[:MAX_PROPOSALS_SHOWN])
        waiting = next((proposal for proposal in proposals if proposal.is_waiting), None)
        return super().get_context_data(**kwargs) | {
            "page_title": str(organisation),
            "represents_parent": represented.filter(pk=organisation.parent_id).exists(),
            "contacts": organisation.contacts.all(),
            "sites": organisation.sites.filter(closed_on=None).order_by("search_text"),
            "membership": self.membership(),
            "representatives": holders_first,
            "past": [row for row in representatives if row not in not_ended],
            "people": get_current_affiliations(organisation).count(),
            "waiting": waiting,
            "proposals": [get_proposal_context(proposal) for proposal in proposals],
            "today": today(),
            "confirmed_at": Confirmation.objects.get_last_confirmed_at(organisation),
        }

    def membership(self) -> dict[str, object] | None:
        """Return the template context of the membership. A site shows that of its legal entity."""
        owner = self.organisation.parent or self.organisation
        memberships = Membership.objects.with_college().filter(organisation=owner).order_by("-pk")
        membership = memberships.filter(status__in=Status.open()).first() or memberships.first()
        if membership is None:
            return None
        return {
            "owner": owner,
            "status_message": MEMBERSHIP_STATUS_MESSAGES.get(
                membership.status, f"{membership.get_status_display()}."
            ),
            "since": membership.active_from,
            "until": membership.last_day,
            "college": membership.college_name,
            "signatures": self.signatures(membership),
        }

    def signatures(self, membership: Membership) -> list[dict[str, object]]:
        """Return each signature, with the id of its proof if it was made online and the user may see it."""
        online = OnlineSignature.objects.visible_to(self.request.user)
        proofs = dict(online.filter(signature__membership=membership).values_list("signature", "pk"))
        signatures = membership.signatures.select_related("text").order_by("signed_on", "pk")
        return [{"signature": signature, "proof": proofs.get(signature.pk)} for signature in signatures]


class SignatureProofView(PersonalAreaMixin, View):
    """The PDF proof of an online signature."""

    needs_person = True

    def get(self, request, pk):
        related = ("signature__membership__organisation", "signature__text", "user")
        online = get_object_or_404(
            OnlineSignature.objects.visible_to(request.user).select_related(*related), pk=pk
        )
        return generated_file_response(
            read_document(SIGNATURE_PROOF, online), f"preuve-{online.reference}.pdf"
        )


class OrganisationPeopleView(OrganisationPage, TemplateView):
    """The list of affiliated professionals. It shows their names and job titles, and no other details."""

    title = "Professionnels rattachés"
    template_name = "association/membership/espace/organisation/people.html"

    def get_context_data(self, **kwargs):
        posts = paginate(
            get_current_affiliations(self.organisation), self.request.GET.get("page"), PEOPLE_PER_PAGE
        )
        return super().get_context_data(**kwargs) | {"posts": posts}


def get_current_affiliations(organisation: Organisation) -> QuerySet[Affiliation]:
    """Return today's affiliations with an organisation or one of its sites, sorted by person."""
    site_ids = Organisation.objects.filter(parent=organisation).order_by().values("pk")
    affiliations = Affiliation.objects.active().filter(organisation=organisation) | (
        Affiliation.objects.active().filter(organisation__in=site_ids)
    )
    return affiliations.select_related("person", "organisation").order_by("person__search_text", "pk")


def get_proposal_context(proposal: ChangeProposal) -> dict[str, object]:
    """Return the template context of a proposal: each field's old and new value, and its acceptance."""
    return {
        "proposal": proposal,
        "lines": [
            {
                "label": get_proposal_field_label(name),
                "old": format_proposal_value(name, proposal.values[name][0]),
                "new": format_proposal_value(name, proposal.values[name][1]),
                "accepted": name in proposal.accepted,
            }
            for name in sort_field_names(proposal.values)
        ],
    }
