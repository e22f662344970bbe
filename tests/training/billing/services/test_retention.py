"""Deleting quotes and agreements at the end of their retention period."""

from django.core.files.base import ContentFile

from tests.effects import record_effects
from tests.training.rows import HERSELF, create_seat, issue_for
from training.billing.models import BillingDocument, BillingDocumentLine
from training.billing.services.retention import purge_billing_documents


def test_purge_deletes_the_given_documents_with_their_lines_and_files(lesson):
    old, kept = (
        issue_for(create_seat(lesson, name, fee=HERSELF), kind="quote") for name in ("Aubry", "Blanc")
    )
    old.signed.save("devis.pdf", ContentFile(b"%PDF"))

    with record_effects() as effects:
        assert purge_billing_documents(BillingDocument.objects.filter(pk=old.pk)) == 1

    assert (BillingDocument.objects.get(), BillingDocumentLine.objects.get().document) == (kept, kept)
    assert not old.signed.storage.exists(old.signed.name)
    assert effects.emails == []
