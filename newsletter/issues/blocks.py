"""StreamField blocks of a newsletter issue. Their names are stored in the issues and must not change."""

from functools import cached_property

from wagtail import blocks
from wagtail.images.blocks import ImageChooserBlock

from cms.site.pages.blocks import INLINE_FEATURES
from cms.site.pages.blocks.figures import KeyFiguresBlock
from cms.site.pages.blocks.files import DocumentsBlock
from cms.site.pages.blocks.groups import FIGURES_BLOCK_GROUP, LINKS_BLOCK_GROUP, TEXT_BLOCK_GROUP
from cms.site.pages.blocks.links import ButtonBlock
from cms.site.pages.blocks.people import PeopleBlock
from training.catalogue.models import Course

FROM_SITE = "Contenus du site"
#: Nobody reads a block with more items than this.
MAX_ITEMS_PER_BLOCK = 12


class EditorialBlock(blocks.StructBlock):
    title = blocks.CharBlock(label="titre", required=False, max_length=120)
    text = blocks.RichTextBlock(
        label="texte",
        features=[*INLINE_FEATURES, "ol", "ul"],
        help_text="[[salutation]] devient « Bonjour Dr Anne Martin, ».",
    )
    signature = blocks.CharBlock(label="signature", required=False, max_length=160)

    class Meta:
        label = "Texte"
        icon = "pilcrow"
        group = TEXT_BLOCK_GROUP
        description = "Un éditorial, une annonce, une conclusion."


class PickBlock(blocks.StructBlock):
    """A featured page of the site. Empty fields fall back to the values of the page."""

    page = blocks.PageChooserBlock(label="page")
    title = blocks.CharBlock(label="titre personnalisé", required=False, max_length=160)
    summary = blocks.TextBlock(label="résumé personnalisé", required=False, max_length=400, rows=3)
    image = ImageChooserBlock(label="autre image", required=False)
    with_image = blocks.BooleanBlock(label="afficher l’image", required=False, default=True)

    class Meta:
        label = "Page"


class PicksBlock(blocks.StructBlock):
    title = blocks.CharBlock(label="titre", max_length=120, default="À lire sur le site")
    picks = blocks.ListBlock(PickBlock(), label="pages", max_num=MAX_ITEMS_PER_BLOCK)

    class Meta:
        label = "Pages du site"
        icon = "copy"
        group = FROM_SITE
        description = (
            "Des actualités, des référentiels, des événements, avec leur titre, leur résumé et leur image."
        )


class CourseChooserBlock(blocks.ChooserBlock):
    target_model = Course

    @cached_property
    def widget(self):  # Imported late: back-office views load after the models.
        from training.catalogue.backoffice.course_chooser import course_chooser

        return course_chooser.widget_class()

    class Meta:
        icon = "openquote"


class TrainingBlock(blocks.StructBlock):
    """A featured course. Empty fields fall back to the values of the course."""

    course = CourseChooserBlock(label="formation")
    title = blocks.CharBlock(label="titre personnalisé", required=False, max_length=160)
    summary = blocks.TextBlock(label="résumé personnalisé", required=False, max_length=400, rows=3)

    class Meta:
        label = "Formation"


class TrainingsBlock(blocks.StructBlock):
    title = blocks.CharBlock(label="titre", max_length=120, default="Formations")
    courses = blocks.ListBlock(TrainingBlock(), label="formations", max_num=MAX_ITEMS_PER_BLOCK)

    class Meta:
        label = "Formations"
        icon = "openquote"
        group = FROM_SITE
        description = "Des formations publiées, avec leur prochaine date et les places restantes."


class AgendaBlock(blocks.StructBlock):
    title = blocks.CharBlock(label="titre", max_length=120, default="Agenda")
    weeks = blocks.IntegerBlock(label="semaines à venir", default=6, min_value=1, max_value=26)

    class Meta:
        label = "Agenda"
        icon = "date"
        group = FROM_SITE
        description = "Les prochains événements du site. La liste est générée au moment de l’envoi."


class DirectoryNewsBlock(blocks.StructBlock):
    title = blocks.CharBlock(label="titre", max_length=120, default="Du nouveau dans les annuaires")
    weeks = blocks.IntegerBlock(label="semaines passées", default=5, min_value=1, max_value=26)

    class Meta:
        label = "Annuaires"
        icon = "site"
        group = FROM_SITE
        description = (
            "Les RCP et les offres de soins ouvertes, modifiées ou fermées. La liste est générée "
            "automatiquement."
        )


class PictureBlock(blocks.StructBlock):
    image = ImageChooserBlock(label="image")
    caption = blocks.CharBlock(label="légende", required=False, max_length=200)

    class Meta:
        label = "Image"
        icon = "image"
        group = TEXT_BLOCK_GROUP
        description = "Une photographie ou une affiche, sans recadrage."


class DividerBlock(blocks.StaticBlock):
    class Meta:
        label = "Séparation"
        icon = "horizontalrule"
        group = TEXT_BLOCK_GROUP
        admin_text = "Un trait."
        description = "Un trait entre deux blocs."


ISSUE_BLOCKS = [
    ("editorial", EditorialBlock()),
    ("picture", PictureBlock()),
    ("picks", PicksBlock()),
    ("trainings", TrainingsBlock()),
    ("agenda", AgendaBlock()),
    ("directories", DirectoryNewsBlock()),
    ("figures", KeyFiguresBlock(group=FIGURES_BLOCK_GROUP)),
    ("documents", DocumentsBlock()),
    ("people", PeopleBlock(group=LINKS_BLOCK_GROUP)),
    ("button", ButtonBlock()),
    ("divider", DividerBlock()),
]
