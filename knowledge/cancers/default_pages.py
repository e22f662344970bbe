"""The cancer pages that a network starts with, created when it first publishes their section."""

from django.dispatch import receiver
from django.utils.text import slugify
from wagtail.signals import page_published

from association.organisations.models import TumourSite
from care.facilities.rules import Organ
from cms.site.pages.models import Theme
from knowledge.cancers.models import CancerIndexPage, CancerPage

#: (slug of the theme and code of the tumour site, organ, title, what the page covers).
DEFAULT_CANCERS = (
    ("senologie", Organ.BREAST, "Cancer du sein", "Cancers du sein, chez la femme et chez l’homme"),
    ("urologie", Organ.UROLOGY, "Cancers de la prostate, du rein et de la vessie",
     "Cancers urologiques (prostate, rein, vessie, testicule)"),
    ("thorax", Organ.THORAX, "Cancer du poumon", "Cancers du poumon, des bronches et de la plèvre"),
    ("digestif", Organ.DIGESTIVE, "Cancers digestifs",
     "Cancer colorectal (côlon, rectum), cancers de l’œsophage, de l’estomac, du foie et du pancréas"),
    ("gynecologie", Organ.GYNAECOLOGY, "Cancers gynécologiques",
     "Cancers du col de l’utérus, de l’endomètre, de l’ovaire et de la vulve"),
    ("hematologie", "", "Cancers du sang", "Leucémies, lymphomes et myélomes"),
    ("dermatologie", "", "Cancers de la peau", "Mélanomes et carcinomes de la peau"),
    ("orl-cmf", Organ.HEAD_AND_NECK, "Cancers ORL",
     "Cancers de la bouche, de la gorge, du larynx et du visage"),
    ("thyroide", Organ.HEAD_AND_NECK, "Cancer de la thyroïde", "Cancers de la glande thyroïde"),
    ("neurologie", "", "Tumeurs du cerveau", "Tumeurs du cerveau et de la moelle épinière"),
    ("sarcome", "", "Sarcomes", "Sarcomes des os et des tissus mous"),
)  # fmt: skip


def create_default_pages(index: CancerIndexPage) -> None:
    """Publish a page under the index for each default cancer site whose theme still exists."""
    themes = Theme.objects.in_bulk(field_name="slug")
    sites = TumourSite.objects.in_bulk(field_name="code")
    for code, organ, title, scope in DEFAULT_CANCERS:
        if code in themes:
            page = CancerPage(
                title=title,
                slug=slugify(title),
                introduction=f"{scope}.",
                localisation=themes[code],
                tumour_site=sites.get(code),
                organ=organ,
                owner=index.owner,
                first_published_at=index.first_published_at,
                last_published_at=index.first_published_at,
            )
            index.add_child(instance=page)


@receiver(page_published, sender=CancerIndexPage)
def fill_new_section(instance: CancerIndexPage, **kwargs) -> None:
    """Create the default pages at the first publication only, so that deleted pages do not come back."""
    if instance.first_published_at == instance.last_published_at and not instance.get_children().exists():
        create_default_pages(instance)
