"""The public charter views that are not Wagtail pages: open data, signed PDFs and interest declarations."""

from __future__ import annotations

import csv
from collections.abc import Mapping
from datetime import timedelta
from decimal import Decimal

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse, HttpResponseBase, JsonResponse
from django.shortcuts import get_object_or_404
from django.urls import path
from django.views.decorators.http import require_safe

from association.people.declaration_link_views import BaseDeclarationLinkView
from association.people.interest_link_forms import build_link_formset
from association.people.models import InterestDeclaration
from association.people.services.declarations import LINK_FIELDS
from cms.backoffice.uploaded_documents import document_response
from cms.core.dated import today
from cms.documents.exports import escape_formula
from cms.site.pages.models import NetworkSettings
from cms.site.pages.serving.cacheable import cacheable
from cms.site.pages.serving.page_lookup import get_public_page_or_404
from training.charter import register
from training.charter.models import FundingCharter, FundingRegisterPage
from training.charter.request_kinds import InterestsLink
from training.charter.services import interests
from training.charter.services.content import has_valid_declaration
from training.charter.signing_page import SignCharterView

# The register as open data. The columns are those of the French subsidy schema (SCDL « subventions »,
# https://schema.data.gouv.fr/scdl/subventions/), followed by our own.

OPEN_DATA_COLUMNS = (
    "nomAttribuant", "idAttribuant", "dateConvention", "referenceDecision", "nomBeneficiaire",
    "idBeneficiaire", "objet", "montant", "nature", "conditionsVersement", "datesPeriodeVersement", "idRAE",
    "notificationUE", "pourcentageSubvention", "natureAttribuant", "retire",
)  # fmt: skip
QUERY_PARAMETERS = (register.YEAR, register.PAYER)


def get_open_data_rows(query: Mapping[str, str]) -> list[dict[str, str]]:
    """Return the register lines that match a query, as {column: value}.

    The schema expects SIRET numbers, but only SIREN numbers are recorded, so those are given.
    """
    network = NetworkSettings.current()
    search = register.RegisterSearch(query)
    network_references = {
        line.reference for dossier in search.dossiers if dossier.is_network_course for line in dossier.lines
    }
    budgets = {line.reference: dossier.budget for dossier in search.dossiers for line in dossier.lines}
    return [
        {
            "nomAttribuant": line.payer,
            "idAttribuant": line.siren,
            "dateConvention": line.agreed_on.isoformat() if line.agreed_on else "",
            "referenceDecision": line.agreement,
            "nomBeneficiaire": line.beneficiary,
            "idBeneficiaire": network.siren if line.reference in network_references else "",
            "objet": f"{line.course} : {line.purpose}",
            "montant": f"{line.counted:.2f}",
            "nature": "aide en nature" if line.in_kind else "aide en numéraire",
            "conditionsVersement": "unique",
            "datesPeriodeVersement": f"{line.year}-01-01/{line.year}-12-31",
            "idRAE": "",
            "notificationUE": "non",
            "pourcentageSubvention": _format_share(line.counted, budgets[line.reference]),
            "natureAttribuant": line.kind,
            "retire": "oui" if line.withdrawn else "non",
        }
        for line in search.lines
    ]


def _format_share(amount: Decimal, budget: Decimal) -> str:
    """Format an amount as a fraction of the budget, between 0 and 1, as the schema requires."""
    return f"{amount / budget:.4f}" if budget else ""


@cacheable(query=QUERY_PARAMETERS)
def export_funding_csv(request: HttpRequest, index: str) -> HttpResponse:
    """Serve <register>/financements.csv, with the same filters as the register page."""
    get_public_page_or_404(request, index, FundingRegisterPage)
    response = HttpResponse(content_type="text/csv; charset=utf-8")
    response["Content-Disposition"] = 'attachment; filename="financements-formations.csv"'
    writer = csv.DictWriter(response, OPEN_DATA_COLUMNS)
    writer.writeheader()
    writer.writerows(
        {name: escape_formula(value) for name, value in row.items()}
        for row in get_open_data_rows(request.GET)
    )
    return response


@cacheable(query=QUERY_PARAMETERS)
def export_funding_json(request: HttpRequest, index: str) -> JsonResponse:
    """Serve <register>/financements.json, with the same filters as the register page."""
    get_public_page_or_404(request, index, FundingRegisterPage)
    return JsonResponse(
        {"subventions": get_open_data_rows(request.GET)}, json_dumps_params={"ensure_ascii": False}
    )


@require_safe
def download_signed_charter(request: HttpRequest, index: str, pk: int) -> HttpResponseBase:
    """Serve <register>/charte-<pk>.pdf, the signed PDF of a charter that is or was published."""
    get_public_page_or_404(request, index, FundingRegisterPage)
    charter = get_object_or_404(FundingCharter.objects.in_public_register(), pk=pk)
    response = document_response(
        charter.document, f"charte-{charter.year}-{charter.course_id}-v{charter.version}"
    )
    response["X-Robots-Tag"] = (
        "noindex"  # The PDF names the trainers, and is kept after their data is erased.
    )
    return response


# The page where a trainer, without an account, declares the interests shown with the programme.

#: An interest that ended longer ago than this no longer has to be declared (Code de la santé publique,
#: R1451-2).
FIVE_YEARS = timedelta(days=5 * 365)


class DeclareInterestsView(BaseDeclarationLinkView):
    """The declaration form, reached by a personal link while the charter accepts declarations.

    A GET declares nothing.
    """

    url_name = "programme_interests"
    template_name = "training/charter/interests.html"
    link_class = InterestsLink
    target_name = "interest"
    invalid_link_template = "training/charter/interests_over.html"

    def get_context_data(self, **kwargs):
        is_up_to_date = self.get_submitted_declaration() is not None and has_valid_declaration(self.interest)
        answered = is_up_to_date and "change" not in self.request.GET
        return {
            "links": None if answered else self.initial_links(),
            "nothing": False,
            "error": "",
            "interest": self.interest,
            "course": self.interest.charter.course,
            **super().get_context_data(**kwargs),
            **kwargs,
        }

    def get_accessible_declarations(self) -> QuerySet[InterestDeclaration]:
        """Return the person's declarations made under the e-mail address that the link was sent to."""
        return self.interest.person.declarations.readable_by_declarant([self.interest.email])

    def get_submitted_declaration(self) -> InterestDeclaration | None:
        return self.get_accessible_declarations().filter(pk=self.interest.declaration_id or 0).first()

    def initial_links(self):
        """Prefill the interests last declared for a course. The person's other declarations are private."""
        last = (
            self.get_submitted_declaration()
            or self.get_accessible_declarations().filter(source=InterestDeclaration.Source.PROGRAMME).first()
        )
        rows = list(last.links.values(*LINK_FIELDS)) if last else []
        limit = today() - FIVE_YEARS
        return build_link_formset([row for row in rows if row["end_on"] is None or row["end_on"] >= limit])

    def declare(self, *, nothing_to_declare, links):
        interests.answer_by_link(interest=self.interest, nothing_to_declare=nothing_to_declare, links=links)


urlpatterns = [
    path("interets/<str:token>/", DeclareInterestsView.as_view(), name="programme_interests"),
    path("financement-a-signer/<str:token>/", SignCharterView.as_view(), name="sign_charter"),
    path("<path:index>/financements.csv", export_funding_csv, name="funding_csv"),
    path("<path:index>/financements.json", export_funding_json, name="funding_json"),
    path("<path:index>/charte-<int:pk>.pdf", download_signed_charter, name="signed_charter"),
]
