"""The statements, and the former membership certificates, that were issued to an organisation."""

from django.db.models import QuerySet
from django.urls import reverse

from association.involvements.events import ORGANISATION_EVENTS
from association.involvements.registry import Involvement, Reading, Sentence, Topic, register
from association.membership.document_kinds import CERTIFICATE, YEAR_STATEMENT
from association.membership.year_statement.editions import ISSUE_PERMISSION, Edition
from cms.backoffice.display import link
from cms.backoffice.issued_documents import get_download_url
from cms.documents.models import IssuedDocument


@register
class IssuedStatements(Involvement[IssuedDocument]):
    code = "year_statement"
    label = "Relevés annuels et attestations"
    noun = "un relevé annuel ou une attestation"
    model = IssuedDocument
    permissions = (ISSUE_PERMISSION,)
    topic = Topic.MEMBERSHIP
    organisation = ("object_id",)
    includes_sites = False
    start = "issued_on"
    unaffected_by = ORGANISATION_EVENTS

    def get_rows(self) -> QuerySet[IssuedDocument]:
        return IssuedDocument.objects.filter(
            content_type__app_label="organisations",
            content_type__model="organisation",
            kind__in=[YEAR_STATEMENT.code, CERTIFICATE.code],
        )

    def describe(self, row: IssuedDocument, reading: Reading) -> Sentence:
        name = f"{row.label}, version {row.version}"
        if row.kind == CERTIFICATE.code:
            return Sentence(link(name, get_download_url(row)))
        if not Edition.from_key(row.key).is_readable(reading.user):
            return Sentence(name)
        url = reverse("membership:year", args=[row.object_id], query={"document": row.pk})
        return Sentence(link(name, url))
