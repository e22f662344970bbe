"""The PDF of a signed funding file."""

from cms.documents.kinds import declare_issued, has_permission
from training.charter.documents import charter_pdf

#: An amendment is another charter, so each one has a single version.
SIGNED_CHARTER = declare_issued(
    "charter.signed",
    "Dossier de financement",
    render=charter_pdf,
    can_read=has_permission("charter.view_fundingcharter"),
)
