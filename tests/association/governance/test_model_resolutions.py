"""Model resolutions for the usual agenda items."""

from datetime import date

import pytest
from django.urls import reverse

from association.governance.models import Body, Resolution
from association.governance.votes.rules.model_resolutions import get_model_resolutions
from association.membership.dues.models import DuesRate
from tests.association.governance.making import bodies, college, create_draft_meeting
from tests.cms.backoffice.forms import shown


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


@pytest.mark.django_db
def test_usual_texts_of_an_assembly_are_prepared_at_once(secretary):
    meeting = create_draft_meeting(bodies()[Body.Kind.ASSEMBLY])
    DuesRate.objects.create(college=college("Hôpitaux"), year=2022, amount=300)
    url = reverse("meeting:resolutions-types", args=[meeting.pk])
    data = {field.name: field.value() for field in secretary.get(url).context["form"]}
    assert "ou décochez ce texte" in shown(secretary.post(url, data))
    assert not Resolution.objects.exists()
    data = {name: str(value).replace("[montant]", "1 200") for name, value in data.items()}
    del data[f"use_{meeting.items.get(title__contains='cooptations').pk}_0"]
    for _ in range(2):
        assert secretary.post(url, data).status_code == 302
    texts = list(Resolution.objects.values_list("text", flat=True))
    assert len(texts) == 8 and all(text.startswith("L’assemblée générale") for text in texts)
    assert "Hôpitaux, 300" in texts[-1]
