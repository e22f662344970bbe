"""Tests of the setting that lists the texts a member must sign, and of its impact preview."""

import pytest
from django.urls import reverse

from association.membership.models import Membership, MembershipRules
from association.organisations.models import Organisation
from association.questions.lists import build_list_url
from association.questions.question import Condition
from cms.core.models import AuditEntry
from tests import factories
from tests.cms.backoffice.helpers import get_html
from tests.cms.imports.helpers import run_import, stage_rows
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
CHARTER = "network_charter"


@shared_fixture
def rules():
    factories.create_founding_texts()
    factories.FoundingTextFactory(kind="statutes")
    return reverse("wagtailsettings:edit", args=["membership", "membershiprules", MembershipRules.load().pk])


def line(name, **cells):
    """Return an import row from a legacy member list: an old admission and no signature data."""
    organisation = factories.OrganisationFactory(display_name=name)
    return {
        "Référence": organisation.reference,
        "Collège": "Établissements",
        "Candidature le": "10/01/2020",
        "Admission le": "15/03/2020",
    } | cells


def names():
    return [str(member) for member in Organisation.objects.members().order_by("search_text")]


def test_unsigned_admission_of_candidates_warns_then_activates_if_no_text_required(backoffice_client, rules):
    factories.CollegeFactory(name="Établissements")
    lines = [line(f"Clinique {letter}") for letter in "ABC"]
    run_import("memberships", *(cells | {"Admission le": ""} for cells in lines))
    batch = stage_rows("memberships", *lines[:2])
    preview = get_html(backoffice_client.get(reverse("imports:batch", args=[batch.pk])))
    expected = "la convention constitutive signée et la charte du réseau signée"
    assert f"2 organisations ne seront pas membres, parce qu’il manque {expected}." in preview
    assert reverse("wagtailsettings:edit", args=["membership", "membershiprules"]) in preview
    backoffice_client.post(reverse("imports:confirm", args=[batch.pk]))
    assert names() == []

    impact_preview = get_html(backoffice_client.post(rules, {"seen": ""}))
    for fragment in (
        "2 organisations en plus parmi les membres",
        "Clinique A",
        "Les modifications ne sont pas encore enregistrées",
    ):
        assert fragment in impact_preview, fragment
    assert names() == []
    backoffice_client.post(rules, {"seen": "none"})
    assert names() == ["Clinique A", "Clinique B"]
    assert Membership.objects.first().active_from.isoformat() == "2020-03-15"
    assert AuditEntry.objects.filter(action="membership.follow_rules").count() == 2
    # When no text is required, the import preview shows no warning.
    batch = stage_rows("memberships", lines[2])
    preview_url = reverse("imports:batch", args=[batch.pk])
    assert "parce qu’il manque" not in get_html(backoffice_client.get(preview_url))
    # The preview reflects the current rules, and the import is confirmed in one click.
    backoffice_client.post(rules, {"required_texts": [CHARTER], "seen": CHARTER})
    assert "parce qu’il manque la charte du réseau signée" in get_html(backoffice_client.get(preview_url))
    backoffice_client.post(reverse("imports:confirm", args=[batch.pk]))
    assert Membership.objects.count() == 3


def test_requiring_another_text_previews_affected_members(backoffice_client, rules):
    factories.create_member(factories.OrganisationFactory(display_name="Clinique A"))
    texts = [*MembershipRules.current().required_texts, "statutes"]
    impact_preview = get_html(backoffice_client.post(rules, {"required_texts": texts, "seen": ""}))
    assert "1 organisation en moins" in impact_preview
    assert "tant que leur dossier n’a pas les statuts signés" in impact_preview
    # A selection that changed since the preview is previewed again.
    other = {"required_texts": ["statutes"], "seen": " ".join(texts)}
    assert "1 organisation en moins" in get_html(backoffice_client.post(rules, other))
    assert names() == ["Clinique A"]
    backoffice_client.post(rules, {"required_texts": texts, "seen": " ".join(texts)})
    assert names() == []
    page = get_html(
        backoffice_client.get(
            build_list_url("organisation", Condition("membership", {"missing": ["statutes"]}))
        )
    )
    assert "les statuts signés" in page


def test_change_affecting_no_member_is_saved_without_preview(backoffice_client, rules):
    factories.create_member()
    saved = backoffice_client.post(rules, {"required_texts": [CHARTER], "seen": ""}, follow=True)
    assert "Les règles d’adhésion sont enregistrées" in get_html(saved)
    assert MembershipRules.current().required_texts == [CHARTER]
