"""Model resolutions for the usual agenda items."""

from datetime import date

import pytest
from django.urls import reverse

from association.governance.models import Body, Resolution
from association.governance.votes.rules.model_resolutions import (
    get_model_resolutions,
    read_minutes_approval,
    write_minutes_approval,
)
from association.membership.dues.models import DuesRate
from tests.association.governance.factories import create_bodies, create_college, create_draft_meeting
from tests.cms.backoffice.helpers import get_html


@pytest.mark.parametrize(
    ("title", "month", "expected"),
    [
        ("Approbation des comptes, quitus et affectation du résultat", 6, ["exercice 2025"] * 3),
        ("Budget et cotisations", 3, ["exercice 2026", "année 2027"]),
        ("Budget", 11, ["exercice 2027"]),
        ("Approbation du procès-verbal", 6, ["séance précédente"]),
        ("Rapport d’activité", 6, ["rapport d’activité"]),
        ("Élection du bureau", 6, ["élit"]),
        ("Sélection d’un prestataire", 6, []),
    ],
)
def test_models_follow_title_and_date(title, month, expected):
    texts = get_model_resolutions(title, body="Le bureau", day=date(2026, month, 1))
    assert all(words in text for words, text in zip(expected, texts, strict=True))


DAYS = [date(2026, 1, 9), date(2026, 8, 1), date(2026, 8, 21)]


@pytest.mark.parametrize("days", [[], DAYS[1:2], DAYS[2:], DAYS[:2], DAYS])
def test_proposed_approval_gives_back_its_days(days):
    assert read_minutes_approval(write_minutes_approval(days), DAYS) == days


@pytest.mark.parametrize(
    "text",
    [
        "Le procès-verbal du 1er août 2025 est approuvé.",
        "Le procès-verbal du 1er août 2026 n’est pas approuvé.",
        "Le procès-verbal du 1er août 2026 est approuvé à condition de retirer un nom.",
        "Le procès-verbal du 1er août 2026 est approuvé. Mme Corre s’abstient.",
        "Le procès-verbal sera approuvé à la prochaine séance.",
        "Le bureau n’approuve aucun procès-verbal.",
        "Le procès-verbal de la commission des finances est approuvé.",
    ],
)
def test_other_wordings_are_not_read_as_an_approval(text):
    assert read_minutes_approval(text, DAYS) is None


@pytest.mark.django_db
def test_agenda_proposes_the_usual_texts_of_an_item(secretary_client):
    meeting = create_draft_meeting(create_bodies()[Body.Kind.ASSEMBLY])
    DuesRate.objects.create(college=create_college("Hôpitaux"), year=2022, amount=300)
    url = reverse("meeting:ordre-du-jour", args=[meeting.pk])
    ((_, rows),) = secretary_client.get(url).context["parts"]
    row = next(row for row in rows if row.item.title == "Budget et cotisations")
    data = {field.html_name: field.value() for field in row.texts_form} | {
        "operation": "texts",
        "item": row.item.pk,
    }
    assert "ou effacez ce texte" in get_html(secretary_client.post(url, data))
    assert not Resolution.objects.exists()
    data = {name: str(value).replace("[montant du budget]", "1 200") for name, value in data.items()}
    for _ in range(2):
        assert secretary_client.post(url, data).status_code == 302
    budget, dues = Resolution.objects.values_list("text", flat=True)
    assert budget.startswith("L’assemblée générale") and "Hôpitaux, 300" in dues
    secretary_client.post(
        url, {"operation": "texts", "item": row.item.pk, f"texts-{row.item.pk}-text_0": "Un autre texte."}
    )
    assert Resolution.objects.count() == 3
