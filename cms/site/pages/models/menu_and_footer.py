"""Settings of the main menu, the footer and the social networks."""

from typing import Any, Self

from django.db import models
from wagtail.admin.panels import FieldPanel
from wagtail.contrib.settings.models import BaseGenericSetting, register_setting

from cms.site.pages.blocks.menu_and_footer import FOOTER_BLOCKS, MAX_ENTRIES, MENU_BLOCKS, SOCIAL_BLOCKS
from cms.site.pages.editing.menu_form import MenuForm
from cms.site.pages.fields import BodyField
from cms.site.pages.models.settings import NetworkSettings


class LayoutSettings(BaseGenericSetting):
    """The abstract base of settings shown on every page, loaded in the same query as NetworkSettings."""

    network = models.OneToOneField(NetworkSettings, models.CASCADE, related_name="%(class)s", editable=False)

    class Meta:
        abstract = True

    def save(self, *args: Any, **kwargs: Any) -> None:
        if self.network_id is None:
            self.network = NetworkSettings.load()
        super().save(*args, **kwargs)

    @classmethod
    def for_network(cls, network: NetworkSettings) -> Self:
        """Return the network's settings, or unsaved defaults if there are none. This never writes."""
        return getattr(network, cls.__name__.lower(), None) or cls()


@register_setting(icon="list-ul")
class MenuAndFooterSettings(LayoutSettings):
    menu = BodyField(
        MENU_BLOCKS,
        verbose_name="menu principal",
        blank=True,
        max_num=MAX_ENTRIES,
        collapsed=True,
        help_text="Par défaut : les pages cochées « dans les menus », dans l’ordre de l’arborescence, "
        "avec leurs sous-pages cochées.",
    )
    footer = BodyField(
        FOOTER_BLOCKS, verbose_name="colonnes du pied de page", blank=True, max_num=3, collapsed=True
    )
    social = BodyField(SOCIAL_BLOCKS, verbose_name="réseaux sociaux", blank=True, max_num=8, collapsed=True)
    shows_newsletter_form = models.BooleanField(
        "proposer l’abonnement à la newsletter dans le pied de page",
        default=True,
        help_text="Le formulaire apparaît dès qu’une newsletter accepte les abonnements sur le site.",
    )

    base_form_class = MenuForm
    panels = [
        FieldPanel(
            "menu",
            help_text="Une page publiée avec la case « Faire apparaître dans les menus » s’ajoute à la "
            "fin. Si vous retirez toutes les entrées, le menu reprend les pages ainsi cochées.",
        ),
        FieldPanel(
            "footer",
            help_text="Elles s’ajoutent aux coordonnées et aux liens légaux, toujours affichés.",
        ),
        "shows_newsletter_form",
        "social",
    ]

    class Meta:
        verbose_name = "menu et pied de page"
