"""The personal data export contains every field held about a person."""

import json
from datetime import date

import pytest
from django.core.serializers.json import DjangoJSONEncoder

from association.privacy.services import export
from association.privacy.services.extracts import Extract
from association.privacy.services.requesters import Requester
from association.privacy.services.subjects import build_subject
from cms.privacy.table_policies import get_table_policies
from knowledge.models import GuidelineFeedback
from tests import factories
from tests.association.privacy import canary_person
from tests.queries import CapturedQueries
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


def exported(user):
    return json.dumps(export.as_json(build_subject(user=user)), cls=DjangoJSONEncoder, ensure_ascii=False)


@shared_fixture
def fixture():
    return canary_person.create_canary_person()


@pytest.mark.slow
def test_every_text_of_every_table_is_in_the_export(fixture):
    subject, marks = canary_person.mark_every_text(fixture)
    assert len(marks) > 60
    text = json.dumps(export.as_json(subject), cls=DjangoJSONEncoder, ensure_ascii=False)
    assert sorted({field_name for mark, field_name in marks.items() if mark not in text}) == []


def is_third_party_row(row):
    """Return whether the row only mentions the person or was only handled by them."""
    return "Texte qui vous mentionne" in row or all(isinstance(value, date) for value in row.values())


def test_export_lists_every_table_with_purpose_and_content(fixture):
    data = export.as_json(build_subject(user=fixture.user))
    assert (data["format"], data["version"]) == ("maillage-mes-donnees", 1)
    assert {table["table"] for table in data["tables"]} == {policy.model for policy in get_table_policies()}
    assert all(table["rows"] and table["what"] and table["why"] and table["kept"] for table in data["tables"])
    tables_without_marker = [
        table["table"]
        for table in data["tables"]
        if canary_person.CANARY not in json.dumps(table["rows"], cls=DjangoJSONEncoder).lower()
        and not all(map(is_third_party_row, table["rows"]))
    ]
    # Dates, IP addresses and status flags hold no text written by or about the person.
    assert set(tables_without_marker) <= {
        "people.RoleAssignment", "people.Consent", "people.InterestDeclaration",
        "sessions.Session", "wagtailcore.PageSubscription", "account.EmailConfirmation",
        "wagtailadmin.EditingSession", "wagtailcore.Page", "mfa.Authenticator", "people.Affiliation",
        "socialaccount.SocialToken", "imports.ImportEffect", "merging.Merge", "merging.PossibleDuplicate",
        "charter.FundingCharter", "security.SecurityEvent", "registration.SessionDocument",
        "care.DirectoryContact", "governance.DeclarationFile",
        "observatory.Extract", "observatory.Edition", "observatory.Bulletin",
        "observatory.Sentinel", "observatory.Answer", "steering.Acknowledgement",
        "registration.FeedbackInvitation", "life_events.LifeEvent", "life_events.Step",
    }  # fmt: skip


@pytest.mark.slow
def test_export_excludes_secrets_and_other_people(fixture):
    text = exported(fixture.user)
    for secret in (fixture.user.password, canary_person.SECRET):
        assert secret not in text
    other = factories.create_person(first_name="Anne", last_name="Martin", user=factories.UserFactory())
    assert canary_person.CANARY not in exported(other.user).lower()


@pytest.mark.slow
def test_extract_of_staff_has_every_table_and_no_secret(fixture):
    extract = Extract(Requester(fixture.person, fixture.user))
    sections = extract.get_sections({candidate.reference for candidate in extract.candidates})
    text = str([section.rows for section in sections])
    missing = {policy.model for policy in get_table_policies()} - {
        section.policy.model for section in sections
    }
    assert missing == set()
    assert [secret for secret in (fixture.user.password, canary_person.SECRET) if secret in text] == []


def test_feedback_handler_export_has_date_but_not_author_name(fixture):
    GuidelineFeedback.objects.update(handled_by=fixture.user, name="Odile Lectrice", message="Trop long.")
    tables = {
        table["table"]: table["rows"] for table in export.as_json(build_subject(user=fixture.user))["tables"]
    }
    assert "Reçu le" in tables["knowledge.GuidelineFeedback"][0]
    assert "Odile" not in str(tables["knowledge.GuidelineFeedback"])


def test_account_without_person_can_be_exported():
    user = factories.UserFactory()
    tables = {table["table"] for table in export.as_json(build_subject(user=user))["tables"]}
    assert tables == {"people.User", "account.EmailAddress"}


def test_query_count_is_independent_of_row_count():
    person = factories.create_person(email="a@chu.invalid", user=factories.UserFactory())
    export.get_export_sections(build_subject(user=person.user))  # Warm the content type cache.
    counts = []
    for number in (2, 3):
        for _ in range(number):
            factories.create_affiliation(person)
        with CapturedQueries() as queries:
            export.get_export_sections(build_subject(user=person.user))
        counts.append(len(queries))
    assert counts[0] == counts[1]
