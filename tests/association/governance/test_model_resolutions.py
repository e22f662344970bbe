"""Model resolutions for the usual agenda items."""

import pytest
from django.urls import reverse

from association.governance.models import Body, Resolution
from association.membership.dues.models import DuesRate
from tests.association.governance.factories import create_bodies, create_college, create_draft_meeting
from tests.cms.backoffice.helpers import get_html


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
