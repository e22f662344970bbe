"""Meeting notes, the minutes, their signature and approval, and the second call."""

from datetime import timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils import timezone

from association.governance.meetings.services import (
    answers,
    opening_and_closing,
)
from association.governance.models import AgendaItem, Meeting
from cms.core.models import AuditEntry
from tests import factories
from tests.association.governance.backoffice_helpers import (
    get_action_labels,
    get_meeting_detail,
    meeting_action_url,
)
from tests.association.governance.console_helpers import HTMX, console_url
from tests.association.governance.factories import (
    appoint_chair,
    create_assembly,
    end_meeting,
    get_participant,
    reload_meeting,
    start_meeting,
)
from tests.cms.backoffice.helpers import get_html
from tests.cms.documents.pdf_parser import parse_pdf
from tests.cms.forms.helpers import answer_conflicts, read_form
from tests.images import make_png
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


def held(**changes):
    """Return a closed assembly in which one member attended, one gave it a proxy and one was excused."""
    meeting = create_assembly(per_college=2, **changes)
    first = get_participant(meeting, "Hôpitaux 1")
    answers.record_answer(
        participant=get_participant(meeting, "Hôpitaux 2"), kind="proxy", holder=first, via="link"
    )
    answers.record_answer(participant=get_participant(meeting, "Libéraux 1"), kind="absent", via="link")
    meeting = start_meeting(meeting)
    appoint_chair(meeting, "Hôpitaux 1")
    opening_and_closing.start_agenda_item(item=meeting.items.get(title="Rapport moral"))
    return end_meeting(meeting)


def notes(client, meeting, **notes_by_title):
    """Return the POST data of the notes form, with these texts by item title."""
    form = client.get(meeting_action_url(meeting, "proces-verbal")).context["form"]
    data = {name: form[name].value() or "" for name in form.fields}
    for item in meeting.items.all():
        if item.title in notes_by_title:
            data[f"said_{item.pk}"] = notes_by_title[item.title]
    return data


def read_minutes(client, meeting):
    response = client.get(meeting_action_url(meeting, "minutes"))
    assert response["Content-Type"] == "application/pdf"
    return parse_pdf(response.getvalue()).words


@shared_fixture
def meeting():
    return held()


def test_minutes_list_attendees_discussion_and_signatories(meeting, secretary_client):
    item = meeting.items.get(title="Rapport moral")
    data = notes(secretary_client, meeting, **{"Rapport moral": "Quarante-deux réunions en un an."})
    assert data["chair"] == "Alix de Hôpitaux 1"
    secretary_client.post(
        meeting_action_url(meeting, "proces-verbal"), data | {"secretary": "Paul Petit", "later": "1"}
    )
    assert not reload_meeting(meeting).minutes
    item.refresh_from_db()
    assert item.notes == "Quarante-deux réunions en un an."
    secretary_client.post(meeting_action_url(meeting, "proces-verbal"))
    text = read_minutes(secretary_client, meeting)
    for expected in (
        "Hôpitaux 2 1 1",
        "Ensemble 4 1 1",
        "Quarante-deux réunions en un an.",
        "Personne n’a demandé la parole.",
        "La présidence de séance Alix de Hôpitaux 1",
        "Le secrétariat de séance Paul Petit",
        "Hôpitaux 2 Hôpitaux 1",
        "Excusé (1) : Libéraux 1.",
    ):
        assert expected in text, expected
    assert "Absent" not in text


def test_console_autosaves_notes(secretary_client):
    meeting = start_meeting(create_assembly(per_college=1))
    item = opening_and_closing.start_agenda_item(item=meeting.items.get(title="Rapport moral"))
    assert "Résumé des débats" in get_html(secretary_client.get(console_url(meeting)))

    def typed(text, seen, **more):
        data = {"point": item.pk, "dit": text, "lu": seen} | more
        return get_html(secretary_client.post(console_url(meeting, "note"), data, headers=HTMX))

    assert "Enregistré" in typed("Le rapport", "")
    typed("Le rapport est lu.", "Le rapport")
    assert AuditEntry.objects.filter(action="governance.take_notes").count() == 1
    opening_and_closing.save_item_notes(item=item, notes="Autre texte.")
    page = typed("Le rapport est lu. Débat.", "Le rapport est lu.")
    assert "Quelqu’un vient de modifier cette note" in page and "Autre texte." in page
    typed("Débat.", "Le rapport est lu.", ajouter="1")
    item.refresh_from_db()
    assert item.notes == "Autre texte.\nDébat."


def test_minutes_omit_confidential_content(meeting, secretary_client):
    item = meeting.items.get(title="Rapport moral")
    AgendaItem.objects.filter(pk=item.pk).update(audience="confidential", notes="Un litige en cours.")
    secretary_client.post(meeting_action_url(meeting, "proces-verbal"))
    text = read_minutes(secretary_client, meeting)
    assert "Point confidentiel" in text and "litige" not in text


def test_secretary_previews_minutes_as_draft_until_they_are_issued(meeting, secretary_client):
    assert "Projet de procès-verbal" in read_minutes(secretary_client, meeting)
    assert "Il est aussitôt visible par les membres" in get_html(
        secretary_client.get(meeting_action_url(meeting, "proces-verbal"))
    )
    secretary_client.post(meeting_action_url(meeting, "proces-verbal"))
    assert "Projet" not in read_minutes(secretary_client, meeting), "it is signed so"


def test_concurrent_edits_do_not_silently_overwrite_each_other(meeting, secretary_client):
    item = meeting.items.get(title="Rapport moral")
    data = read_form(secretary_client.get(meeting_action_url(meeting, "proces-verbal"))) | {
        f"said_{item.pk}": "Mon texte"
    }
    opening_and_closing.save_item_notes(
        item=item, notes="Le sien", user=factories.UserFactory(first_name="Léa", last_name="Roux")
    )
    page = secretary_client.post(meeting_action_url(meeting, "proces-verbal"), data)
    assert "Version enregistrée par Léa Roux" in get_html(page)
    assert "Le sien" in get_html(page) and "Mon texte" in get_html(page)
    item.refresh_from_db()
    assert item.notes == "Le sien"
    secretary_client.post(meeting_action_url(meeting, "proces-verbal"), answer_conflicts(page, "submitted"))
    item.refresh_from_db()
    assert item.notes == "Mon texte"


def test_correcting_notes_regenerates_minutes_until_approval(meeting, secretary_client):
    secretary_client.post(meeting_action_url(meeting, "proces-verbal"))
    assert "Adopté." not in read_minutes(secretary_client, meeting)
    secretary_client.post(
        meeting_action_url(meeting, "proces-verbal"),
        notes(secretary_client, meeting, **{"Budget et cotisations": "Adopté."}),
    )
    assert "Adopté." in read_minutes(secretary_client, meeting)
    tomorrow = timezone.localdate() + timedelta(days=1)
    refused = secretary_client.post(meeting_action_url(meeting, "approuver"), {"on": f"{tomorrow:%d/%m/%Y}"})
    assert "ni dans le futur" in get_html(refused)
    secretary_client.post(
        meeting_action_url(meeting, "approuver"), {"on": f"{timezone.localdate():%d/%m/%Y}"}
    )
    assert "Procès-verbal approuvé le" in read_minutes(secretary_client, meeting)
    assert get_action_labels(secretary_client, meeting) == ["Envoyer le procès-verbal"]
    assert "plus modifiable" in get_html(
        secretary_client.get(meeting_action_url(meeting, "proces-verbal"), follow=True)
    )
    assert secretary_client.get(meeting_action_url(meeting, "minutes_in_word")).status_code == 404


def test_signed_copy_replaces_generated_minutes(meeting, secretary_client):
    secretary_client.post(meeting_action_url(meeting, "proces-verbal"))
    day = f"{timezone.localdate():%d/%m/%Y}"
    picture = SimpleUploadedFile("pv.png", make_png())
    assert "doit être un fichier PDF" in get_html(
        secretary_client.post(meeting_action_url(meeting, "exemplaire-signe"), {"signed": picture})
    )
    scan = SimpleUploadedFile("pv.pdf", b"%PDF-1.7 signed %%EOF")
    secretary_client.post(meeting_action_url(meeting, "exemplaire-signe"), {"signed": scan})
    secretary_client.post(meeting_action_url(meeting, "approuver"), {"on": day})
    assert secretary_client.get(meeting_action_url(meeting, "minutes")).getvalue() == b"%PDF-1.7 signed %%EOF"


def test_missing_quorum_suggests_the_earliest_second_call(meeting, secretary_client):
    Meeting.objects.update(without_quorum=True)
    url = meeting_action_url(meeting, "seconde")
    earliest = timezone.localdate() + timedelta(days=15)
    assert get_action_labels(secretary_client, meeting) == [
        "Convoquer une seconde fois",
        "Établir le procès-verbal",
    ]
    assert secretary_client.get(url).context["form"].initial["on"] == earliest

    page = secretary_client.post(url, {"on": f"{earliest:%d/%m/%Y}", "begins": "18:00"}, follow=True)

    assert "la seconde séance est préparée" in get_html(page)
    assert meeting.second_call.day == earliest
    assert "Convoquée une seconde fois" in get_meeting_detail(secretary_client, meeting)
