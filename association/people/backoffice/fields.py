"""Fields of forms that choose a person or an organisation: a few letters of its name find it."""

from django import forms

from association.organisations.backoffice.organisations import organisation_chooser
from association.organisations.models import Organisation
from association.people.backoffice.choosers import person_chooser
from association.people.models import Person


class PersonField(forms.ModelChoiceField):
    def __init__(self, label="Personne", **options):
        super().__init__(Person.objects.all(), label=label, widget=person_chooser.widget_class, **options)


class OrganisationField(forms.ModelChoiceField):
    def __init__(self, label="Organisation", **options):
        widget = organisation_chooser.widget_class
        super().__init__(Organisation.objects.all(), label=label, widget=widget, **options)


def refuse_impostor(person):
    """A validator, for a field that opens private papers to the person chosen."""
    if person.may_be_impostor:
        raise forms.ValidationError(person.unrecognised_in_words)
