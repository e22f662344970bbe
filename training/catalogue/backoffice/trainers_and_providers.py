"""The back-office views of trainers and training providers."""

import uuid
from io import BytesIO
from typing import Any

from django import forms
from django.core.files.base import ContentFile
from django.core.files.uploadedfile import UploadedFile
from django.db import transaction
from PIL import Image, ImageOps
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel, ObjectList
from wagtail.admin.ui.tables import BooleanColumn, Column

from association.organisations.backoffice.organisations import organisation_chooser
from association.people.backoffice.choosers import person_chooser
from association.people.backoffice.fields import validate_not_impostor
from association.people.backoffice.new_person import NewPersonForm
from cms.backoffice.choosers import RecordChooserViewSet
from cms.backoffice.display import AbsoluteDateColumn, link_to_record
from cms.backoffice.image_encoding import convert_heic_upload
from cms.backoffice.search import Number
from cms.backoffice.uploaded_documents import StoredFileInput
from cms.backoffice.views.inspection import RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core import audit
from cms.core.upload_fields import UploadField
from training.catalogue.backoffice.detail_parts import DetailPartsMixin
from training.catalogue.models import Trainer, TrainingProvider

#: A larger image would take too much memory to decode. A stamp is printed about 6 cm wide.
MAX_STAMP_PIXELS = 30_000_000
STAMP_SIZE = (900, 900)


class NewTrainerForm(NewPersonForm):
    """The chooser form that creates a trainer, for a new or an existing person."""

    qualifications = forms.CharField(
        label="Titres et qualités",
        max_length=200,
        help_text=Trainer._meta.get_field("qualifications").help_text,
    )

    def resolve_existing_person(self, data):
        if person := super().resolve_existing_person(data):
            validate_not_impostor(person)
        return person

    @transaction.atomic
    def save(self):
        qualifications = self.cleaned_data["qualifications"]
        trainer, created = Trainer.objects.get_or_create(
            person=super().save(), defaults={"qualifications": qualifications}
        )
        if created:
            audit.record(trainer, "wagtail.create")
        return trainer


#: training.quality appends the part that shows a trainer's CV and diplomas.
TRAINER_PARTS = []


class BaseTrainerInspectView(RecordInspectView):
    def get_sections(self):
        rows = [
            [link_to_record(membership.course), membership.get_role_display(), membership.subject]
            for membership in self.object.courses.select_related("course").order_by("course__search_text")
        ]
        taught = TableSection("Formations", ["Formation", "Rôle", "Sujet"], rows, "Aucune pour l’instant.")
        return [*super().get_sections(), taught]


class TrainerInspectView(DetailPartsMixin, BaseTrainerInspectView):
    part_classes = TRAINER_PARTS


class TrainerForm(WagtailAdminModelForm):
    def clean_person(self):
        """Forbid changing the person, who would then teach under a charter without declaring interests."""
        person = self.cleaned_data["person"]
        if not self.instance.pk:
            validate_not_impostor(person)
        elif person.pk != self.instance.person_id:
            raise forms.ValidationError(
                "La personne associée à un intervenant ne peut pas être changée. Ajoutez un nouvel "
                "intervenant."
            )
        return person


class TrainerViewSet(RecordViewSet):
    """The trainer views. Interests in companies are not here: they are declared in each course's charter."""

    model = Trainer
    icon = "user"
    add_label = "Ajouter un intervenant"
    inspect_view_class = TrainerInspectView
    search_fields = ("person__search_text", "qualifications")
    select_related = ("person",)
    ordering = ("person__search_text", "pk")
    edit_handler = ObjectList(
        [
            FieldPanel("person", widget=person_chooser.widget_class),
            *map(FieldPanel, ("qualifications", "portrait", "presentation", "in_use")),
        ],
        base_form_class=TrainerForm,
    )
    list_display = [
        "person",
        Column("qualifications", label="Titres et qualités"),
        BooleanColumn("in_use", label="Actif", sort_key="in_use"),
    ]
    export = [
        ("Nom", "person"),
        ("Titres et qualités", "qualifications"),
        ("Actif", "in_use"),
    ]
    sections = [("Intervenant", ["person", "qualifications", "portrait", "presentation", "in_use"])]


class TrainerChooserViewSet(RecordChooserViewSet):
    model = Trainer
    icon = "user"
    search_fields = ("person__search_text",)
    choose_one_text = "Choisir un intervenant"
    choose_another_text = "Choisir un autre intervenant"
    edit_item_text = "Modifier cet intervenant"
    creation_form_class = NewTrainerForm
    creation_tab_label = "Nouvel intervenant"
    extra_columns = (("Titres et qualités", "qualifications"), ("Adresse e-mail", "person.preferred_email"))

    def get_object_list(self):
        return Trainer.objects.select_related("person").prefetch_related("person__emails")

    def user_can_create(self, user):
        return super().user_can_create(user) and user.has_perm("people.add_person")


class ProviderForm(WagtailAdminModelForm):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        stamp = self.fields["stamp"]
        self.fields["stamp"] = UploadField(
            label=stamp.label, required=False, help_text=str(stamp.help_text), widget=stamp.widget
        )

    def clean_stamp(self):
        """Convert a new stamp to a small PNG, so that no upload can prevent certificates from printing."""
        upload = self.cleaned_data["stamp"]
        png = BytesIO()
        if not isinstance(upload, UploadedFile):
            return upload
        convert_heic_upload(upload)
        try:
            image = Image.open(upload, formats=["PNG", "JPEG"])
            if image.width * image.height > MAX_STAMP_PIXELS:
                raise forms.ValidationError("Cette image est trop grande : recadrez-la autour du cachet.")
            image.thumbnail(STAMP_SIZE)
            ImageOps.exif_transpose(image).convert("RGBA").save(png, "PNG", icc_profile=None)
        except OSError, SyntaxError, ValueError, Image.DecompressionBombError:
            raise forms.ValidationError("Ce fichier n’est pas une image PNG ou JPEG lisible.") from None
        return ContentFile(png.getvalue(), f"{uuid.uuid4().hex}.png")


class ProviderViewSet(RecordViewSet):
    model = TrainingProvider
    icon = "home"
    add_label = "Ajouter un organisme de formation"
    search_fields = ("name", "nda_number")
    search_numbers = (Number.stored_in("nda_number"), Number.stored_in("dpc_number"))
    ordering = ("-is_network", "name")
    edit_handler = ObjectList(
        [
            FieldPanel("name"),
            FieldPanel("is_network"),
            FieldPanel("organisation", widget=organisation_chooser.widget_class),
            MultiFieldPanel(
                [FieldRowPanel(["nda_number", "dpc_number"]), "qualiopi_until"],
                heading="Agréments",
            ),
            MultiFieldPanel(
                ["signatory", "signing_city", FieldPanel("stamp", widget=StoredFileInput)],
                heading="Certificats",
            ),
            FieldPanel("website"),
        ],
        base_form_class=ProviderForm,
    )
    list_display = [
        "name",
        Column("nda_number", label="N° de déclaration d’activité", classname="bo-wide"),
        AbsoluteDateColumn("qualiopi_until", label="Qualiopi jusqu’au", sort_key="qualiopi_until"),
    ]
    export = [
        ("Nom", "name"),
        ("Organisme du réseau", "is_network"),
        ("N° de déclaration d’activité", "nda_number"),
        ("Qualiopi jusqu’au", "qualiopi_until"),
        ("N° d’organisme de DPC", "dpc_number"),
        ("Site internet", "website"),
    ]
    sections = [
        ("Organisme", ["name", "is_network", "organisation", "website"]),
        ("Agréments", ["nda_number", "dpc_number", "qualiopi_until"]),
        (
            "Certificats",
            [
                "signatory",
                "signing_city",
                ("Cachet et signature", lambda provider: "Enregistrés" if provider.stamp else "À ajouter"),
            ],
        ),
    ]


trainers = TrainerViewSet()
trainer_chooser = TrainerChooserViewSet("trainer_chooser")
providers = ProviderViewSet()
