"""The personal data of the search: copies of published content, and names that visitors searched for."""

from cms.privacy.table_policies import Erasure, declare_no_personal_data, declare_table

declare_table(
    "search.SearchEntry",
    "Entrées de la recherche du site qui citent la personne",
    purpose="Permettre de rechercher les contenus publiés",
    retention="Aussi longtemps que la publication",
    erasure=Erasure.KEEP,
    reason="Ces entrées sont effacées avec la fiche publique de la personne, et mises à jour avec les "
    "pages qui la citent.",
    texts=("title", "text"),
    export_columns={"Titre": "title", "Adresse": "url"},
)
declare_table(
    "search.DocumentText",
    "Documents publics dont le texte cite la personne",
    purpose="Permettre de rechercher les contenus publiés",
    retention="Aussi longtemps que la publication",
    erasure=Erasure.KEEP,
    reason="Ce texte est effacé dès que le document est remplacé, supprimé ou réservé.",
    texts=("text",),
    export_columns={"Fichier": "file_name"},
)
declare_table(
    "search.FailedSearch",
    "Recherches sans résultat qui citent la personne",
    purpose="Permettre de rechercher les contenus publiés",
    retention="Trois mois après la dernière recherche",
    erasure=Erasure.DELETE,
    texts=("text",),
)
declare_no_personal_data(
    "search",
    SearchSettings="synonyms and abbreviations of common words",
    SearchTerm="numbers of entries and frequencies, which follow SearchEntry",
)
declare_no_personal_data(
    "wagtailsearchpromotions",
    Query="the words for which staff pinned a result",
    QueryDailyHits="always empty: searches are not counted there",
    SearchPromotion="a public page that staff pinned",
)
