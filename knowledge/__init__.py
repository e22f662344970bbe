"""The network's medical publications: guidelines, drug sheets and the document library.

The main models are `GuidelinePage` (`guidelines/`), `DrugSheetPage` and `Drug` (`drugs/`), `Resource` and
`DossierPage` (`library/`), `CancerPage` (`cancers/`) and `SharedItem` (`other_networks/`). `wagtail_hooks.py`
registers the back-office views.
"""
