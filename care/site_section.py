"""Registration of the directory pages as sections of the site."""

from care.models import BoardsPage, FacilitiesPage, HelpPage
from cms.site.pages.site_sections import SiteSection, register

register(
    SiteSection(
        BoardsPage,
        title="Trouver une RCP",
        slug="rcp",
        description="L’annuaire des RCP validées, avec leurs prochaines séances et les dates limites "
        "d’inscription.",
        order=12,
    )
)
register(
    SiteSection(
        FacilitiesPage,
        title="Établissements autorisés",
        slug="etablissements",
        description="Les établissements autorisés par type de cancer, d’après les autorisations "
        "importées, et "
        "les 3C.",
        order=14,
    )
)
register(
    SiteSection(
        HelpPage,
        title="Trouver de l’aide",
        slug="aide",
        description="Soins de support, domicile, fertilité, essais, associations ; leurs dépliants et "
        "leurs données.",
        order=13,
    )
)
