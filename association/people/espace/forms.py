"""The forms of Mon espace."""

from django import forms

from association.people.models import Person, Profession, Specialty
from association.people.services.public_profiles import VISIBILITY_FIELDS
from cms.core.modules import Module, ModuleFieldsMixin
from cms.patches.django_internals import DetachedModelForm


class ProfileForm(DetachedModelForm):
    professions = forms.ModelMultipleChoiceField(
        label="Professions",
        queryset=Profession.objects.filter(in_use=True),
        required=False,
        widget=forms.CheckboxSelectMultiple,
    )
    specialties = forms.ModelMultipleChoiceField(
        label="Spécialités",
        queryset=Specialty.objects.filter(in_use=True),
        required=False,
        widget=forms.SelectMultiple(attrs={"size": 8}),
        help_text="Pour en choisir plusieurs, maintenez la touche Ctrl (ou Cmd).",
    )

    # The field is longer than the number because people type spaces between groups of digits.
    rpps = forms.CharField(label="N° RPPS", required=False, max_length=30, help_text="11 chiffres.")

    class Meta:
        model = Person
        fields = ["title", "first_name", "last_name", "gender", "rpps", "phone", "professions", "specialties",
                  "palliative_care"]  # fmt: skip

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        if self.instance.rpps:
            del self.fields["rpps"]

    def clean_phone(self):
        return Person._meta.get_field("phone").clean(self.cleaned_data["phone"], self.instance)


class EmailForm(forms.Form):
    address = forms.EmailField(
        label="Nouvelle adresse", widget=forms.EmailInput(attrs={"autocomplete": "email"})
    )


class PublicProfileForm(ModuleFieldsMixin, forms.Form):
    fields_by_module = {Module.GROUPS: ("show_groups",)}

    published = forms.BooleanField(label="Publier ma fiche sur le site", required=False)
    show_title = forms.BooleanField(label="ma civilité", required=False)
    show_professions = forms.BooleanField(label="ma profession", required=False)
    show_specialties = forms.BooleanField(
        label="mes spécialités",
        required=False,
        help_text="Ce sont vos compétences publiées : les visiteurs vous trouvent grâce à elles.",
    )
    show_affiliations = forms.BooleanField(label="mes lieux d’exercice", required=False)
    show_groups = forms.BooleanField(label="mes groupes de travail", required=False)
    show_phone = forms.BooleanField(label="mon téléphone professionnel", required=False)
    show_presentation = forms.BooleanField(label="ma présentation", required=False)
    presentation = forms.CharField(
        label="Présentation",
        required=False,
        max_length=1000,
        widget=forms.Textarea(attrs={"rows": 5}),
        help_text="Quelques lignes, 1 000 caractères au plus.",
    )

    @property
    def boxes(self) -> list[forms.BoundField]:
        """The checkboxes that choose which details are shown."""
        return [self[name] for name in VISIBILITY_FIELDS if name in self.fields]
