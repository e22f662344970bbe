"""Personal data declarations for the library: resources that mention a person, and replaced files."""

from cms.privacy.mentions import Mentions
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, declare_no_personal_data, declare_table
from cms.site.pages.personal_data import MANUAL_ERASURE_REASON
from knowledge.models import DocumentVersion

declare_table(
    "knowledge.Resource",
    "Notices de documents qui citent la personne",
    purpose="Informer les patients et les soignants",
    retention="Aussi longtemps que le document",
    erasure=Erasure.KEEP,
    reason=MANUAL_ERASURE_REASON,
    texts=("link_title", "url", "description", "publisher", "co_publishers"),
)
declare_table(
    "knowledge.DocumentVersion",
    "Fichiers de documents remplacés par la personne",
    purpose="Savoir ce que le site a publié, et pouvoir y revenir",
    retention="Cinq ans",
    erasure=Erasure.ANONYMISE,
    account=("replaced_by",),
    texts=("filename", "note"),
    export_columns={"Fichier": "filename", "Remplacé le": "replaced_at", "Motif": "note"},
    # Only the note is blanked. The file keeps the name under which it was published.
    erase=lambda rows, subject: Mentions(subject).redact_rows(rows, "note"),
    is_history=True,
)
declare_no_personal_data("knowledge", Drug="a medicine")
declare_retention(
    "knowledge.versions",
    "Fichiers remplacés des documents",
    months=60,
    basis="Cinq ans : durée utile pour savoir ce que le site a publié",
    find_expired=lambda cutoff: DocumentVersion.objects.filter(replaced_at__lt=cutoff),
)
