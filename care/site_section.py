"""Registration of the directory pages as sections of the site."""

from care.models import BoardsPage, FacilitiesPage, HelpPage
from cms.site.pages.sections.site_sections import SiteSection, register

SUPPORTIVE_CARE_TEXT = (
    "<h2>Se faire aider</h2><p>Les soins de support ne sont pas réservés à ceux qui vont mal. On y a droit "
    "dès le début, on les demande à n’importe quel moment, et ils se trouvent à l’hôpital comme en ville.</p>"
)
WHO_CAN_HELP = (
    "Ce qui vous gêne\tQui peut aider\tOù le demander\n"
    "La douleur\tL’équipe de la consultation douleur\tAu service qui vous suit\n"
    "La fatigue\tL’enseignant en activité physique adaptée\tAu service ou en maison sport-santé\n"
    "Les repas\tLa diététicienne\tAu service ou par le médecin traitant\n"
    "L’inquiétude, le sommeil\tLa psychologue\tAu service ou dans une association\n"
    "Le travail, l’argent\tL’assistante sociale\tAu service social de l’établissement\n"
    "L’image de soi\tLa socio-esthéticienne\tAu service ou dans une association"
)
#: The blocks with which the page « Trouver de l’aide » starts.
HELP_PAGE_BODY = [
    ("paragraph", SUPPORTIVE_CARE_TEXT),
    ("table", {"caption": "À qui parler de quoi", "cells": WHO_CAN_HELP, "row_titles": True, "source": ""}),
]

register(
    SiteSection(
        BoardsPage,
        title="Trouver une RCP",
        slug="rcp",
        description="L’annuaire des RCP validées, avec leurs prochaines séances et les dates limites "
        "d’inscription.",
        order=12,
        in_menus=True,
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
        in_menus=True,
        values={"body": HELP_PAGE_BODY},
    )
)
