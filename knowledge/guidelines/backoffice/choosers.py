"""Choosing the authors and reviewers of a guideline, for staff who may not read the records of people.

The people's own chooser is for those who read their records; a communication officer does not, and reads here
no address.
"""

from association.people.backoffice.choosers import PersonChooserViewSet


class AuthorChooserViewSet(PersonChooserViewSet):
    register_widget = False
    reading_permission = "knowledge.view_guidelinestanding"
    search_fields = ("search_text",)
    beside = PersonChooserViewSet.beside[:2]
    creation_form_class = None


author_chooser = AuthorChooserViewSet("guideline_author_chooser", url_prefix="referentiels/personnes")
