"""One short journey over HTTP for each of the three main users, so that `make test` opens their screens."""

import pytest
from django.test import Client
from django.urls import reverse
from wagtail.test.utils.form_data import inline_formset, nested_form_data, rich_text, streamfield

from association.membership.models import Membership
from association.people.models import Profession
from cms.backoffice.roles import Role
from cms.site.pages.models import NewsPage
from tests.cms.backoffice.helpers import get_html
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.factories import CollegeFactory, OrganisationFactory, create_founding_texts
from tests.public_site import publish
from tests.training import factories as training_factories
from tests.training.registration.conftest import immediate_notifications as immediate_notifications
from training.catalogue.models import CataloguePage

pytestmark = pytest.mark.quick


def test_communication_officer_writes_news_that_visitors_read_once_published(site, staff_client):
    visitor = Client()
    form = {
        "title": "Le congrès approche",
        "slug": "congres",
        "audience": "everyone",
        "body": streamfield([("paragraph", rich_text("<p>Rendez-vous à Albi.</p>"))]),
        "comments": inline_formset([]),
    }
    officer = staff_client(Role.COMMUNICATION_OFFICER)
    add_url = reverse("wagtailadmin_pages:add", args=["pages", "newspage", site.news.pk])
    assert officer.get(add_url).status_code == 200
    officer.post(add_url, nested_form_data(form))
    assert visitor.get("/actualites/congres/").status_code == 404

    edit_url = reverse("wagtailadmin_pages:edit", args=[NewsPage.objects.get().pk])
    staff_client(Role.EDITOR_IN_CHIEF).post(edit_url, nested_form_data(form) | {"action-publish": "1"})
    assert "Le congrès approche" in visitor.get("/actualites/").text
    assert "Rendez-vous à Albi." in visitor.get("/actualites/congres/").text


def test_administrator_admits_a_member_that_the_site_then_lists(site, staff_client):
    visitor = Client()
    administrator = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    clinic = OrganisationFactory(display_name="Clinique des Essais")
    add_url = reverse("membership:add", query={"organisation": clinic.pk})
    assert administrator.get(add_url).context["form"].initial["organisation"] == str(clinic.pk)
    application = {"organisation": clinic.pk, "college": CollegeFactory().pk, "on": "10/01/2024"}
    application["status"] = "candidate"
    texts = create_founding_texts()
    response = administrator.post(add_url, application, follow=True)
    missing = "la décision d’admission, la convention constitutive signée et la charte du réseau signée"
    assert f"Il manque : {missing}." in get_html(response)
    assert "Clinique des Essais" not in visitor.get("/adherents/").text

    membership = Membership.objects.get()
    signature = {"signed_on": "01/02/2024", "signatory": "Dominique Petit", "capacity": "directrice"}
    for text in texts:
        administrator.post(reverse("membership:sign", args=[membership.pk]), signature | {"text": text.pk})
    admit_url = reverse("membership:admit", args=[membership.pk])
    assert "membre immédiatement" in get_html(administrator.get(admit_url))
    response = administrator.post(admit_url, {"on": "15/03/2024", "decision": "CA de mars"}, follow=True)
    assert "Il manque" not in get_html(response)
    assert Membership.objects.get().active_from.isoformat() == "2024-03-15"
    assert "Clinique des Essais" in visitor.get("/adherents/").text


def test_professional_finds_a_course_and_registers_without_an_account(site, client, immediate_notifications):
    publish(site.home, CataloguePage(title="Formations", slug="formations"))
    course = training_factories.create_published_course()
    session = training_factories.create_session(course)
    course_url = f"/formations/{course.slug}/"
    sign_up_url = reverse("session_sign_up", args=[session.pk])
    assert course_url in client.get("/formations/").text
    assert sign_up_url in client.get(course_url).text
    assert client.get(sign_up_url).status_code == 200

    answers = {
        "first_name": "Anne",
        "last_name": "Martin",
        "email": "anne@chu.invalid",
        "profession": Profession.objects.get(code="10").pk,
        "organisation": "Cabinet du Tarn",
    }
    client.post(sign_up_url, answers)
    [request] = get_emails_to("anne@chu.invalid")
    response = client.post(extract_link(request, "/inscription/confirmer/"), follow=True)
    assert "Votre place est réservée" in response.text
    assert "Votre place est réservée" in get_emails_to("anne@chu.invalid")[-1].subject
