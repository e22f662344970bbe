"""The file for the préfecture, which holds the officers' home addresses."""

from association.governance.prefecture.documents import render_declaration_pdf
from cms.documents.kinds import declare_issued, has_permission

PREFECTURE_FILE = declare_issued(
    "governance.prefecture_file",
    "Dossier pour la préfecture",
    render=render_declaration_pdf,
    can_read=has_permission("governance.add_prefecturedeclaration"),
    is_confidential=True,
)
