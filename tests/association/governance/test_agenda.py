"""The secretary prepares a meeting and its agenda on one screen."""

from datetime import date, timedelta
from functools import partial

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from association.governance.meetings.services import agendas
from association.governance.models import AgendaDocument, Body, Meeting, Resolution
from association.governance.votes.services import resolutions
from tests import factories
from tests.association.governance.backoffice_helpers import get_meeting_detail, meeting_action_url
from tests.association.governance.factories import (
    create_bodies,
    create_college,
    create_draft_meeting,
    create_mandate,
    create_member,
    create_seat,
)
from tests.cms.backoffice.helpers import get_html
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
PDF = b"%PDF-1.7\n%%EOF"


@shared_fixture
def board():
    """A draft meeting of a board that has one member."""
    body = create_bodies()[Body.Kind.BOARD]
    hospitals = create_college("Hôpitaux")
    hospital = create_member(hospitals, "Hôpital Nord")
    person = factories.create_person(first_name="Anne", last_name="Martin", email="anne@nord.invalid")
    create_mandate(
        create_seat(body, college=hospitals), person, organisation=hospital, start_on=date(2024, 4, 1)
    )
    return create_draft_meeting(body, title="Conseil de mars")


def get_item_titles(meeting):
    return [item.title for item in meeting.items.all()]


def post_agenda_action(client, meeting, name, *, follow=True, **data):
    return client.post(
        meeting_action_url(meeting, "ordre-du-jour"), {"operation": name} | data, follow=follow
    )


def upload_documents(client, meeting, *names, content=PDF):
    """Upload files to the first item and return the resulting page."""
    item = meeting.items.first()
    files = [SimpleUploadedFile(name, content) for name in names]
    return get_html(
        post_agenda_action(client, meeting, "join", item=item.pk, **{f"paper-{item.pk}-files": files})
    )


def test_patients_slot_is_put_back_in_one_click(secretary_client, board):
    board.items.filter(kind="patients").delete()

    secretary_client.post(meeting_action_url(board, "ordre-du-jour"), {"operation": "speaking"})

    assert board.items.filter(kind="patients").exists()


def test_new_meeting_has_default_agenda_and_detail_page_lists_what_is_missing(secretary_client):
    body = create_bodies()[Body.Kind.BOARD]
    url = reverse("meeting:add")
    day = timezone.localdate() + timedelta(days=3)
    data = {
        "body": body.pk,
        "title": "Conseil de mars",
        "on": f"{day:%d/%m/%Y}",
        "begins": "18:00",
        "ends": "20:00",
        "mode": "on_site",
        "called_by": "president",
        "requester_count": 0,
    }
    response = secretary_client.post(url, data)
    meeting = Meeting.objects.get()
    assert response.url == meeting_action_url(meeting, "ordre-du-jour")
    page = get_html(secretary_client.get(meeting.get_backoffice_url()))
    assert timezone.localtime(meeting.starts_at).hour == 18
    assert "Parole des associations de patients" in page
    assert "En urgence" in page
    assert "Indiquez le lieu de la séance" in page
    assert "Le délai de convocation est de 8 jours" in page
    assert "Personne ne siège" in page
    assert "Rien ne change" in get_html(secretary_client.post(meeting_action_url(meeting, "modifier"), data))
    secretary_client.post(meeting_action_url(meeting, "modifier"), data | {"place": "Salle Garonne"})
    assert "Indiquez le lieu de la séance" not in get_meeting_detail(secretary_client, meeting)


def test_items_can_be_added_edited_moved_and_removed(secretary_client, board):
    post = partial(post_agenda_action, secretary_client, board, follow=False)
    first, *middle, last = get_item_titles(board)

    def typed(prefix, title):
        fields = {"title": title, "kind": "decision", "minutes": 20, "audience": "body"}
        return {f"{prefix}-{name}": value for name, value in fields.items()}

    assert "Champ requis" in get_html(post("add", **typed("new", "")))
    post("add", **typed("new", "Budget"))
    after = board.items.first().pk
    post("add", item=after, **typed(f"after-{after}", "Urgence"))
    assert get_item_titles(board) == [first, "Urgence", *middle, "Budget", last]

    item = board.items.get(title="Budget")
    post("change", item=item.pk, **typed(f"item-{item.pk}", "Budget 2027"))
    post("down", item=item.pk)
    post("up", item=board.items.get(title="Urgence").pk)
    assert get_item_titles(board) == ["Urgence", first, *middle, last, "Budget 2027"]

    post("remove", item=item.pk)
    assert "n’est plus à l’ordre du jour" in get_html(post("remove", item=item.pk, follow=True))
    assert get_item_titles(board) == ["Urgence", first, *middle, last]


def test_agenda_longer_than_meeting_shows_overrun(secretary_client, board):
    total = sum(item.minutes for item in board.items.all())
    agendas.add_item(meeting=board, title="Débat", minutes=180 - total)
    assert "de trop" not in get_html(secretary_client.get(meeting_action_url(board, "ordre-du-jour")))
    agendas.add_item(meeting=board, title="Encore", minutes=65)
    assert "1 h 05 de trop" in get_html(secretary_client.get(meeting_action_url(board, "ordre-du-jour")))


def test_uploaded_documents_are_named_after_files_and_can_be_restored(secretary_client, board):
    page = upload_documents(secretary_client, board, "comptes.pdf", "photo.exe", content=b"<script>")
    assert "« comptes.pdf » : Ce fichier n’est ni un PDF" in page
    assert not AgendaDocument.objects.exists()
    page = upload_documents(secretary_client, board, "rapport_d_activité 2026 (1).pdf", "comptes 2062.pdf")
    assert "Rapport d’activité 2026</a>" in page and "Comptes 2062</a>" in page
    report, accounts = AgendaDocument.objects.order_by("pk")
    assert secretary_client.get(reverse("meeting:document", args=[report.pk])).getvalue() == PDF
    assert "Comptes 2026</a>" in get_html(
        post_agenda_action(secretary_client, board, "rename", paper=accounts.pk, title="Comptes 2026")
    )
    page = get_html(post_agenda_action(secretary_client, board, "withdraw", paper=accounts.pk))
    assert "Comptes 2026, retiré" in page and AgendaDocument.objects.get() == report
    assert "Comptes 2026</a>" in get_html(
        post_agenda_action(secretary_client, board, "restore_document", paper=accounts.pk)
    )


def test_removed_item_is_restored_in_place_with_documents_and_resolutions(secretary_client, board):
    upload_documents(secretary_client, board, "comptes.pdf")
    default_agenda = get_item_titles(board)
    item = board.items.first()
    agendas.change_item(item=item, kind="decision", minutes=7)
    resolution = resolutions.prepare_resolution(item=item, text="Les comptes sont approuvés.")
    page = get_html(post_agenda_action(secretary_client, board, "remove", item=item.pk))
    assert f"{item}, avec 1 document" in page and get_item_titles(board) == default_agenda[1:]
    assert not AgendaDocument.objects.exists()
    assert Resolution.objects.get().state == "withdrawn"
    post_agenda_action(secretary_client, board, "restore", item=item.pk)
    assert get_item_titles(board) == default_agenda
    document = AgendaDocument.objects.get()
    assert document.item == item and document.file.storage.exists(document.file.name)
    resolution.refresh_from_db()
    assert resolution.state == "prepared"
