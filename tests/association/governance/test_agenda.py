"""The secretary prepares a meeting and its agenda on one screen."""

from datetime import date, timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from association.governance.meetings.console import live_state
from association.governance.meetings.services import agendas, convocation
from association.governance.models import AgendaDocument, Body, Meeting, Resolution, RuleSet
from association.governance.votes.services import resolutions
from cms.mail.models import Message
from tests import factories
from tests.association.governance.backoffice_helpers import get_meeting_detail, meeting_action_url
from tests.association.governance.console_helpers import console_url
from tests.association.governance.factories import (
    create_assembly,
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


def post_agenda_action(client, meeting, name, **data):
    return client.post(meeting_action_url(meeting, "ordre-du-jour"), {"operation": name} | data, follow=True)


def upload_documents(client, meeting, *names, content=PDF):
    """Upload files to the first item and return the resulting page."""
    item = meeting.items.first()
    files = [SimpleUploadedFile(name, content) for name in names]
    return get_html(
        post_agenda_action(client, meeting, "join", item=item.pk, **{f"paper-{item.pk}-files": files})
    )


def test_patients_slot_is_required_only_where_the_rules_say_so(secretary_client, board):
    assert [rules.body.kind for rules in RuleSet.objects.filter(speaking_slot=True)] == [Body.Kind.ASSEMBLY]
    post_agenda_action(secretary_client, board, "remove", item=board.items.get(kind="patients").pk)
    assert "temps de parole" not in get_html(secretary_client.get(meeting_action_url(board, "convoquer")))
    RuleSet.objects.update(speaking_slot=True)
    page = get_html(secretary_client.get(meeting_action_url(board, "convoquer")))
    rule = "le temps de parole des associations de patients"
    assert f"L’ordre du jour ne prévoit pas {rule}" in page
    assert "La convocation ne peut pas être envoyée" in page
    refused = get_html(
        secretary_client.post(meeting_action_url(board, "convoquer"), {"signer_name": "Anne Roux"})
    )
    assert "ne prévoit pas le temps de parole des associations de patients" in refused
    assert not Message.objects.exists()
    assert Meeting.objects.get().state == "draft"

    post_agenda_action(secretary_client, board, "speaking")
    assert "la séance est convoquée" in get_html(
        secretary_client.post(
            meeting_action_url(board, "convoquer"), {"signer_name": "Anne Roux"}, follow=True
        )
    )
    assert Message.objects.get().address == "anne@nord.invalid"


def test_small_body_is_not_offered_the_tools_of_an_assembly(secretary_client, board, monkeypatch):
    convocation.convene(meeting=board)
    url = console_url(board)
    tools = ("Badges", "Écran de la salle")
    console = secretary_client.get(url)
    for page in (get_meeting_detail(secretary_client, board), get_html(console)):
        assert "Feuille d’émargement" in page and not any(tool in page for tool in tools)
    assert "Hôpitaux" not in [tab.label for tab in console.context["live_meeting"].tabs()]
    monkeypatch.setattr(live_state, "MAX_SMALL_MEETING_SIZE", 0)
    page = get_html(secretary_client.get(url))
    assert all(tool in page for tool in tools)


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
    default_agenda = get_item_titles(board)

    def typed(prefix, title):
        fields = {"title": title, "kind": "decision", "minutes": 20, "audience": "body"}
        return {f"{prefix}-{name}": value for name, value in fields.items()}

    refused = post_agenda_action(secretary_client, board, "add", **typed("new", ""))
    assert "Champ requis" in get_html(refused)
    assert get_item_titles(board) == default_agenda
    post_agenda_action(secretary_client, board, "add", **typed("new", "Budget"))
    assert get_item_titles(board) == [*default_agenda[:-1], "Budget", "Questions diverses"]
    item = board.items.get(title="Budget")
    first = board.items.first()
    post_agenda_action(secretary_client, board, "add", item=first.pk, **typed(f"after-{first.pk}", "Urgence"))
    assert get_item_titles(board) == [
        default_agenda[0],
        "Urgence",
        *default_agenda[1:-1],
        "Budget",
        default_agenda[-1],
    ]
    post_agenda_action(secretary_client, board, "remove", item=board.items.get(title="Urgence").pk)
    for direction in ("down", "up"):
        post_agenda_action(secretary_client, board, direction, item=item.pk)
    assert get_item_titles(board) == [*default_agenda[:-1], "Budget", default_agenda[-1]]
    post_agenda_action(
        secretary_client, board, "change", item=item.pk, **typed(f"item-{item.pk}", "Budget 2027")
    )
    post_agenda_action(secretary_client, board, "down", item=item.pk)
    assert get_item_titles(board) == [*default_agenda, "Budget 2027"]
    for _ in ("once", "a second click"):
        assert "n’est plus à l’ordre du jour" in get_html(
            post_agenda_action(secretary_client, board, "remove", item=item.pk)
        )
    assert get_item_titles(board) == default_agenda


def test_agenda_longer_than_meeting_shows_overrun(secretary_client, board):
    total = sum(item.minutes for item in board.items.all())
    agendas.add_item(meeting=board, title="Débat", minutes=180 - total)
    assert "de trop" not in get_html(secretary_client.get(meeting_action_url(board, "ordre-du-jour")))
    agendas.add_item(meeting=board, title="Encore", minutes=65)
    assert "1 h 05 de trop" in get_html(secretary_client.get(meeting_action_url(board, "ordre-du-jour")))


def test_the_extraordinary_part_comes_after_the_ordinary_one(secretary_client):
    meeting = create_assembly(per_college=1, convened=False)
    item = agendas.add_item(meeting=meeting, title="Statuts", kind="decision", regime="extraordinary")
    assert get_item_titles(meeting)[-1] == "Statuts"
    page = get_html(secretary_client.get(meeting_action_url(meeting, "ordre-du-jour")))
    assert page.index("Décisions ordinaires</h3>") < page.index("Décisions extraordinaires</h3>")
    agendas.change_item(item=item, regime="ordinary")
    assert get_item_titles(meeting)[-1] == "Statuts", "it comes last in its new part"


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


def test_agenda_cannot_change_after_convocation(secretary_client, board):
    convocation.convene(meeting=board)
    item = board.items.first()
    default_agenda = get_item_titles(board)
    page = post_agenda_action(
        secretary_client,
        board,
        "add",
        **{"new-title": "Surprise", "new-kind": "decision", "new-minutes": 5, "new-audience": "body"},
    )
    assert "Cette séance est convoquée" in get_html(page)
    post_agenda_action(secretary_client, board, "remove", item=item.pk)
    assert get_item_titles(board) == default_agenda


def test_document_attached_after_convocation_can_be_removed(secretary_client, board):
    upload_documents(secretary_client, board, "Comptes 2026.pdf")
    convocation.convene(meeting=board)
    assert "Retirer le document" not in get_html(
        secretary_client.get(meeting_action_url(board, "ordre-du-jour"))
    )
    page = upload_documents(secretary_client, board, "Comptes 2062.pdf")
    assert page.count("Retirer le document") == 1 and "Retirer le document Comptes 2062" in page
    announced, mistaken = AgendaDocument.objects.order_by("pk")
    refused = post_agenda_action(secretary_client, board, "withdraw", paper=announced.pk)
    assert "La convocation annonce ce document" in get_html(refused)
    post_agenda_action(secretary_client, board, "withdraw", paper=mistaken.pk)
    assert AgendaDocument.objects.get() == announced
    history = get_html(secretary_client.get(meeting_action_url(board, "history")))
    assert "Comptes 2062" in history, "what was read meanwhile is known"
