"""Tests of the charter workflow: preparation, signature and amendment."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.people.models import InterestDeclaration
from association.people.services.declarations import declare_interests
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.clock import advance_clock
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.factories import UserFactory
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from training.catalogue.models import Course
from training.charter.backoffice.charters import expiring_charters_panel
from training.charter.backoffice.course_part import CharterPart
from training.charter.models import FundingCharter, FundingLine, IndependenceThresholds
from training.charter.points_to_check import get_warnings_since_signature
from training.charter.services import approval, funding, interests, texts
from training.charter.services.content import get_unmet_requirements, latest_charter
from training.charter.services.versions import abandon, open_version
from training.registration.services import notifications

pytestmark = pytest.mark.django_db
LINK = {
    "company": "Laboratoire Exemple",
    "nature": "speaking",
    "start_on": "2025-01-01",
    "amount_band": "none",
}


def test_text_changed_since_display_is_not_adopted():
    training_factories.get_or_adopt_text()
    text = texts.prepare()
    fingerprint = texts.hash_text(text)
    text.commitments.update(sentence="Le financeur choisit les orateurs.")
    with pytest.raises(BusinessRuleError, match="vient d’être modifié"):
        texts.adopt(text=text, on=today(), decision="CA, n° 9", read_as=fingerprint)


def test_new_charter_text_requires_new_signature():
    payer = training_factories.create_funder()
    course = training_factories.create_course()
    text = texts.prepare()
    texts.adopt(text=text, on=today(), decision="CA, n° 9")
    charter = training_factories.add_funding_line(course, payer).charter
    assert "unsigned_funder" in [item.requirement for item in get_unmet_requirements(charter)]


@shared_fixture
def course():
    return training_factories.create_course()


def test_no_funding_statement_conflicts_with_company_funding(course):
    training_factories.complete_charter(course)
    training_factories.add_funding_line(course, training_factories.create_funder())
    charter = latest_charter(course)
    assert not charter.nothing_received, "it is taken back"
    with pytest.raises(BusinessRuleError, match="Une entreprise finance"):
        funding.declare_budget(charter=charter, budget=100, nothing_received=True)


def test_speaker_declares_interests_through_email_link(course, client, site):
    interests.request_missing_declarations(charter=latest_charter(course))
    link = extract_link(get_emails_to("intervenante@exemple.invalid")[0], "/interets/")
    assert "Vos liens d’intérêts" in client.get(link).text
    assert not InterestDeclaration.objects.exists(), "opening it declares nothing"
    client.post(link, {"nothing": "on", "liens-TOTAL_FORMS": "0", "liens-INITIAL_FORMS": "0"})
    assert latest_charter(course).interests.get().declaration.nothing_to_declare
    assert "Merci" in client.get(link).text
    training_factories.complete_and_sign_charter(course)
    assert client.get(link).status_code == 404, "it dies with the signature"


def test_only_paper_declaration_can_be_reused_and_its_reading_is_logged(course):
    interest = latest_charter(course).interests.get()
    declare_interests(
        person=interest.person, nothing_to_declare=True, source=InterestDeclaration.Source.SPACE
    )
    with pytest.raises(BusinessRuleError, match="sans accepter"):
        interests.use_paper_declaration(interest=interest, user=UserFactory())
    declare_interests(
        person=interest.person, nothing_to_declare=True, source=InterestDeclaration.Source.PAPER
    )
    reader = UserFactory()
    declaration = interests.use_paper_declaration(interest=interest, user=reader).declaration
    reading = declaration.accesses.get()
    assert (reading.reader, course.title in reading.reason) == (reader, True), "the person sees who read it"


def test_link_replaced_during_submission_records_no_declaration():
    charter = latest_charter(training_factories.create_course())
    stale_interest = charter.interests.get()
    charter.interests.update(email="autre@exemple.invalid", asked_at=timezone.now())
    with pytest.raises(BusinessRuleError, match="vient d’être remplacé"):
        interests.answer_by_link(interest=stale_interest, nothing_to_declare=True)
    assert charter.interests.get().declaration is None


def test_interest_related_to_subject_requires_mitigation(course):
    interest = latest_charter(course).interests.get()
    interests.answer_by_link(interest=interest, nothing_to_declare=False, links=[LINK])
    assert "mitigation" not in [
        missing_item.requirement for missing_item in get_unmet_requirements(latest_charter(course))
    ]
    with pytest.raises(BusinessRuleError, match="Indiquez la mesure prise"):
        interests.examine(interest=interest, relevance="related")
    with pytest.raises(BusinessRuleError, match="a modifié sa déclaration"):
        interests.examine(interest=interest, relevance="related", mitigation="announced", seen=0)


def test_blocking_board_threshold_prevents_submission():
    IndependenceThresholds.objects.create(start_on="2020-01-01", decision="CA", course_blocking=10)
    course = training_factories.create_course()
    with pytest.raises(BusinessRuleError, match="Il manque encore 1 élément"):
        training_factories.complete_charter(course, payers=[training_factories.create_funder()], budget=5000)


def test_threshold_set_after_sending_prevents_signature():
    charter = training_factories.complete_charter(
        training_factories.create_course(), payers=[training_factories.create_funder()], budget=5000
    )
    IndependenceThresholds.objects.create(start_on="2020-01-01", decision="CA", course_blocking=10)
    with pytest.raises(BusinessRuleError, match="n’est plus complet"):
        training_factories.read_and_sign(charter)


def test_amendment_replaces_previous_version_and_lists_changes(
    monkeypatch, django_capture_on_commit_callbacks
):
    notified_changes = []
    monkeypatch.setattr(
        notifications,
        "apply_programme_changes",
        lambda course, news, notify, is_funding_only: notified_changes.append((news, is_funding_only)),
    )
    course = training_factories.create_course()
    training_factories.publish_with_charter(course)
    training_factories.add_funding_line(course, training_factories.create_funder())
    with django_capture_on_commit_callbacks(execute=True):
        training_factories.publish_next_charter(course)
    assert notified_changes == [(["Laboratoire Exemple rejoint les financeurs."], True)]
    assert sorted(FundingCharter.objects.values_list("version", "state")) == [
        (1, "amended"),
        (2, "published"),
    ]


def test_unsigned_amendment_can_be_abandoned(course):
    training_factories.publish_with_charter(course)
    amendment = open_version(course=course)
    assert abandon(charter=amendment).version == 1
    with pytest.raises(BusinessRuleError, match="ne peut pas être abandonnée"):
        abandon(charter=latest_charter(course))


def test_signed_version_is_immutable(course):
    training_factories.publish_with_charter(course, payers=[training_factories.create_funder()])
    line = FundingLine.objects.get()
    line.amount = 1
    with pytest.raises(Exception, match="[Cc]réez un avenant"):
        line.save()


def test_signature_is_refused_if_content_changed_since_display(course):
    charter = training_factories.complete_charter(course)
    seen = training_factories.read_charter(charter)
    course.title = "Un titre que personne n’a lu"
    course.save()
    with pytest.raises(BusinessRuleError, match="a été modifié pendant votre lecture"):
        approval.sign(charter=charter, expected_checksum=seen)


def test_neither_author_nor_speaker_can_be_named_to_sign(course):
    author = UserFactory(first_name="Inès", last_name="Morel")
    charter = training_factories.complete_charter(course, by=author)
    speaker = charter.interests.get().person
    for name, email in [
        ("Dr Anne Martin", author.email.upper()),
        ("Mme MOREL Ines", "autre@exemple.invalid"),
        ("Dr Anne Martin", "intervenante@exemple.invalid"),
        (speaker.formal_name, "autre@exemple.invalid"),
    ]:
        with pytest.raises(BusinessRuleError, match="indiquez un autre signataire"):
            approval.name_signer(charter=charter, signer=approval.Signer(name, "présidente", email))


def test_link_ends_when_another_signer_is_named(course):
    charter = training_factories.complete_charter(course)
    token = approval.SigningLink(charter).token
    assert approval.SigningLink.load(token)
    treasurer = approval.Signer("Luc Rey", "trésorier", "tresorier@exemple.invalid")
    training_factories.send_for_signature(charter, signer=treasurer)
    assert approval.SigningLink.load(token) is None
    assert approval.InterruptedSigningLink.load(token) is None


def test_expired_charter_keeps_course_online_until_its_last_session(course):
    training_factories.publish_with_charter(course)
    training_factories.create_session(course, days=500)
    assert Course.objects.online(today() + timedelta(days=500)).exists()
    assert not Course.objects.online(today() + timedelta(days=501)).exists()


def test_expired_charter_is_to_renew_only_if_a_date_is_to_come(course):
    user = UserFactory()
    training_factories.create_session(course)
    charter = training_factories.publish_with_charter(course)
    advance_clock(timedelta(days=430))
    training_factories.create_bare_session(course, cancelled_on=today(), cancellation_reason="Grève")
    [notice] = CharterPart(course, user).notices()
    assert notice.tone == "info"
    assert "La page reste en ligne" in notice.text
    assert not get_warnings_since_signature(charter)
    assert expiring_charters_panel(user).count == 0

    training_factories.create_bare_session(course, days=None)
    assert "Les inscriptions sont fermées" in get_warnings_since_signature(charter)[0]
    training_factories.create_session(course)
    assert "Les inscriptions restent ouvertes" in get_warnings_since_signature(charter)[0]
    assert expiring_charters_panel(user).count == 1


def test_charter_expires_with_its_declarations_of_interest():
    charter = training_factories.complete_charter(training_factories.create_course())
    declaration = charter.interests.get().declaration
    declaration.valid_until = today() + timedelta(days=40)
    declaration.save()
    charter = training_factories.read_and_sign(charter)
    assert charter.valid_until == today() + timedelta(days=40)


def test_lowered_threshold_blocks_previously_signed_charter():
    charter = training_factories.complete_and_sign_charter(
        training_factories.create_course(), payers=[training_factories.create_funder()], budget=5000
    )
    IndependenceThresholds.objects.create(start_on="2020-01-01", decision="CA", course_blocking=10)
    with pytest.raises(BusinessRuleError, match="dépasse un seuil"):
        approval.publish(charter=charter)


def test_gift_payment_date_is_recorded_without_amendment(course):
    training_factories.publish_with_charter(course, payers=[training_factories.create_funder()])
    funding.change_line(line=FundingLine.objects.get(), given_on=today(), status="received")
    assert FundingLine.objects.get().given_on == today()
    assert latest_charter(course).version == 1


def test_two_years_cannot_be_prepared_at_once(course):
    training_factories.publish_with_charter(course)
    open_version(course=course, year=today().year + 1)
    with pytest.raises(BusinessRuleError, match="est en préparation"):
        open_version(course=course, year=today().year)


def test_version_published_meanwhile_cannot_be_closed():
    stale_charter = training_factories.complete_and_sign_charter(training_factories.create_course())
    approval.publish(charter=FundingCharter.objects.get(pk=stale_charter.pk))
    with pytest.raises(BusinessRuleError, match="vient d’être mise en ligne"):
        approval.close(charter=stale_charter)
