"""The network's identity: names, numbers and addresses shown on every page and document."""

from typing import Self

from django.core.exceptions import ValidationError
from django.core.validators import RegexValidator
from django.db import models
from wagtail.admin.panels import MultiFieldPanel
from wagtail.contrib.settings.models import BaseGenericSetting, register_setting

from cms.core.cleaners import MAX_URL_LENGTH, clean_phone, clean_rna, clean_siren
from cms.core.fields import CleanedField
from cms.site.pages import rules
from cms.site.pages.fields import optional_foreign_key

DEFAULT_SHORT_NAME = "Réseau"
MAX_OPENING_LENGTH = 3000
#: The relations that the header and footer of every page need, loaded with select_related().
LAYOUT_RELATIONS = ("logo", "menuandfootersettings", "alertbanner__link_page")


class SiteTheme(models.TextChoices):
    """The designs of the public site. All but the first are in static/cms/site/themes.css."""

    MESH = "mesh", "Maille : sobre et très lisible, fond sable, motif tissé"
    JOURNAL = "journal", "Revue : titres à empattements, angles droits, nom centré"
    PEBBLE = "pebble", "Galet : lettres et formes arrondies, en-tête en couleur"


#: The files of static/fonts/ that each theme needs for its first paint.
THEME_FONTS: dict[str, tuple[str, ...]] = {
    SiteTheme.MESH: ("atkinson-hyperlegible-next",),
    SiteTheme.JOURNAL: ("source-sans-3", "source-serif-4-semibold"),
    SiteTheme.PEBBLE: ("nunito",),
}


@register_setting(icon="home")
class NetworkSettings(BaseGenericSetting):
    name = models.CharField("nom du réseau", max_length=120, default="Réseau régional de cancérologie")
    short_name = models.CharField("nom court", max_length=40, default=DEFAULT_SHORT_NAME)
    structure_label = models.CharField(
        "appellation de la structure",
        max_length=120,
        default="Dispositif spécifique régional du cancer",
        help_text="Appellation officielle de l’INCa. Elle a changé en 2019 et peut encore changer.",
    )
    structure_acronym = models.CharField(
        "sigle de l’appellation", max_length=12, default="DSRC", blank=True, help_text="DSRC, RRC…"
    )
    site_theme = models.CharField(
        "thème",
        max_length=10,
        choices=SiteTheme.choices,
        default=SiteTheme.MESH,
        help_text="Ouvrez l’aperçu, en haut à droite, pour voir la page d’accueil avant d’enregistrer.",
    )
    logo = optional_foreign_key(
        "wagtailimages.Image",
        "logo",
        help_text="Par défaut : le logo de Maillage. Choisissez un fichier PNG, sans marge autour du dessin.",
    )
    logo_has_name = models.BooleanField(
        "le logo contient le nom du réseau",
        default=True,
        help_text="Décochez si le logo n’est qu’un symbole : le nom sera écrit à côté.",
    )
    accent = models.CharField(
        "couleur",
        max_length=7,
        default=rules.DEFAULT_ACCENT_COLOUR,
        validators=[
            RegexValidator("^#[0-9a-f]{6}$", "Saisissez la couleur au format #rrvvbb, par exemple #0b6e6e.")
        ],
        help_text="Couleur des titres, liens et boutons, par exemple celle de votre logo. Si elle est "
        "trop claire, elle est foncée automatiquement.",
    )
    territory = models.CharField("territoire en toutes lettres", max_length=80, blank=True)
    legal_form = models.CharField("forme juridique", max_length=80, default="Association loi de 1901")
    rna = CleanedField("n° RNA", cleaner=clean_rna, max_length=10, blank=True)
    siren = CleanedField("n° SIREN", cleaner=clean_siren, max_length=9, blank=True)
    address = models.TextField("adresse postale", blank=True)
    phone = CleanedField("téléphone", cleaner=clean_phone, max_length=20, blank=True)
    email = models.EmailField("adresse e-mail", blank=True)

    helpline_label = models.CharField(
        "intitulé", max_length=60, blank=True, help_text="« Une question ? », « Numéro d’aide »…"
    )
    helpline_number = models.CharField("numéro", max_length=20, blank=True)
    helpline_note = models.CharField(
        "horaires et tarif", max_length=80, blank=True, help_text="« Du lundi au vendredi, appel gratuit »"
    )
    header_button_label = models.CharField("texte du bouton", max_length=40, blank=True)
    header_button_url = models.URLField(
        "adresse",
        max_length=MAX_URL_LENGTH,
        blank=True,
        help_text="Par exemple celle du dossier communicant de la région.",
    )

    # French law requires links to these pages in every footer (LCEN, RGPD, RGAA).
    legal_page = optional_foreign_key("wagtailcore.Page", "mentions légales")
    privacy_page = optional_foreign_key("wagtailcore.Page", "données personnelles")
    accessibility_page = optional_foreign_key("wagtailcore.Page", "accessibilité")
    contact_page = optional_foreign_key("wagtailcore.Page", "contact")

    # These have their own screen. See cms.mail.openings.
    dues_call_opening = models.TextField("appel de cotisation", max_length=MAX_OPENING_LENGTH, blank=True)
    dues_reminder_opening = models.TextField(
        "relance d’une cotisation", max_length=MAX_OPENING_LENGTH, blank=True
    )
    welcome_opening = models.TextField(
        "bienvenue à un nouvel adhérent", max_length=MAX_OPENING_LENGTH, blank=True
    )
    body_convocation_opening = models.TextField(
        "convocation d’une instance", max_length=MAX_OPENING_LENGTH, blank=True
    )
    group_convocation_opening = models.TextField(
        "convocation d’un groupe de travail", max_length=MAX_OPENING_LENGTH, blank=True
    )
    registration_opening = models.TextField(
        "confirmation d’une inscription", max_length=MAX_OPENING_LENGTH, blank=True
    )

    panels = [
        MultiFieldPanel(["name", "short_name"], heading="Le réseau"),
        MultiFieldPanel(["legal_form", "rna", "siren"], heading="L’association"),
        MultiFieldPanel(["address", "phone", "email"], heading="Contact"),
        MultiFieldPanel(
            ["structure_label", "structure_acronym", "territory"],
            heading="Appellation, en bas de chaque page",
        ),
        MultiFieldPanel(
            ["helpline_label", "helpline_number", "helpline_note"],
            heading="Numéro d’aide, en haut et en bas de chaque page",
        ),
        MultiFieldPanel(
            ["header_button_label", "header_button_url"],
            heading="Bouton en haut de chaque page, vers un autre site",
        ),
        MultiFieldPanel(
            ["contact_page", "legal_page", "privacy_page", "accessibility_page"],
            heading="Liens en bas de page",
        ),
    ]

    class Meta:
        verbose_name = "identité du réseau"

    def clean(self) -> None:
        super().clean()
        if bool(self.header_button_label) != bool(self.header_button_url):
            missing = "header_button_url" if self.header_button_label else "header_button_label"
            raise ValidationError(
                {missing: "Indiquez le texte et l’adresse du bouton, ou laissez les deux vides."}
            )

    @classmethod
    def current(cls) -> Self:
        """Return the settings, or unsaved defaults if there are none. Unlike load(), this never writes."""
        return cls.objects.select_related(*LAYOUT_RELATIONS).first() or cls()

    @property
    def custom_colour(self) -> str:
        """The accent colour in hexadecimal without "#", or an empty string if it is the default."""
        return "" if self.accent == rules.DEFAULT_ACCENT_COLOUR else self.accent.removeprefix("#")

    @property
    def theme_fonts(self) -> list[str]:
        """The static paths of the fonts to preload."""
        return [f"fonts/{name}.woff2" for name in THEME_FONTS[self.site_theme]]

    @property
    def logo_replaces_name(self) -> bool:
        return self.logo_id is not None and self.logo_has_name

    @property
    def default_headline(self) -> str:
        """The home page's headline until one is written. It does not repeat the name that the logo shows."""
        return self.structure_label if self.logo_replaces_name else self.name

    @property
    def has_contact(self) -> bool:
        return bool(self.address or self.phone or self.email)

    @property
    def has_phone_or_email(self) -> bool:
        return bool(self.phone or self.email)

    @property
    def has_header_links(self) -> bool:
        return bool(self.header_button_url or self.helpline_number)

    @property
    def compact_name(self) -> str:
        """The name for small screens: the short name, or the full name while the short one is the default."""
        return self.name if self.short_name == DEFAULT_SHORT_NAME else self.short_name

    def legal_line(self) -> str:
        """Return the association's legal form and its RNA and SIREN numbers on one line."""
        parts = [self.legal_form]
        if self.rna:
            parts.append(f"RNA {self.rna}")
        if self.siren:
            parts.append(f"SIREN {self.siren}")
        return ", ".join(parts)

    def get_footer_page_ids(self) -> list[int]:
        """Return the primary keys of the pages linked in the footer, published or not, in display order."""
        page_ids = (
            self.contact_page_id,
            self.legal_page_id,
            self.privacy_page_id,
            self.accessibility_page_id,
        )
        return [page_id for page_id in page_ids if page_id]
