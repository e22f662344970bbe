"""Shared building blocks of the back office (the Wagtail admin).

`RecordViewSet` (viewsets.py) gives a model its list, detail page, form, history and export. A change of state
is a `TransitionView` (transitions.py): a confirmation page lists the consequences, then one service applies
the change or raises `BusinessRuleError` with the message to display.

The app also holds the menu (menu_tree.py), the staff roles (roles.py), the dashboard panels (dashboard.py),
the trash (trash/, with the model `DeletedRecord`), the global search (global_search.py), and the screens for
imports (imports/) and outgoing e-mail (mail/).
"""
