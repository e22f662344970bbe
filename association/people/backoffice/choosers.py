"""The Wagtail chooser that searches for a person or creates one."""

from django.db.models import Case, When

from association.people.backoffice.new_person import NewPersonForm
from association.people.models import Person
from association.people.person_labels import format_person_with_work, format_professions, prefix_if_unverified
from cms.backoffice.choosers import RecordChooserViewSet
from cms.backoffice.search import EMAIL_SEARCH_FIELD


class PersonChooserViewSet(RecordChooserViewSet):
    """The person chooser.

    Anybody can sign up under another's name, so people with an unverified identity are marked and listed
    last.
    """

    model = Person
    icon = "user"
    search_fields = ("search_text", EMAIL_SEARCH_FIELD)
    choose_one_text = "Choisir une personne"
    choose_another_text = "Choisir une autre personne"
    edit_item_text = "Modifier cette personne"
    creation_form_class = NewPersonForm
    creation_tab_label = "Nouvelle personne"
    extra_columns = (
        ("Profession", lambda person: prefix_if_unverified(person, format_professions(person))),
        ("Exerce à", "main_organisation"),
        ("Adresse e-mail", "preferred_email"),
    )

    def get_object_list(self):
        unverified_last = Case(When(to_confirm=Person.ToConfirm.IDENTITY, then=1), default=0)
        people = (
            Person.objects.in_address_book()
            .with_main_affiliation()
            .order_by(unverified_last, *Person._meta.ordering)
        )
        return people.prefetch_related("professions", "emails")

    def describe_choice(self, person: Person) -> str:
        return format_person_with_work(person)


person_chooser = PersonChooserViewSet("person_chooser")
