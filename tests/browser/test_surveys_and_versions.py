"""Accessibility of a survey, its totals, and the language versions of a page, as the demo creates them."""

import pytest

from cms.backoffice.roles import Role
from cms.site.pages.models import FormPage, StandardPage
from demo.cms.site.pages import survey_and_versions
from tests.public_site import add_page

pytestmark = pytest.mark.browser


def test_survey_totals_and_page_versions_are_accessible(
    site, open_page_as_user, create_staff_user, assert_accessible
):
    officer = create_staff_user(Role.COMMUNICATION_OFFICER)
    diagnosis = add_page(site.home, StandardPage(title="Après l’annonce", slug="apres-l-annonce"))
    survey_and_versions.create_survey_and_versions(officer)
    page = open_page_as_user(officer)
    page.goto(diagnosis.url)
    page.get_by_role("link", name="Version facile à lire").click()
    assert_accessible(page, fits=True)
    survey = FormPage.objects.get(slug="votre-avis")
    page.goto(f"/admin/forms/submissions/{survey.pk}/")
    page.get_by_text("Moyenne").wait_for()
    assert_accessible(page)
