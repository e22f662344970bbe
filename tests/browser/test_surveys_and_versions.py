"""Accessibility of a survey, its totals, and the language versions of a page, as the demo creates them."""

import pytest

from cms.backoffice.roles import Role
from cms.site.pages.models import FormPage, StandardPage
from demo import survey_and_versions
from tests.public_site import add

pytestmark = pytest.mark.browser


def test_survey_totals_and_page_versions_are_accessible(site, signed_in, staff, sound):
    officer = staff(Role.COMMUNICATION_OFFICER)
    diagnosis = add(site.home, StandardPage(title="Après l’annonce", slug="apres-l-annonce"))
    survey_and_versions.make(officer)
    page = signed_in(officer)
    page.goto(diagnosis.url)
    page.get_by_role("link", name="Version facile à lire").click()
    sound(page, fits=True)
    survey = FormPage.objects.get(slug="votre-avis")
    page.goto(f"/admin/forms/submissions/{survey.pk}/")
    page.get_by_text("Moyenne").wait_for()
    sound(page)
