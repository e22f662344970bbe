"""The PDF and Word documents of the observatory."""

from cms.documents.kinds import declare_issued, declare_working_copy, has_permission
from observatory.reports.downloads import download_document, render_edition

#: A correction is another edition. A second version only adds the date of approval.
EDITION = declare_issued(
    "observatory.edition",
    "Rapport",
    render=render_edition,
    can_read=has_permission("observatory.view_edition"),
)
declare_working_copy(download_document, "It is a draft, or a Word copy to edit. The edition's PDF prevails.")
