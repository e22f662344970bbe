"""Two colleagues work on one import: what one changed is not confirmed unseen by the other."""

import pytest
from django.test import Client
from django.urls import reverse

from association.organisations.models import Organisation
from cms.backoffice.imports.editors import edits_of
from cms.backoffice.roles import Role
from tests.backoffice.forms import shown
from tests.imports.files import staged

pytestmark = pytest.mark.django_db


def test_a_colleague_s_change_is_named_and_read_before_it_is_confirmed(secretary, staff):
    line = {"Nature": "Site géographique"}
    batch = staged("organisations", line | {"Nom reçu": "CH DU PORT"}, line | {"Nom reçu": "CLINIQUE DU LAC"})
    page, confirm = (reverse(f"imports:{name}", args=[batch.pk]) for name in ("batch", "confirm"))
    seen = secretary.get(page).context["others_edits"]
    colleague, his = staff(Role.NETWORK_ADMINISTRATOR, first_name="Karim", last_name="Bousquet"), Client()
    his.force_login(colleague)
    his.post(reverse("imports:tick", args=[batch.pk, 2]), {"retenir": "non"})

    refused = secretary.post(confirm, {"vu": seen}, follow=True)
    assert "vient de modifier cet aperçu" in shown(refused) and not Organisation.objects.exists()
    assert "modifiées ici par Karim Bousquet" in shown(refused)
    done = secretary.post(confirm, {"vu": refused.context["others_edits"]}, follow=True)
    assert Organisation.objects.count() == 1 and "Karim Bousquet" in shown(done)
    assert edits_of(batch).get().user == colleague
