"""The full-width blocks that make up the home page and the landing pages.

A section with nothing to show renders nothing. Those that show the data of an upper app (members, courses)
get it from a template tag of that app.
"""

from collections.abc import Iterable

from django.apps import apps
from django.utils import timezone
from wagtail import blocks
from wagtail.blocks.field_block import ChoiceBlock
from wagtail.images import get_image_model
from wagtail.models import Page

from cms.site.pages.audiences import Audience
from cms.site.pages.blocks import BODY_BLOCKS, INLINE_FEATURES
from cms.site.pages.blocks.figures import KeyFiguresBlock
from cms.site.pages.blocks.links import LinkBlock, make_block_error
from cms.site.pages.blocks.people import PersonBlock
from cms.site.pages.blocks.pictures import SiteImageChooserBlock
from cms.site.pages.blocks.related import OpenPageChooserBlock, is_page_public

LAYOUT_GROUP = "Mise en page"
AUTOMATIC_GROUP = "Mis à jour automatiquement"
EVENT_GROUP = "Événement"


class PublicLinkBlock(LinkBlock):
    page = OpenPageChooserBlock(label="page du site", required=False)

    class Meta:
        label_format = "{label}"


def filter_visible_links(links: Iterable[blocks.StructValue]) -> list[blocks.StructValue]:
    """Return the links that have a URL or a public page."""
    return [link for link in links if (is_page_public(link["page"]) if link["page"] else link["url"])]


def make_title_block(default: str = "") -> blocks.CharBlock:
    return blocks.CharBlock(label="titre", max_length=120, default=default)


def make_links_block(label: str, max_num: int) -> blocks.ListBlock:
    return blocks.ListBlock(PublicLinkBlock(), label=label, max_num=max_num, default=[])


class SectionBlock(blocks.StructBlock):
    """The base of the blocks that take the width of the page. The others go in a column of text."""

    class Meta:
        group = LAYOUT_GROUP
        label_format = "{title}"


class HeroBlock(SectionBlock):
    title = blocks.CharBlock(
        label="titre",
        required=False,
        max_length=120,
        help_text="Par défaut : le titre de la page, ou le nom ou l’appellation du réseau sur l’accueil.",
    )
    text = blocks.TextBlock(label="présentation", required=False, max_length=400, rows=3)
    image = SiteImageChooserBlock(
        label="photo", required=False, help_text="En largeur, de 1 600 pixels ou plus."
    )
    layout = ChoiceBlock(
        label="place de la photo",
        choices=[("side", "À côté du texte"), ("cover", "Sur toute la largeur")],
        default="side",
        search_index=False,
    )
    show_search = blocks.BooleanBlock(label="afficher la recherche", required=False)
    links = make_links_block("boutons", 2)

    class Meta:
        label = "En-tête"
        label_format = "{title} {text}"
        icon = "home"
        template = "cms/site/pages/includes/hero.html"
        description = "Le grand titre de la page, avec une photo, la recherche ou des boutons."

    def get_context(self, value, parent_context=None):
        context = super().get_context(value, parent_context)
        return context | {
            "links": filter_visible_links(value["links"]),
            "shows_audience": self.shows_audience(value, context),
        }

    def shows_audience(self, value, context):
        """Return whether a page other than the home page has an audience that its headline does not name."""
        page = context.get("page")
        if page is None or not context.get("breadcrumbs"):
            return False
        headline = value["title"] or page.title
        return page.audience != Audience.EVERYONE and page.get_audience_display() != headline


class AudienceBlock(blocks.StructBlock):
    title = make_title_block()
    kind = ChoiceBlock(
        label="couleur",
        choices=[("professionals", "Couleur du réseau"), ("patients", "Couleur des pages pour les patients")],
        default="professionals",
        search_index=False,
    )
    text = blocks.TextBlock(label="texte", required=False, max_length=300, rows=2)
    links = make_links_block("liens", 6)

    class Meta:
        label = "Liste de liens"
        label_format = "{title}"


class AudiencesBlock(SectionBlock):
    audiences = blocks.ListBlock(
        AudienceBlock(),
        label="listes",
        min_num=1,
        max_num=4,
        help_text="Une liste s’affiche dès qu’elle contient un lien.",
    )

    class Meta:
        label = "Accès rapides"
        label_format = ""
        icon = "link"
        template = "cms/site/pages/blocks/sections/audiences.html"
        description = "Les liens les plus demandés, par public : patients, professionnels…"

    def get_context(self, value, parent_context=None):
        lists = [{**item, "links": filter_visible_links(item["links"])} for item in value["audiences"]]
        return super().get_context(value, parent_context) | {
            "audiences": [item for item in lists if item["links"]]
        }


class FeaturedItemBlock(blocks.StructBlock):
    page = OpenPageChooserBlock(label="page")
    image = SiteImageChooserBlock(label="image", required=False, help_text="Par défaut : l’image de la page.")

    class Meta:
        label = "Page"
        label_format = "{page}"


class FeaturedBlock(SectionBlock):
    title = make_title_block("À la une")
    items = blocks.ListBlock(FeaturedItemBlock(), label="pages", min_num=1, max_num=6)

    class Meta:
        label = "À la une"
        icon = "pick"
        template = "cms/site/pages/blocks/sections/featured.html"
        description = "Les pages de votre choix, avec leur image et leur résumé."

    def get_context(self, value, parent_context=None):
        """Build one card for each public page, with one query per page type."""
        items = [item for item in value["items"] if item["page"] and is_page_public(item["page"])]
        chosen = Page.objects.filter(pk__in=[item["page"].pk for item in items]).order_by()
        pages = {page.pk: page for page in chosen.specific()}
        cards = [(pages[item["page"].pk], item["image"]) for item in items if item["page"].pk in pages]
        image_ids = {
            page.pk: getattr(page, "share_image_id", None) or getattr(page, "image_id", None)
            for page, image in cards
            if not image
        }
        images = get_image_model().objects.prefetch_related("renditions").in_bulk(image_ids.values())
        return super().get_context(value, parent_context) | {
            "cards": [(page, image or images.get(image_ids[page.pk])) for page, image in cards]
        }


class BannerBlock(SectionBlock):
    title = make_title_block()
    text = blocks.TextBlock(label="texte", required=False, max_length=300, rows=2)
    image = SiteImageChooserBlock(label="image", required=False)
    colour = ChoiceBlock(
        label="couleur",
        choices=[("network", "Couleur du réseau"), ("pink", "Octobre rose"), ("blue", "Mars bleu")],
        default="network",
        search_index=False,
    )
    links = make_links_block("boutons", 2)
    first_day = blocks.DateBlock(label="afficher à partir du", required=False)
    last_day = blocks.DateBlock(label="jusqu’au (inclus)", required=False)

    class Meta:
        label = "Bannière"
        icon = "thumbtack"
        template = "cms/site/pages/blocks/sections/banner.html"
        description = "Une campagne ou une annonce en couleur, qui peut paraître et disparaître à date fixe."

    def clean(self, value):
        value = super().clean(value)
        if value["first_day"] and value["last_day"] and value["last_day"] < value["first_day"]:
            raise make_block_error(last_day="La fin ne peut pas précéder le début.")
        return value

    def get_context(self, value, parent_context=None):
        today = timezone.localdate()  # The page cache expires at midnight.
        return super().get_context(value, parent_context) | {
            "is_current": (value["first_day"] or today) <= today <= (value["last_day"] or today),
            "links": filter_visible_links(value["links"]),
        }


class ColumnBlock(blocks.StructBlock):
    image = SiteImageChooserBlock(label="image", required=False)
    title = make_title_block()
    text = blocks.RichTextBlock(label="texte", required=False, features=[*INLINE_FEATURES, "ul"])

    class Meta:
        label = "Colonne"
        label_format = "{title}"


class ColumnsBlock(SectionBlock):
    title = make_title_block()
    columns = blocks.ListBlock(ColumnBlock(), label="colonnes", min_num=1, max_num=4)

    class Meta:
        label = "Colonnes"
        icon = "table"
        template = "cms/site/pages/blocks/sections/columns.html"
        description = (
            "Jusqu’à quatre textes côte à côte. Avec une seule colonne, l’image est à côté du texte."
        )


class FiguresSectionBlock(SectionBlock, KeyFiguresBlock):
    title = make_title_block("En chiffres")

    class Meta:
        group = LAYOUT_GROUP
        template = "cms/site/pages/blocks/sections/figures.html"
        form_layout = ["title", "figures", "source"]


class GalleryImageBlock(blocks.StructBlock):
    image = SiteImageChooserBlock(label="image")
    caption = blocks.CharBlock(label="légende", required=False, max_length=250)

    class Meta:
        label = "Photo"
        label_format = "{image}"


class GalleryBlock(SectionBlock):
    title = make_title_block("En images")
    photos = blocks.ListBlock(GalleryImageBlock(), label="photos", min_num=1)

    class Meta:
        label = "Galerie"
        icon = "image"
        template = "cms/site/pages/blocks/sections/gallery.html"
        description = "Des photos en mosaïque, qu’un clic agrandit."


class LogoBlock(blocks.StructBlock):
    name = blocks.CharBlock(label="nom", max_length=120)
    image = SiteImageChooserBlock(label="logo", required=False, help_text="Sans logo, le nom est affiché.")
    url = blocks.URLBlock(label="site", required=False)

    class Meta:
        label = "Partenaire"
        label_format = "{name}"


class LogosBlock(SectionBlock):
    title = make_title_block("Nos partenaires")
    logos = blocks.ListBlock(LogoBlock(), label="partenaires", min_num=1)

    class Meta:
        label = "Logos"
        icon = "site"
        template = "cms/site/pages/blocks/sections/logos.html"
        description = "Une rangée de logos de partenaires ou de financeurs."


class NewsBlock(SectionBlock):
    title = make_title_block("Actualités")

    class Meta:
        label = "Actualités"
        icon = "doc-full"
        group = AUTOMATIC_GROUP
        template = "cms/site/pages/blocks/sections/news.html"
        description = "Les trois dernières actualités."


class AgendaBlock(SectionBlock):
    title = make_title_block("Prochains événements")

    class Meta:
        label = "Agenda"
        icon = "calendar"
        group = AUTOMATIC_GROUP
        template = "cms/site/pages/blocks/sections/agenda.html"
        description = "Les quatre prochaines dates de l’agenda."


class CoursesBlock(SectionBlock):
    title = make_title_block("Prochaines formations")

    class Meta:
        label = "Formations"
        icon = "clipboard-list"
        group = AUTOMATIC_GROUP
        template = "cms/site/pages/blocks/sections/courses.html"
        description = "Les trois prochaines formations, si le catalogue est publié."


class MembersMapBlock(SectionBlock):
    title = make_title_block("Un réseau près de chez vous")
    text = blocks.TextBlock(label="texte", required=False, max_length=300, rows=2)

    class Meta:
        label = "Carte des adhérents"
        icon = "globe"
        group = AUTOMATIC_GROUP
        template = "cms/site/pages/blocks/sections/map.html"
        description = "Le nombre d’adhérents et leur carte, avec un lien vers l’annuaire."


def get_newsletter_choices() -> list[tuple[int, str]]:
    """Return the id and the name of the newsletters that visitors can subscribe to, whose app is above."""
    return list(apps.get_model("issues", "Newsletter").objects.open_to_public().values_list("pk", "name"))


class NewsletterBlock(SectionBlock):
    title = make_title_block("Recevez notre newsletter")
    newsletter = ChoiceBlock(
        label="newsletter",
        choices=get_newsletter_choices,
        required=False,
        search_index=False,
        help_text="Par défaut : la première newsletter ouverte à l’abonnement. S’il n’y en a pas, le bloc ne "
        "s’affiche pas.",
    )

    class Meta:
        label = "Abonnement à la newsletter"
        icon = "mail"
        group = AUTOMATIC_GROUP
        template = "cms/site/pages/blocks/sections/newsletter.html"
        description = "Un champ pour l’adresse e-mail et un bouton pour s’abonner."


class SpeakerBlock(PersonBlock):
    photo = SiteImageChooserBlock(
        label="photo",
        required=False,
        help_text="Avec l’accord de la personne. Sans photo, ses initiales sont affichées.",
    )

    class Meta:
        label_format = "{name}"


class SpeakersBlock(SectionBlock):
    title = make_title_block("Intervenants")
    people = blocks.ListBlock(SpeakerBlock(), label="personnes", min_num=1)

    class Meta:
        label = "Intervenants"
        icon = "group"
        group = EVENT_GROUP
        template = "cms/site/pages/blocks/sections/speakers.html"
        description = "Des portraits, avec le nom et la fonction de chaque personne."


class ProgrammeItemBlock(blocks.StructBlock):
    time = blocks.CharBlock(label="horaire", max_length=20, help_text="« 9 h 30 »")
    title = blocks.CharBlock(label="titre", max_length=200)
    text = blocks.TextBlock(label="intervenants, salle, précisions", required=False, max_length=600, rows=2)

    class Meta:
        label = "Séquence"
        label_format = "{time} {title}"


class ProgrammeBlock(SectionBlock):
    title = make_title_block("Programme")
    slots = blocks.ListBlock(ProgrammeItemBlock(), label="séquences", min_num=1)

    class Meta:
        label = "Programme"
        icon = "time"
        group = EVENT_GROUP
        template = "cms/site/pages/blocks/sections/programme.html"
        description = "Une journée, heure par heure. Ajoutez un bloc par journée."


def get_course_choices() -> list[tuple[int, str]]:
    """Return the id and the title of the network's public events and courses, whose app is above this one."""
    courses = apps.get_model("catalogue", "Course").objects.filter(provider__is_network=True)
    titles = {pk: programme.title for pk, programme in courses.signed_programmes().items()}
    return sorted(titles.items(), key=lambda choice: choice[1])


class SignUpBlock(SectionBlock):
    title = make_title_block("Inscription")
    course = ChoiceBlock(
        label="événement ou formation",
        choices=get_course_choices,
        required=False,
        search_index=False,
        help_text="Pour figurer dans cette liste, un événement doit être publié avec ses inscriptions. "
        "En attendant, laissez vide : la page dit qu’elles ne sont pas ouvertes.",
    )

    class Meta:
        label = "Inscription"
        icon = "form"
        group = EVENT_GROUP
        template = "cms/site/pages/blocks/sections/sign_up.html"
        description = "Les dates, les places restantes et le formulaire d’inscription d’un événement."


#: These names are stored in the pages' JSON, so they must not change.
SECTION_BLOCKS = [
    ("hero", HeroBlock()),
    ("audiences", AudiencesBlock()),
    ("featured", FeaturedBlock()),
    ("banner", BannerBlock()),
    ("columns", ColumnsBlock()),
    ("key_figures", FiguresSectionBlock()),
    ("gallery", GalleryBlock()),
    ("logos", LogosBlock()),
    ("news", NewsBlock()),
    ("agenda", AgendaBlock()),
    ("courses", CoursesBlock()),
    ("map", MembersMapBlock()),
    ("newsletter", NewsletterBlock()),
    ("programme", ProgrammeBlock()),
    ("speakers", SpeakersBlock()),
    ("sign_up", SignUpBlock()),
]
#: The sections, then the blocks of a text page that no section replaces.
COMPOSED_PAGE_BLOCKS = [
    *SECTION_BLOCKS,
    *((name, block) for name, block in BODY_BLOCKS if name not in ("figures", "people", "related")),
]
