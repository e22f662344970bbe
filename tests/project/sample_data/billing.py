"""Test objects for every billing URL, with data that only sellers and payers may read."""

from django.core.files.base import ContentFile

from association.organisations.models import Organisation
from tests.project.sample_data import registration as registration_data
from tests.training.billing.helpers import configure_invoicing, mark_attended
from tests.training.factories import AGREEMENT_DETAILS
from training.billing.models import BillingDocument, Fee
from training.billing.services import issuing, payers
from training.billing.services.card import SeatPaymentLink
from training.registration.models import Certificate


def populate(canary):
    """Create an employer-paid sale with an accepted quote, a pending agreement and an invoice."""
    configure_invoicing()
    registration = registration_data.get_first_registration()
    session = registration_data.get_session()
    organisation = Organisation.objects.members().first()
    fee = {"payer": "employer", "billed_to": f"{canary} employeur\n81000 Albi"}
    Fee.objects.create(registration=registration, price=180, notice_days=3, **fee)
    type(registration).objects.filter(pk=registration.pk).update(organisation=organisation)
    vars(session.course).update(AGREEMENT_DETAILS)
    [payer] = payers.get_session_payers(session)
    issuing.issue(session=session, payer=payer.key, kind="agreement")
    get_agreement().signed.save("signe.pdf", ContentFile(b"%PDF-1.4 " + canary.encode()))
    issuing.accept_document(
        document=issuing.issue(session=session, payer=payer.key, kind="quote"), by=f"{canary} accord"
    )
    mark_attended(registration)
    issuing.issue(session=session, payer=payer.key, kind="invoice")


def get_agreement():
    return BillingDocument.objects.get(kind="agreement")


URL_PARAMETERS = {
    ("/paiement/inscription/", "token"): lambda: (
        SeatPaymentLink(registration_data.get_first_registration().fee).token
    ),
    ("/admin/billingdocument/", "pk"): lambda: get_agreement().pk,
    ("/admin/billingdocument/accord/", "pk"): lambda: get_agreement().pk,
    ("/admin/billingdocument/joindre/", "pk"): lambda: BillingDocument.objects.get(kind="quote").pk,
    ("/admin/billingdocument/justificatifs/", "pk"): lambda: get_agreement().organisation_id,
    ("/admin/billingdocument/session/", "pk"): lambda: registration_data.get_session().pk,
    ("/espace/organisation/formations/", "pk"): lambda: get_agreement().pk,
    ("/espace/organisation/formations/certificats/", "pk"): lambda: (
        Certificate.objects.get(registration=registration_data.get_first_registration()).pk
    ),
}
