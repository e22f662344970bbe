"""The chooser for a guideline's authors and reviewers.

The standard person chooser requires permission to view people, which a communication officer does not have.
This one only requires permission to view guidelines, and shows no e-mail address. Creating a person in it
still requires permission to add people.
"""

from association.people.backoffice.choosers import PersonChooserViewSet


class AuthorChooserViewSet(PersonChooserViewSet):
    register_widget = False
    choose_permission = "knowledge.view_guidelinelifecycle"
    search_fields = ("search_text",)
    extra_columns = PersonChooserViewSet.extra_columns[:2]


author_chooser = AuthorChooserViewSet("guideline_author_chooser", url_prefix="referentiels/personnes")
