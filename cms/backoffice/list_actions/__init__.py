"""Actions on the rows of a list: those that are ticked, or else all of them, across its pages.

An app declares a `ListAction` in its `list_actions.py` (see `registry.py`). The frame gives it a line in the
menu « Agir », a form, a preview, a confirmation (`cms/backoffice/views/bulk.py`), a stored run that the
worker takes over when it is long (`runs.py`), and a report (`reports.py`).
"""
