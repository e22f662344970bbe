"""Privacy declarations for life events."""

from cms.privacy.table_policies import Erasure, declare_table

declare_table(
    "life_events.LifeEvent",
    "Changements de situation",
    purpose="Appliquer un changement à sa date, et pouvoir l’annuler",
    retention="Douze mois",
    erasure=Erasure.DELETE,
    person=("person", "successor"),
    account=("created_by", "cancelled_by"),
    texts=("details", "refusal"),
)
declare_table(
    "life_events.Step",
    "Suites d’un changement de situation",
    purpose="Pouvoir annuler un changement",
    retention="Douze mois",
    erasure=Erasure.DELETE,
    person=("successor",),
    texts=("journal", "result", "refusal"),
)
