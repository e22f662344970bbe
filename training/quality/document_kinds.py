"""The PDF documents of a session's audit folder."""

from cms.documents.kinds import declare_working_copy
from training.quality.session_folder import render_session_document

declare_working_copy(render_session_document, "It sums up today's records for an auditor, who checks them.")
