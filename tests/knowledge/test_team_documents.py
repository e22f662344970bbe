"""Tests of keeping a document to the team."""

from django.test import Client
from django.urls import reverse
from wagtail.models import Collection

from cms.site.pages.restrictions.team_collections import prepare_collections
from tests.public_site import create_public_document


def test_officer_keeps_a_document_to_the_team(officer_client, media):
    prepare_collections()
    prepare_collections()
    public, team = Collection.objects.all()
    assert (public.name, team.name) == ("Public", "Réservé à l’équipe")
    note = create_public_document("Note")
    visitor = Client()
    first = visitor.get(note.url)
    assert first.getvalue()
    assert first["Cache-Control"] == "private, no-cache"
    officer_client.post(reverse("wagtaildocs:edit", args=[note.pk]), {"title": "Note", "collection": team.pk})
    assert visitor.get(note.url, headers={"If-None-Match": "*"}).status_code == 302
    response = officer_client.get(note.url)
    assert response.getvalue()
    assert (response.status_code, response["Cache-Control"]) == (200, "private, no-store")
