"""The privacy declaration of custom fields. Their values are declared with people and organisations."""

from cms.privacy.table_policies import Erasure, declare_table

declare_table(
    "custom_fields.CustomField",
    "Étiquettes ou listes de choix qui citent la personne",
    purpose="Classer les organisations et les personnes",
    retention="Tant que le réseau les utilise",
    erasure=Erasure.ANONYMISE,
    texts=("label", "choices"),
    export_columns={"Nom": "label"},
)
