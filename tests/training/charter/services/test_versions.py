"""Opening, updating and abandoning the versions of a charter, and its year."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.people.models import InterestDeclaration
from cms.core.dated import today
from tests import factories
from tests.effects import record_effects
from tests.training.factories import (
    create_bare_session,
    create_course,
    create_published_course,
    read_and_sign,
)
from tests.training.rows import refused, reload, update
from training.catalogue.models import CourseTrainer
from training.charter.models import FundingCharter
from training.charter.services import (
    approval,
    interests,
    versions,
    years,
)
from training.charter.services.content import latest_charter
from training.charter.services.self_declaration import publish_on_declaration
from training.charter.services.turns import get_preparer_ids, notify_preparers
from training.charter.services.versions import open_version

DAY = timedelta(days=1)


def test_amendment_copies_the_funding_and_the_declarations_and_can_be_abandoned(published):
    course = published.course
    with record_effects() as effects:
        amendment = open_version(course=course, reason="Salle")
        assert open_version(course=course, year=published.year) == amendment
    assert (amendment.version, amendment.budget, amendment.lines.get().reference) == (
        2,
        10_000,
        published.lines.get().reference,
    )
    assert (amendment.interests.get().answered_at, effects.actions) == (
        published.interests.get().answered_at,
        ["charter.open"],
    )
    with refused("en préparation"):
        open_version(course=course, year=published.year + 1)
    with record_effects() as effects:
        assert versions.abandon(charter=amendment) == published == course.charters.get()
    assert effects.actions == ["charter.abandon"]
    for charter in (FundingCharter(state="draft", version=1), FundingCharter(state="signed", version=2)):
        with refused("abandonnée"):
            versions.check_can_abandon(charter)


def test_later_year_starts_without_funding_and_an_earlier_one_is_refused(published):
    with refused("déjà clôturée"):
        open_version(course=published.course, year=published.year - 1)
    charter = open_version(course=published.course, year=published.year + 1)
    assert (charter.budget, charter.lines.count(), reload(published).state) == (None, 0, "published")


def test_first_charter_may_be_for_last_year_but_no_earlier(draft):
    course = draft.course
    draft.delete()
    with refused("déjà clôturée"):
        open_version(course=course, year=today().year - 2)
    open_version(course=course, year=today().year - 1).delete()
    assert versions.update_charter(course=course).year == today().year


def test_signed_version_that_was_never_published_is_closed_by_the_next(submitted):
    open_version(course=read_and_sign(submitted).course)
    assert reload(submitted).state == "closed"


@pytest.mark.parametrize(
    ("source", "days", "is_reused"), [("programme", 1, True), ("programme", 0, False), ("space", 1, False)]
)
def test_interests_follow_the_team_with_a_valid_declaration_made_for_a_course(
    submitted, source, days, is_reused
):
    InterestDeclaration.objects.update(
        source=source, declared_on=today() - DAY, valid_until=today() + days * DAY
    )
    versions.sync_interests_with_team(submitted)
    assert reload(submitted).state == "submitted"
    other = latest_charter(create_course("Autre"))
    CourseTrainer.objects.filter(course=other.course).update(trainer=submitted.course.team.get().trainer)
    versions.sync_interests_with_team(update(other, state="submitted"))
    assert (bool(other.interests.get().declaration), reload(other).state) == (is_reused, "draft")


def test_amendment_takes_the_newer_declaration_of_a_speaker_and_drops_an_expired_one(published):
    old = published.interests.get().declaration
    newer = InterestDeclaration.objects.create(
        person=old.person,
        nothing_to_declare=True,
        source="programme",
        declared_on=today(),
        valid_until=old.valid_until,
    )
    amendment = open_version(course=published.course)
    assert amendment.interests.get().declaration == newer
    amendment.delete()
    published.interests.update(sent_at=timezone.now())
    InterestDeclaration.objects.update(declared_on=today() - DAY, valid_until=today())
    interest = open_version(course=published.course).interests.get()
    assert (interest.declaration, interest.sent_at) == (None, None)


def test_change_of_the_signed_programme_opens_an_amendment_unless_the_course_is_withdrawn(published):
    course = update(published.course, summary="Autre résumé.")
    assert versions.update_charter(course=course) is None
    update(course.team.get(), subject="Annonce")
    course = update(course, title="Autre titre", price_note="Offert par Pfizer")
    amendment = versions.update_charter(course=course)
    assert amendment.reason.endswith("le titre, les intervenants, la mention de Pfizer.")
    assert (amendment.state, course.public_title()) == ("draft", "Annoncer une maladie grave")
    amendment.delete()
    approval.close(charter=published)
    assert versions.update_charter(course=course) is None


def test_self_declared_course_waits_for_a_signature_once_a_company_appears(draft, manager):
    publish_on_declaration(charter=draft, user=manager)
    assert versions.update_charter(course=update(draft.course, title="Soirée Pfizer")).state == "draft"


def test_unsigned_first_charter_follows_the_year_of_its_sessions(published):
    charter, other = (latest_charter(create_course(title, team=False)) for title in ("Suivante", "Autre"))
    amendment = open_version(course=published.course)
    for row in (charter, published):
        create_bare_session(row.course, days=0.01, cancelled_on=today())
        year = create_bare_session(row.course, days=800).starts_on.year
        years.update_funding_year(row.course_id)
    assert [reload(row).year for row in (charter, other, published, amendment)] == [year, *[today().year] * 3]


def test_charter_of_a_later_year_waits_for_the_sessions_before_it(draft):
    def is_premature(year):
        return years.is_premature(FundingCharter(course=draft.course, year=year))

    create_bare_session(draft.course, days=-400)
    year = create_bare_session(create_course("Autre", team=False), days=800).starts_on.year
    assert (is_premature(today().year), is_premature(year)) == (False, True)
    create_bare_session(draft.course, days=800)
    assert (is_premature(year), is_premature(year + 1)) == (False, True)


def test_turn_goes_to_the_preparers_who_may_edit_or_else_to_all_who_may(draft, manager):
    def notify(**fields):
        with record_effects() as effects:
            notify_preparers(update(draft, **fields), "training/charter/emails/sent_back.html")
        return [address for _, address in effects.emails]

    colleague, gone = (
        factories.UserFactory(email="collegue@reseau.invalid"),
        factories.UserFactory(is_active=False),
    )
    for user in (colleague, gone):
        user.groups.set(manager.groups.all())
    assert notify(opened_by=colleague) == [colleague.email]
    assert notify(opened_by=factories.UserFactory()) == [colleague.email, manager.email]


def test_change_to_a_charter_that_a_second_person_signed_is_never_published_at_once(manager):
    course = create_published_course()
    assert versions.update_charter(course=update(course, title="Autre titre")).state == "draft"


def test_withdrawn_course_is_not_compared_with_the_charter_of_another(published):
    other = update(create_published_course("Autre"), title="Autre titre")
    approval.close(charter=latest_charter(other))
    update(published.course, title="Pas signé")
    assert versions.update_charter(course=other) is None


def test_year_of_a_course_depends_only_on_its_own_sessions(draft):
    create_bare_session(create_course("Autre", team=False), days=800)
    assert years.get_funding_year(draft.course_id) == today().year


def test_asking_for_declarations_does_not_make_a_preparer(draft, manager):
    interests.request_missing_declarations(charter=draft, user=manager)
    assert manager.pk not in get_preparer_ids(draft)
