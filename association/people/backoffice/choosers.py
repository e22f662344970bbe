"""Choosing a person in a form: found among those of the same name, or recorded on the spot."""

from django.db.models import Case, When

from association.people.backoffice.new_person import NewPersonForm
from association.people.in_words import professions, with_doubt, with_work
from association.people.models import Person
from cms.backoffice.choosers import RecordChooserViewSet
from cms.backoffice.search import ADDRESSES


class PersonChooserViewSet(RecordChooserViewSet):
    """Anybody may open an account under another's name: who was never recognised is marked, and last."""

    model = Person
    icon = "user"
    search_fields = ("search_text", ADDRESSES)
    choose_one_text = "Choisir une personne"
    choose_another_text = "Choisir une autre personne"
    edit_item_text = "Modifier cette personne"
    creation_form_class = NewPersonForm
    creation_tab_label = "Nouvelle personne"
    beside = (
        ("Profession", lambda person: with_doubt(person, professions(person))),
        ("Exerce à", "main_organisation"),
        ("Adresse e-mail", "preferred_email"),
    )

    def get_object_list(self):
        doubt = Case(When(to_confirm=Person.ToConfirm.IDENTITY, then=1), default=0)
        people = Person.objects.with_main_post().order_by(doubt, *Person._meta.ordering)
        return people.prefetch_related("professions", "emails")

    def in_words(self, person):
        return with_work(person)


person_chooser = PersonChooserViewSet("person_chooser")
