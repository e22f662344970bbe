"""Tests that one person sends the crisis e-mail, from one screen, to the audiences they choose."""

import pytest

from association.people.services.consents import record_consent
from cms.backoffice.roles import Role
from cms.site.editorial.models import Crisis
from newsletter.audiences.models import Contact, SubscriptionPreference
from newsletter.audiences.services.preferences import record_preference
from newsletter.audiences.services.recipients import get_recipients
from newsletter.issues.models import IssuePage, Newsletter, NewsletterIndexPage
from newsletter.sending.models import Campaign
from tests import factories
from tests.newsletter.saved_lists import create_list
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

ANNOUNCEMENT = {"title": "Panne", "message": "Les soins continuent.", "text": "null", "send_email": "on"}
ANNOUNCEMENT["audiences"] = ["people", "reader", "press"]


@shared_fixture
def everybody(newsletter):
    """Create recipients with each kind of subscription preference."""
    opt_out = {"source": SubscriptionPreference.Source.LINK, "is_subscribed": False}
    factories.create_person(email="personne-muette@exemple.invalid")
    unsubscribed = factories.create_person(email="sans-la-lettre@exemple.invalid")
    record_preference(subscriber=unsubscribed, newsletter=newsletter, **opt_out)
    record_consent(person=unsubscribed, purpose="newsletters", given=False, source="space")
    record_preference(
        subscriber=factories.create_person(email="sans-aucune@exemple.invalid"), newsletter=None, **opt_out
    )
    for name, kind in (("presse", "press"), ("abonne", "reader"), ("parti", "reader")):
        contact = Contact.objects.create(address=f"{name}@exemple.invalid", kind=kind, source="Site")
        if kind == "reader":
            record_preference(
                subscriber=contact,
                newsletter=newsletter,
                is_subscribed=True,
                source=SubscriptionPreference.Source.FORM,
            )
    record_preference(subscriber=contact, newsletter=newsletter, **opt_out)


WRITTEN_TO = {f"{name}@exemple.invalid" for name in ("personne-muette", "sans-la-lettre", "presse", "abonne")}


def test_alert_that_skips_the_site_subscribers_is_not_archived(site, everybody, staff_client):
    officer = staff_client(Role.COMMUNICATION_OFFICER)
    data = ANNOUNCEMENT | {"audiences": ["press"]}
    assert "ne sera pas publié dans les archives" in officer.post("/admin/crisis/annoncer/", data).text
    officer.post("/admin/crisis/annoncer/", data | {"seen": "1"})
    campaign = Campaign.objects.get()
    assert not campaign.issue.live
    assert campaign.private_url in campaign.text


def test_one_person_sends_alert_and_newsletter_opt_out_does_not_apply(site, everybody, staff_client):
    officer = staff_client(Role.COMMUNICATION_OFFICER)
    assert "désinscrites de la newsletter du réseau" in officer.get("/admin/crisis/annoncer/").text
    preview = officer.post("/admin/crisis/annoncer/", ANNOUNCEMENT).text
    assert "Un e-mail sera envoyé immédiatement à 4 personnes." in preview
    assert "1 personne ne le recevra pas (désinscription de cette newsletter" in preview
    assert "Suivre les informations" in preview
    assert "Publier et envoyer maintenant" in preview
    assert not Newsletter.objects.filter(is_for_crises=True).exists(), (
        "nothing is written before the last button"
    )

    officer.post("/admin/crisis/annoncer/", ANNOUNCEMENT | {"seen": "1"})
    campaign = Campaign.objects.get()
    assert (campaign.state, campaign.is_in_first_batch) == ("sending", False)
    queued = campaign.deliveries.filter(state="queued")
    assert set(queued.values_list("address", flat=True)) == WRITTEN_TO
    assert "http://testserver/panne/" in campaign.text
    assert campaign.issue.live
    crisis = Crisis.objects.get()
    assert "0 e-mail envoyé sur 4" in officer.get(f"/admin/crisis/inspect/{crisis.pk}/").text

    update_data = ANNOUNCEMENT | {"title": "Fin de la panne", "seen": crisis.version}
    officer.post(f"/admin/crisis/mettre-a-jour/{crisis.pk}/", update_data)
    response = officer.post(f"/admin/crisis/mettre-a-jour/{crisis.pk}/", update_data)
    assert "vient d’être mise à jour" in response.text, "a button pressed twice writes once"
    assert [issue.number for issue in IssuePage.objects.order_by("number")] == [1, 2]
    officer.post(f"/admin/crisis/terminer/{crisis.pk}/")
    assert not Newsletter.objects.get(is_for_crises=True).in_use


def test_crisis_form_counts_each_audience_and_leaves_the_press_unticked(site, everybody, staff_client):
    officer = staff_client(Role.COMMUNICATION_OFFICER)
    boxes = officer.get("/admin/crisis/annoncer/").context["form"]["audiences"]
    assert {box.choice_label: box.data["selected"] for box in boxes} == {
        "Personnes du réseau (2)": True,
        "Abonnés du site (1)": True,
        "Partenaires (0)": True,
        "Autres contacts (0)": True,
        "Presse (1)": False,
    }

    preview = officer.post("/admin/crisis/annoncer/", ANNOUNCEMENT | {"audiences": boxes.initial})
    assert "personnes du réseau (2), abonnés du site (1)." in preview.text
    hidden = [value for name, value in preview.context["sent"] if name == "audiences"]
    officer.post("/admin/crisis/annoncer/", ANNOUNCEMENT | {"audiences": hidden, "seen": "1"})
    queued = Campaign.objects.get().deliveries.filter(state="queued")
    assert set(queued.values_list("address", flat=True)) == WRITTEN_TO - {"presse@exemple.invalid"}


def test_crisis_email_needs_both_its_checkbox_and_an_audience(site, everybody, staff_client):
    officer = staff_client(Role.COMMUNICATION_OFFICER)
    assert (
        "Cochez au moins un" in officer.post("/admin/crisis/annoncer/", ANNOUNCEMENT | {"audiences": []}).text
    )
    officer.post("/admin/crisis/annoncer/", ANNOUNCEMENT | {"send_email": "", "seen": "1"})
    assert (Crisis.objects.count(), Campaign.objects.count()) == (1, 0)


def test_alert_can_be_stopped_from_crisis_detail_page(site, everybody, staff_client):
    officer = staff_client(Role.COMMUNICATION_OFFICER)
    officer.post("/admin/crisis/annoncer/", ANNOUNCEMENT | {"seen": "1"})
    crisis = Crisis.objects.get()
    stop_url = f"/admin/crisis/arreter-les-emails/{crisis.pk}/"
    detail_url = f"/admin/crisis/inspect/{crisis.pk}/"
    assert stop_url in officer.get(detail_url).text
    officer.post(stop_url)
    assert not Campaign.objects.get().deliveries.filter(state="queued").exists()
    stopped = officer.get(detail_url).text
    assert stop_url not in stopped
    assert "0 e-mail envoyé sur 4, arrêté" in stopped
    assert "déjà été envoyés" in officer.post(stop_url).text


def test_person_who_opted_out_of_alerts_gets_no_more(site, everybody, newsletter):
    alerts = Newsletter.objects.create(
        name="Alertes", slug="alertes", reply_to="a@b.invalid", is_for_crises=True
    )
    reader = Contact.objects.get(address="abonne@exemple.invalid")
    record_preference(
        subscriber=reader,
        newsletter=alerts,
        is_subscribed=False,
        source=SubscriptionPreference.Source.ONE_CLICK,
    )
    assert {
        recipient.address for recipient in get_recipients(alerts) if not recipient.exclusion_reason
    } == WRITTEN_TO - {reader.address}


def test_missing_newsletter_index_page_is_created(site, everybody, staff_client):
    NewsletterIndexPage.objects.get().delete()
    staff_client(Role.COMMUNICATION_OFFICER).post("/admin/crisis/annoncer/", ANNOUNCEMENT | {"seen": "1"})
    assert NewsletterIndexPage.objects.get().live
    assert Campaign.objects.get().state == "sending"


def test_sending_problems_are_reported_before_publication(site, staff_client):
    officer = staff_client(Role.COMMUNICATION_OFFICER)
    Contact.objects.all().delete()
    page = officer.post("/admin/crisis/annoncer/", ANNOUNCEMENT | {"message": "[[prénom]], venez."})
    assert "n’est pas un champ de personnalisation connu" in page.text
    assert not Crisis.objects.exists()


def test_crisis_does_not_publish_draft_of_newsletter_index_page(site, everybody, staff_client):
    page = NewsletterIndexPage.objects.get()
    page.save_revision().publish()
    NewsletterIndexPage.objects.get().unpublish()
    draft = NewsletterIndexPage.objects.get()
    draft.title = "Brouillon"
    draft.save_revision()
    staff_client(Role.COMMUNICATION_OFFICER).post("/admin/crisis/annoncer/", ANNOUNCEMENT | {"seen": "1"})
    online = NewsletterIndexPage.objects.live().get()
    assert (online.title, online.get_latest_revision_as_object().title) == (page.title, "Brouillon")


def test_alert_goes_to_a_saved_list_less_another(site, everybody, press, staff_client):
    everyone = create_list(name="Tous", contacts=["press"])
    data = ANNOUNCEMENT | {"audiences": [], "saved_lists": [everyone.pk], "excluded_lists": [press.pk]}
    officer = staff_client(Role.COMMUNICATION_OFFICER)
    assert "Un e-mail sera envoyé immédiatement." in officer.post("/admin/crisis/annoncer/", data).text
    administrator = staff_client(Role.NETWORK_ADMINISTRATOR)
    assert "immédiatement à 2 personnes" in administrator.post("/admin/crisis/annoncer/", data).text
    staff_client(Role.COMMUNICATION_OFFICER).post("/admin/crisis/annoncer/", data | {"seen": "1"})
    campaign = Campaign.objects.get()
    assert not campaign.is_readable_by(campaign.approved_by)
    assert (campaign.audience, campaign.is_public) == ("Tous, sauf Presse", False)
    queued = campaign.deliveries.filter(state="queued").values_list("address", flat=True)
    assert set(queued) == {"personne-muette@exemple.invalid", "sans-la-lettre@exemple.invalid"}
