"""The kinds of search results of this app, ranked before the news."""

from cms.site.pages.indexing.search_kinds import SearchKind

CANCER_SEARCH_KIND = SearchKind("cancers", "Cancers", order=5, weight=1.2)
GUIDELINE_SEARCH_KIND = SearchKind("referentiels", "Référentiels", order=10)
DRUG_SHEETS = SearchKind("medicaments", "Fiches médicament", order=15)
DOSSIER_SEARCH_KIND = SearchKind("dossiers", "Dossiers", order=20)
