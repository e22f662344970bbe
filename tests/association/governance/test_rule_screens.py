"""Back-office screens to read the rules of a body, draft the next version and adopt it."""

import pytest
from django.urls import reverse

from association.governance.bodies.services import statutes
from association.governance.models import Body, RuleSet
from tests.association.governance.backoffice_helpers import build_post_data
from tests.association.governance.factories import create_bodies, create_college
from tests.cms.backoffice.helpers import get_html
from tests.cms.forms.helpers import answer_conflicts, read_form
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def assembly():
    create_college("Hôpitaux")
    create_college("Amis du réseau", voting_right="advisory")
    return create_bodies()[Body.Kind.ASSEMBLY]


def at(name, record):
    return reverse(f"ruleset:{name}", args=[record.pk])


def draft_form_data(client, draft, **changes):
    """Return the POST data of the draft form, with these changes."""
    form = client.get(at("modifier", draft)).context["form"]
    return build_post_data([*form, *(field for part in form.decisions for field in part)], changes)


def test_rules_are_displayed_as_plain_sentences(secretary_client, assembly):
    rules = assembly.rule_sets.get()
    page = get_html(secretary_client.get(reverse("ruleset:index")))
    assert "Règles de l’instance « AG », version 1" in page and "En vigueur" in page
    page = get_html(secretary_client.get(rules.get_backoffice_url()))
    for expected in (
        "Il faut un quart des membres ayant voix délibérative, présents ou représentés.",
        "Hôpitaux : chaque membre a une voix. Amis du réseau : chaque membre a voix consultative",
        "à vérifier dans vos statuts",
        "Comparez-les à vos statuts",
        "Préparer la version suivante",
    ):
        assert expected in page, expected
    assert "Abandonner" not in page


def test_next_version_is_drafted_previewed_and_adopted(secretary_client, assembly):
    secretary_client.post(reverse("ruleset:add"), {"body": assembly.pk})
    draft = RuleSet.objects.get(version=2)
    changed = {"notice_days": 21, "notice_article": "Statuts, art. 9", "ordinary-quorum": "un tiers"}
    data = draft_form_data(secretary_client, draft, **changed, **{"dissolution-ruled": None})
    page = get_html(secretary_client.post(at("modifier", draft), data | {"relire": "1"}))
    assert (
        "Il faut un tiers des membres ayant voix délibérative" in page and "Cette règle est supprimée" in page
    )
    versions = RuleSet.objects.filter(body=assembly)
    assert statutes.compare_statutes(*map(statutes.load_statutes, versions)) == [], (
        "reading again saves nothing"
    )

    page = get_html(secretary_client.post(at("modifier", draft), data, follow=True))
    assert "les règles sont enregistrées" in page and "au moins 21 jours avant la séance" in page
    assert "Statuts, art. 9" in get_html(secretary_client.get(at("history", draft)))
    page = secretary_client.get(at("adopter", draft))
    assert "La convocation est envoyée au moins 15 jours avant" in get_html(page), (
        "what it was, beside what it becomes"
    )

    initial = page.context["form"].initial
    page = get_html(
        secretary_client.post(at("adopter", draft), initial | {"effective_on": "", "adopted_by": ""})
    )
    assert "Champ requis" in page
    adoption = initial | {"effective_on": "01/03/2026", "adopted_by": "AGE du 12 mai 2026, résolution 3"}
    page = get_html(secretary_client.post(at("adopter", draft), adoption, follow=True))
    assert "la version est adoptée" in page and "AGE du 12 mai 2026" in page
    assert "déjà adoptée" in get_html(secretary_client.post(at("abandonner", draft), follow=True))
    assert "Ancienne" in get_html(secretary_client.get(at("inspect", versions.get(version=1))))


def test_invalid_rules_show_errors_and_keep_input(secretary_client, assembly):
    draft = statutes.draft_rules(body=assembly)
    invalid = {
        "ordinary-majority": "aucun",
        "proxy_cap": "",
        "notice_days": 33,
        "ordinary-second_call_days": 10**30,
    }
    for extra_data in ({}, {"relire": "1"}):
        page = get_html(
            secretary_client.post(
                at("modifier", draft), draft_form_data(secretary_client, draft, **invalid) | extra_data
            )
        )
        for expected in (
            "Sélectionnez un choix valide",
            "Champ requis",
            "corrigez-le pour afficher l’aperçu",
            'value="33"',
        ):
            assert expected in page, expected
    assert secretary_client.post(at("modifier", draft), {}).status_code == 200, (
        "a form sent empty is shown again"
    )
    stale_data = read_form(secretary_client.get(at("modifier", draft))) | {"notice_days": "33"}
    draft.notice_days = 20
    draft.save()
    page = secretary_client.post(at("modifier", draft), stale_data)
    assert 'value="33"' in get_html(page)
    draft.refresh_from_db()
    assert draft.notice_days == 20
    secretary_client.post(at("modifier", draft), answer_conflicts(page, "submitted"))
    draft.refresh_from_db()
    assert draft.notice_days == 33


def test_proposed_rules_are_set_by_a_few_questions_and_keep_an_unusual_share(secretary_client, assembly):
    rules = assembly.rule_sets.get()
    rules.decision_rules.filter(regime="dissolution").update(quorum_numerator=3, quorum_denominator=7)
    assert secretary_client.get(at("modifier", rules)).text.count("bo-usual") == 13
    data = draft_form_data(secretary_client, rules, **{"ordinary-quorum": "la moitié plus un"})
    page = get_html(secretary_client.post(at("modifier", rules), data, follow=True))
    assert "la moitié plus un" in page and "3/7" in page and "Comparez-les" not in page
    data = secretary_client.get(at("adopter", rules)).context["form"].initial | {"effective_on": "01/02/2010"}
    assert "depuis le 1er février 2010" in get_html(
        secretary_client.post(at("adopter", rules), data, follow=True)
    )
