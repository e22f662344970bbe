"""The letter of convocation as it was sent. Every e-mail and download gives its stored file."""

from association.governance.meetings.convocation_letter import render_convocation_pdf
from association.governance.meetings.document_kinds import CONVOCATION
from association.governance.models import Meeting
from cms.core.dated import today
from cms.documents.services import add_version, describe_replacement, get_current_version, store_document
from cms.mail.services import AttachmentFile


def issue_convocation(meeting: Meeting, reason: str = "") -> None:
    """Store the letter that leaves today, which names the one before it. The caller locks the meeting.

    Args:
        reason: What has changed since the former letter, in French.
    """
    replacement = describe_replacement(get_current_version(CONVOCATION, meeting))
    content = render_convocation_pdf(meeting, sent_on=today(), replacement=replacement)
    add_version(kind=CONVOCATION, record=meeting, content=content, reason=reason)


def make_convocation_attachment(meeting: Meeting) -> AttachmentFile:
    """Return the last letter that was issued as an e-mail attachment or, for a draft, its preview."""
    if meeting.state == Meeting.State.DRAFT:
        content = render_convocation_pdf(meeting)
    else:
        content = store_document(kind=CONVOCATION, record=meeting).read()
    return AttachmentFile("convocation.pdf", "application/pdf", content)
