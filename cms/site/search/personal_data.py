"""The personal data in the search index: copies of published content, removed along with it."""

from cms.privacy.table_policies import Erasure, declare_table

declare_table(
    "search.SearchEntry",
    "Entrées de la recherche du site qui citent la personne",
    purpose="Faire trouver ce qui est publié",
    retention="Aussi longtemps que la publication",
    erasure=Erasure.KEEP,
    reason="Une entrée suit ce qu’elle fait trouver : elle s’efface avec la fiche publique de la personne, "
    "et change avec la page qui la cite.",
    texts=("title", "text"),
    export_columns={"Titre": "title", "Adresse": "url"},
)
