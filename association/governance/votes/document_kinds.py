"""The certified extract of the minutes, which staff hand to a bank or an authority."""

from association.governance.votes.decision_documents import render_extract_pdf
from cms.documents.kinds import declare_issued, has_permission

EXTRACT = declare_issued(
    "governance.extract",
    "Extrait du procès-verbal",
    render=render_extract_pdf,
    can_read=has_permission("governance.view_resolution"),
)
