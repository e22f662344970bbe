"""A draft guideline, and a published one that skipped its reviews."""

from knowledge.guidelines.services.pdf_publication import publish_pdf
from tests import factories
from tests.knowledge.factories import create_draft, get_guideline_status
from tests.shared_fixtures import shared_fixture


@shared_fixture
def draft(site):
    return create_draft(site, attachments=[])


@shared_fixture
def published(draft):
    """The same guideline as `draft`, once its first version is online."""
    publish_pdf(lifecycle=draft, number=1, validated_on=factories.today(), body="Conseil")
    return get_guideline_status(draft.page)
