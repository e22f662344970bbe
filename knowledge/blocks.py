"""StreamField blocks of drug sheets and dossiers."""

from django.core.exceptions import ValidationError
from django.forms.utils import ErrorList
from wagtail import blocks
from wagtail.blocks.struct_block import StructBlockValidationError
from wagtail.documents.blocks import DocumentChooserBlock

from cms.site.pages.blocks import CalloutBlock

SECTION_RICH_TEXT_FEATURES = ["h3", "bold", "italic", "link", "ol", "ul", "document-link"]
#: The headings that replace the labels written for patients, in a sheet for professionals.
PROFESSIONAL_HEADINGS = {"purpose": "Indications", "taking": "Posologie et administration"}


class DrugSheetSectionBlock(blocks.RichTextBlock):
    """A drug sheet section with a fixed heading, so that all drug sheets have the same structure."""

    def __init__(self, label, **kwargs):
        super().__init__(label=label, features=SECTION_RICH_TEXT_FEATURES, **kwargs)

    def get_context(self, value, parent_context=None):
        context = super().get_context(value, parent_context)
        variant = getattr(context.get("page"), "variant", "")
        return context | {"heading": get_section_heading(self.name, variant), "anchor": self.name}

    class Meta:
        icon = "pilcrow"
        template = "knowledge/blocks/drug_sheet_section.html"


DRUG_SHEET_BLOCKS: list[tuple[str, blocks.Block]] = [
    (
        "purpose",
        DrugSheetSectionBlock(
            "À quoi sert ce médicament",
            description="Ce qu’il soigne, et comment, en quelques phrases.",
            preview_value="<p>Ce médicament ralentit la maladie. Il ne se prend que sur ordonnance, et son "
            "effet se juge après plusieurs semaines.</p>",
        ),
    ),
    (
        "taking",
        DrugSheetSectionBlock(
            "Comment le prendre",
            description="Quand, comment, et que faire en cas d’oubli.",
            preview_value="<ul><li>Chaque matin, à la même heure, avec un verre d’eau.</li></ul><h3>En cas "
            "d’oubli</h3><p>Ne doublez pas la prise suivante.</p>",
        ),
    ),
    (
        "side_effects",
        DrugSheetSectionBlock(
            "Effets indésirables et conduite à tenir",
            description="Chaque effet, ce qu’il faut faire, et quand appeler.",
            preview_value="<h3>Fatigue</h3><p>Reposez-vous, bougez un peu chaque jour. <b>Appelez</b> si "
            "elle vous empêche de vous lever.</p>",
        ),
    ),
    (
        "interactions",
        DrugSheetSectionBlock(
            "Interactions",
            description="Médicaments, plantes et aliments à éviter.",
            preview_value="<p>Montrez à votre pharmacien tout ce que vous prenez, même sans ordonnance.</p>"
            "<ul><li>Pas de pamplemousse.</li></ul>",
        ),
    ),
    (
        "monitoring",
        DrugSheetSectionBlock(
            "Surveillance",
            description="Examens à faire, à quel rythme.",
            preview_value="<ul><li>Une prise de sang avant chaque cycle.</li><li>Un électrocardiogramme tous "
            "les trois mois.</li></ul>",
        ),
    ),
    ("callout", CalloutBlock()),
]
#: Each section may appear only once. Call-outs are not limited.
DRUG_SHEET_BLOCK_COUNTS = {
    name: {"max_num": 1} for name, block in DRUG_SHEET_BLOCKS if isinstance(block, DrugSheetSectionBlock)
}


def get_section_heading(name: str, variant: str) -> str:
    """Return the heading of a section of a drug sheet, in the words of the sheet's audience."""
    if variant == "professionals" and name in PROFESSIONAL_HEADINGS:
        return PROFESSIONAL_HEADINGS[name]
    return dict(DRUG_SHEET_BLOCKS)[name].label


class DossierSectionBlock(blocks.StructBlock):
    """One step of a dossier, with the guidelines to read and the forms and tools to use."""

    title = blocks.CharBlock(label="titre", max_length=120)
    text = blocks.RichTextBlock(label="texte", required=False, features=SECTION_RICH_TEXT_FEATURES)
    pages = blocks.ListBlock(
        blocks.PageChooserBlock(label="page"), label="référentiels, fiches et autres pages", default=[]
    )
    documents = blocks.ListBlock(
        DocumentChooserBlock(label="document"), label="outils et formulaires", default=[]
    )

    class Meta:
        label = "Rubrique"
        icon = "list-ul"
        description = "Un titre, un texte, des pages du site et des documents à télécharger."


DOSSIER_BLOCKS = [("section", DossierSectionBlock())]


class ContactBlock(blocks.StructBlock):
    """The contact details of a department.

    It does not name a person, because staff change and their names should not be public.
    """

    label = blocks.CharBlock(
        label="service", max_length=120, help_text="Indiquez une fonction plutôt qu’un nom."
    )
    place = blocks.CharBlock(label="lieu", required=False, max_length=120)
    phone = blocks.CharBlock(label="téléphone", required=False, max_length=30)
    email = blocks.EmailBlock(label="adresse e-mail", required=False)
    hours = blocks.CharBlock(label="horaires", required=False, max_length=120)

    class Meta:
        label = "Contact"
        icon = "mail"
        template = "knowledge/blocks/contact.html"
        description = "Les coordonnées d’un service."
        preview_value = {
            "label": "Infirmière de coordination",
            "place": "Consultations, rez-de-chaussée",
            "phone": "0536490000",
            "email": "coordination@exemple.invalid",
            "hours": "Du lundi au vendredi, de 9 h à 17 h",
        }

    def clean(self, value):
        value = super().clean(value)
        if not value["phone"] and not value["email"]:
            message = "Indiquez au moins un numéro de téléphone ou une adresse e-mail."
            raise StructBlockValidationError({"phone": ErrorList([ValidationError(message)])})
        return value


CONTACT_BLOCKS = [("contact", ContactBlock())]
GUIDELINE_BLOCKS = [
    (
        "page",
        blocks.PageChooserBlock(
            label="Référentiel",
            icon="doc-full",
            description="Un référentiel, ou une autre page du site, qui parle de ce médicament.",
        ),
    )
]
