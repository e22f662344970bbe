"""The start of a practice audit."""

from wagtail.models import Page

from cms.site.pages.models import Theme
from knowledge.models import GuidelinePage
from observatory.audits.services import start_audit
from observatory.models import PracticeAudit
from tests.care.factories import LONG_AGO
from tests.effects import record_effects
from tests.public_site import add_page


def test_audit_is_started_once_with_a_measure_for_each_criterion(db):
    criteria = [
        ("criterion", {"criterion": "Bilan complet", "target": "95 %"}),
        ("criterion", {"criterion": "Délai", "target": None}),
    ]
    page = GuidelinePage(
        title="Rectum", localisation=Theme.objects.get(slug="digestif"), criteria=criteria, live=False
    )
    guideline = add_page(Page.objects.get(depth=1), page)
    with record_effects() as effects:
        audit = start_audit(title="Rectum", guideline=guideline)
        assert start_audit(title="Rectum", guideline=guideline) == audit
    measures = PracticeAudit.objects.get().measures.values_list("criterion", "target")
    assert list(measures) == [("Bilan complet", "95 %"), ("Délai", "")]
    assert (effects.actions, effects.emails) == (["wagtail.create"], [])


def test_finished_audit_is_started_again_as_a_new_one(db):
    finished = PracticeAudit.objects.create(title="Rectum", ended_on=LONG_AGO)
    assert start_audit(title="Rectum") != finished
