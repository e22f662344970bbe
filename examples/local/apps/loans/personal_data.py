"""What the loans say about people, for the export of their data and for their erasure."""

from cms.privacy.table_policies import Erasure, declare_table

declare_table(
    "loans.Loan",
    "Matériel prêté à la personne",
    purpose="Suivre le matériel que prête le réseau",
    retention="Jusqu’au retour du matériel",
    erasure=Erasure.DELETE,
    person=("borrower",),
)
declare_table(
    "loans.InventoryAnswer",
    "État du matériel, selon la personne",
    purpose="Suivre le matériel que prête le réseau",
    retention="Aussi longtemps que la fiche",
    erasure=Erasure.DELETE,
    person=("person",),
)
