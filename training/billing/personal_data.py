"""What the sales hold of people: who pays for a training, and for whom."""

from cms.privacy.handling import Erasure, declare_table, declare_without_people
from cms.privacy.mentions import Mentions
from cms.privacy.retention import declare_retention
from training.billing.models import Fee, Paper
from training.billing.services.forgetting import forget
from training.registration.personal_data import LABOUR_CODE

#: What was said of who pays.
SAID = {"billed_to": "", "billing_email": "", "fund": "", "order_number": ""}
TYPED = ("billed_to", "fund", "order_number")
KEPT = {
    "why": "Vendre une formation et en être payé",
    "kept": "Dix ans",
    "erasure": Erasure.KEEP,
    "reason": "Une facture est une pièce comptable, que la loi fait garder telle quelle dix ans (Code de "
    "commerce, L123-22).",
}


def erase_from_fees(rows, subject):
    """Who only receives the invoices of others leaves what was said of their places."""
    Mentions(subject).blank(rows, *TYPED)
    rows.filter(registration__person__in=[subject.person_id]).update(**SAID)
    rows.filter(billing_email__in=subject.emails).update(billing_email="")


declare_table(
    "billing.Fee",
    "Prix d’une place en formation, et qui le paie",
    why="Vendre une formation et en être payé",
    kept="Cinq ans",
    erasure=Erasure.ANONYMISE,
    person=("registration__person",),
    texts=TYPED,
    address=("billing_email",),
    erase=erase_from_fees,
    first=True,  # while the registration still says whose it is
)
declare_table(
    "billing.Paper",
    "Devis, conventions et factures de formation",
    person=("person", "lines__registration__person"),
    address=("email",),
    texts=("payer", "agreed_by", "reason"),
    describe={"Document": str, "Au nom de": "payer", "Accord donné par": "agreed_by", "Motif": "reason"},
    on_request=("Accord donné par",),
    **KEPT,
)
declare_table(
    "billing.PaperLine",
    "Personnes inscrites sur un devis, une convention ou une facture de formation",
    person=("registration__person",),
    texts=("label",),
    **KEPT,
)
declare_table(
    "billing.PaperPayment",
    "Paiements d’une formation dont la référence cite la personne",
    texts=("reference", "cancelled_because"),
    describe={"Sujet": str, "Référence": "reference", "Motif de l’annulation": "cancelled_because"},
    related=("invoice",),
    **KEPT,
)
declare_without_people("billing", BillingSettings="how the network is paid")
declare_retention(
    "billing.fees",
    "Qui paie une place en formation",
    months=60,
    least=36,
    basis=LABOUR_CODE,
    due=lambda cutoff: Fee.objects.filter(registration__session__ends_at__lt=cutoff).exclude(**SAID),
    purge=lambda rows: rows.update(**SAID),
)
declare_retention(
    "billing.papers",
    "Devis, conventions et factures de formation",
    months=120,
    least=120,
    basis="Code de commerce, art. L123-22\u00a0: pièces comptables, dix ans",
    due=lambda cutoff: Paper.objects.filter(issued_on__lt=cutoff).exclude(
        credit_notes__issued_on__gte=cutoff
    ),
    purge=forget,
)
