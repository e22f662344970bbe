"""Registration of the observatory page as a site section."""

from cms.site.pages.sections.site_sections import SiteSection, register
from observatory.models import ObservatoryPage

register(
    SiteSection(
        ObservatoryPage,
        title="Observatoire",
        slug="observatoire",
        description="L’activité des RCP, publiée automatiquement chaque quinzaine, les synthèses des "
        "sentinelles, les rapports d’activité.",
        order=15,
        in_menus=True,
    )
)
