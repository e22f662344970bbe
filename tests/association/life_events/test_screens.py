"""Tests of « Signaler un changement », and of the page of an event."""

from django.urls import reverse

from tests.factories import create_affiliation


def test_smoke(admin_client):
    post = create_affiliation()
    url = reverse("life_event_person", args=[post.person_id])
    assert "Signaler un changement" in admin_client.get(post.person.get_backoffice_url()).text
    assert "doublon" in admin_client.get(url).text
    url += "?evenement=post_end"
    admin_client.get(url)
    data = {"post": post.pk, "on": "2030-01-01", "seen_fields": ""}
    c = admin_client.post(url, data).context
    r = admin_client.post(
        url,
        data | {"confirm": "", "seen_fields": c["draft"].fields_digest, "seen_rows": c["preview"].digest},
        follow=True,
    )
    e = r.context["event"]
    assert admin_client.post(reverse("life_event_correct", args=[e.pk])).status_code == 200
    assert admin_client.get(reverse("life_event_cancel", args=[e.pk])).status_code == 200
    assert admin_client.post(reverse("life_event_cancel", args=[e.pk]), follow=True).status_code == 200
