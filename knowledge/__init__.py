"""The network's medical publications: guidelines, drug sheets and the document library.

The main models are `GuidelinePage` (`guidelines/`), `DrugSheetPage` and `Drug` (`drugs/`), `Resource` and
`DossierPage` (`library/`), `CancerPage` (`cancers/`) and `SharedItem` (`other_networks/`). `wagtail_hooks.py`
registers the back-office views.

A medical text has one copy: the PDF of a guideline or a drug sheet is made from its published page at each
request. It is never shortened automatically, so a one-page summary reuses whole validated sections.
"""
