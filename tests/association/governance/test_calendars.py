"""The calendar of each person follows a meeting and their place in it, and saving sends nothing else."""

import pytest
from django.core.files.base import ContentFile

from association.governance.meetings.services import agenda_documents
from cms.mail.models import Message
from tests.association.governance import factories
from tests.association.governance.backoffice_helpers import meeting_action_url
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
HOLDER = "centres-1@membres.invalid"


@shared_fixture
def meeting():
    return factories.create_assembly(colleges=["Centres"], per_college=2)


def test_late_documents_are_announced_once_and_on_request(meeting, secretary_client):
    item, confidential = meeting.items.all()[:2]
    meeting.items.filter(pk=confidential.pk).update(audience="confidential")
    agenda_documents.add_document(item=item, title="Budget", upload=ContentFile(b"%PDF", "a.pdf"))
    agenda_documents.add_document(item=confidential, title="Litige", upload=ContentFile(b"%PDF", "b.pdf"))
    url = meeting_action_url(meeting, "ordre-du-jour")
    sent = Message.objects.filter(kind="governance.documents_added", address=HOLDER)
    assert "Prévenir par e-mail" in secretary_client.get(url).text
    assert not sent.exists()
    secretary_client.post(url, {"operation": "announce"})
    assert "déjà été annoncés" in secretary_client.post(url, {"operation": "announce"}).text
    assert "Budget" in sent.get().text
    assert "Litige" not in sent.get().text
