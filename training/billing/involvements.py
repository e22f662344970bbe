"""The quotes and agreements of a payer, and the way to its proofs of attendance."""

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html

from association.involvements.events import ALL_EVENTS, EventKind
from association.involvements.qualifiers import Choices, DateRange, build_yes_no
from association.involvements.registry import Action, Involvement, Reading, Sentence, Topic, register
from association.involvements.sentences import add_parties
from cms.backoffice.display import link_to_record, status_tag
from cms.core.dated import today
from cms.core.french import euros, french_date
from training.billing.models import BillingDocument, InvoicedSeat
from training.billing.outcomes import KeepOffer
from training.billing.rules import BillingDocumentKind
from training.billing.tones import get_status_tone
from training.catalogue.qualifiers import build_course_qualifier, build_session_qualifier


@register
class QuotesAndAgreements(Involvement[BillingDocument]):
    code = "billing_document"
    label = "Devis et conventions de formation"
    noun = "un devis ou une convention de formation"
    current_words = "en attente d’accord"
    past_values = {"agreed": ["yes"]}
    qualifiers = (
        Choices("kind", "Nature", "kind", BillingDocumentKind.choices[:2]),
        build_course_qualifier("session__course"),
        build_session_qualifier("session"),
        build_yes_no("agreed", "Accord", Q(agreed_on__isnull=False), "Reçu", "Non reçu"),
    )
    model = BillingDocument
    permissions = ("billing.view_billingdocument",)
    topic = Topic.INVOICES
    person = ("person",)
    organisation = ("organisation",)
    start = "issued_on"
    position = 60
    related = ("session__course", "organisation")
    outcomes = dict.fromkeys((EventKind.LEAVING, EventKind.ABSORPTION), (KeepOffer(),))
    unaffected_by = ALL_EVENTS - {EventKind.LEAVING, EventKind.ABSORPTION}

    def get_current_filter(self) -> Q:
        """Select what `BillingDocument.awaits_agreement()` accepts, until the session is over."""
        is_unanswered = Q(agreed_on=None, replaced_by=None, session__cancelled_on=None)
        is_valid = Q(due_on=None) | Q(due_on__gte=today())
        is_ahead = Q(session__ends_at=None) | Q(session__ends_at__gt=timezone.now())
        return is_unanswered & is_valid & is_ahead

    def describe(self, row: BillingDocument, reading: Reading) -> Sentence:
        text = format_html("{} pour « {} » : {}", link_to_record(row), row.session.course, euros(row.total))
        details = [f"Valable jusqu’au {french_date(row.due_on)}"] if row.due_on and row.is_unanswered else []
        status = status_tag(row.status_display, get_status_tone(row))
        return Sentence(add_parties(text, reading, row.organisation), details, status)


@register
class PaidSeats(Involvement[InvoicedSeat]):
    """The thread has the invoices and the attendance already, so a record only offers the proofs."""

    code = "paid_seat"
    label = "Places de formation facturées"
    noun = "une place de formation facturée"
    qualifiers = (
        build_course_qualifier("registration__session__course"),
        build_session_qualifier("registration__session"),
        DateRange("starts", "Début de la session", "registration__session__starts_at"),
    )
    model = InvoicedSeat
    permissions = ("billing.manage_billingdocument",)
    topic = Topic.TRAINING
    organisation = ("employer",)
    position = 55
    related = ("registration__session__course",)
    unaffected_by = ALL_EVENTS

    def get_rows(self) -> QuerySet[InvoicedSeat]:
        return InvoicedSeat.objects.filter(is_corrected=False)

    def describe(self, row: InvoicedSeat, reading: Reading) -> Sentence:
        return Sentence(format_html("Place facturée : {}", link_to_record(row.registration.session)))

    def get_actions(self, reading: Reading) -> list[Action]:
        from training.billing.payer_proof import PayerProof  # It loads the services of invoices and PDFs.

        if not PayerProof.for_organisation_and_sites(reading.record).is_ready:
            return []
        url = reverse("billingdocument:proof", args=[reading.record.pk])
        return [Action("Justificatifs de formation", url)]
