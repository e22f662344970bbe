"""The declaration of the personal data in the table of full exports."""

from cms.privacy.table_policies import Erasure, declare_table

declare_table(
    "full_export.FullExport",
    "Export complet demandé par la personne",
    purpose="Permettre au réseau de récupérer toutes ses données",
    retention="Un jour",
    erasure=Erasure.DELETE,
    account=("requested_by",),
)
