"""The service that issues the certified extract of a decision."""

from association.governance.models import Meeting, Resolution
from association.governance.votes.decision_documents import get_extract_data
from association.governance.votes.document_kinds import EXTRACT
from cms.core.errors import BusinessRuleError
from cms.documents.models import IssuedDocument
from cms.documents.services import issue_if_changed


def has_certified_extracts(meeting: Meeting) -> bool:
    """Return whether the minutes are signed or approved. Until then, an extract is a draft."""
    return bool(meeting.minutes_approved_on) or meeting.has_all_signatures


def issue_extract(*, resolution: Resolution) -> IssuedDocument:
    """Return the stored extract of a decision. It is a new version if it no longer says the same.

    Raises:
        BusinessRuleError: The minutes are neither signed nor approved.
    """
    if not has_certified_extracts(resolution.item.meeting):
        raise BusinessRuleError("Faites d’abord signer le procès-verbal.")
    return issue_if_changed(kind=EXTRACT, record=resolution, data=get_extract_data(resolution))
