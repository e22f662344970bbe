"""Meeting notes, the minutes, their signature and approval, and the second call."""

import re
from datetime import timedelta
from io import BytesIO

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils import timezone

from association.governance.meetings.services import (
    agendas,
    answers,
    attendance,
    convocation,
    opening_and_closing,
    proxies,
)
from association.governance.meetings.services.roll_updates import update_roll
from association.governance.models import AgendaItem, Meeting
from association.governance.votes.services import ballots, resolutions
from association.membership.services import memberships
from cms.core.models import AuditEntry
from cms.mail import identity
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
    create_bodies,
    create_draft_meeting,
    create_mandate,
    create_seat,
    end_meeting,
    get_participant,
    mark_present,
    move_start_to_now,
    reload_meeting,
    start_meeting,
)
from tests.association.governance.vote_helpers import (
    build_hand_count,
    create_open_assembly,
    hold_show_of_hands,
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


def extract_words(text):
    return set(re.findall(r"[^\W\d]+", text))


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


def test_word_minutes_match_pdf_and_use_built_in_styles(secretary_client):
    from docx import Document

    meeting = held()
    secretary_client.post(
        meeting_action_url(meeting, "proces-verbal"),
        notes(secretary_client, meeting, **{"Rapport moral": "Adopté.\nMerci."}),
    )
    secretary_client.post(meeting_action_url(meeting, "proces-verbal"))
    response = secretary_client.get(meeting_action_url(meeting, "minutes_in_word"))
    assert "proces-verbal" in response["Content-Disposition"] and ".docx" in response["Content-Disposition"]
    document = Document(BytesIO(response.content))
    cells = [cell.text for table in document.tables for row in table.rows for cell in row.cells]
    word_text = " ".join([*(element.text for element in document.paragraphs), *cells])
    network = identity.get_current_identity()
    header_and_footer = (
        f"Page sur {meeting.title} {network.name} {network.postal_address} "
        f"{network.phone} {network.email} {network.legal_details}"
    )
    assert extract_words(read_minutes(secretary_client, meeting)) <= extract_words(
        f"{word_text} {header_and_footer}"
    )
    styles = {element.text: element.style.name for element in document.paragraphs}
    assert styles["Délibérations"] == "Heading 1" and styles["Merci."] == "Normal"
    assert any("La présidence de séance" in cell and "Date et signature" in cell for cell in cells)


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


def test_patient_associations_notes_cannot_be_emptied(meeting, secretary_client):
    item = meeting.items.get(kind="patients")
    emptied = notes(secretary_client, meeting) | {f"said_{item.pk}": ""}
    assert "indiquez qui a pris la parole" in get_html(
        secretary_client.post(meeting_action_url(meeting, "proces-verbal"), emptied)
    )
    item.refresh_from_db()
    assert item.notes == "Personne n’a demandé la parole."


def test_proxy_excluded_from_quorum_is_not_counted_in_minutes(secretary_client):
    meeting = create_assembly(per_college=2)
    first = get_participant(meeting, "Hôpitaux 1")
    answers.record_answer(
        participant=get_participant(meeting, "Hôpitaux 2"), kind="proxy", holder=first, via="link"
    )
    memberships.suspend(
        membership=first.organisation.memberships.get(), on=timezone.localdate(), reason="Ne répond plus"
    )
    update_roll(meeting=meeting)
    meeting = start_meeting(meeting)
    appoint_chair(meeting, "Hôpitaux 1")
    opening_and_closing.save_item_notes(
        item=meeting.items.get(kind="patients"), notes="Personne n’a demandé la parole."
    )
    opening_and_closing.close_without_quorum(meeting=meeting)
    secretary_client.post(meeting_action_url(meeting, "proces-verbal"))
    text = read_minutes(secretary_client, meeting)
    assert "non compté : le mandataire n’a pas le droit de vote" in text and "Ensemble 3 0 0" in text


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


def test_minutes_changed_during_approval_must_be_reviewed_again(meeting, secretary_client):
    secretary_client.post(meeting_action_url(meeting, "proces-verbal"))
    version_read = (
        secretary_client.get(meeting_action_url(meeting, "approuver")).context["form"]["content_hash"].value()
    )
    opening_and_closing.save_item_notes(
        item=meeting.items.get(title="Budget et cotisations"), notes="Rejeté."
    )
    data = {"on": f"{timezone.localdate():%d/%m/%Y}", "content_hash": version_read}
    assert "vient d’être modifié" in get_html(
        secretary_client.post(meeting_action_url(meeting, "approuver"), data)
    )
    data["content_hash"] = (
        secretary_client.get(meeting_action_url(meeting, "approuver")).context["form"]["content_hash"].value()
    )
    secretary_client.post(meeting_action_url(meeting, "approuver"), data)
    assert "Procès-verbal approuvé le" in read_minutes(secretary_client, meeting)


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


def test_missing_quorum_produces_record_and_suggests_earliest_second_call(secretary_client):
    meeting = start_meeting(create_assembly(per_college=4))
    appoint_chair(meeting, "Hôpitaux 1")
    opening_and_closing.close_without_quorum(meeting=meeting)
    assert get_action_labels(secretary_client, meeting) == [
        "Convoquer une seconde fois",
        "Établir le procès-verbal",
    ]
    secretary_client.post(meeting_action_url(meeting, "proces-verbal"))
    text = read_minutes(secretary_client, meeting)
    assert "Procès-verbal de carence" in text and "aucune décision n’a été prise" in text
    assert "Ensemble 8 1 0" in text

    form = secretary_client.get(meeting_action_url(meeting, "seconde")).context["form"]
    earliest = timezone.localdate() + timedelta(days=15)
    assert form.initial["on"] == earliest
    too_soon = {"on": f"{earliest - timedelta(days=1):%d/%m/%Y}", "begins": "18:00"}
    assert "au plus tôt" in get_html(secretary_client.post(meeting_action_url(meeting, "seconde"), too_soon))
    response = secretary_client.post(
        meeting_action_url(meeting, "seconde"), {"on": f"{earliest:%d/%m/%Y}", "begins": "18:00"}, follow=True
    )
    assert "la seconde séance est préparée" in get_html(response)
    second = Meeting.objects.get(first_call=meeting)
    secretary_client.post(meeting_action_url(second, "convoquer"), {"signer_name": "Anne Roux"})
    assert reload_meeting(second).state == "convened"
    assert "Convoquer une seconde fois" not in get_action_labels(secretary_client, meeting)
    assert "Convoquée une seconde fois" in get_meeting_detail(secretary_client, meeting)


def test_second_call_is_offered_when_one_part_lacked_quorum(secretary_client):
    meeting = create_assembly(convened=False)
    agendas.add_item(meeting=meeting, title="Dissolution", kind="decision", regime="dissolution")
    convocation.convene(meeting=meeting)
    meeting = start_meeting(meeting)
    mark_present(meeting, "Hôpitaux 1", "Hôpitaux 2")  # A quarter of the members, but not half.
    for title in ("Rapport moral", "Dissolution"):
        opening_and_closing.start_agenda_item(item=meeting.items.get(title=title))
    end_meeting(meeting)
    assert "les points restés sans décision peuvent être repris" in get_meeting_detail(
        secretary_client, meeting
    )
    assert "Convoquer une seconde fois" in get_action_labels(secretary_client, meeting)


def test_printed_convocation_has_agenda_and_proxy_form_if_allowed(secretary_client):
    meeting = create_assembly(per_college=1, convened=False)
    agendas.add_item(
        meeting=meeting, title="Siège social", kind="decision", regime="extraordinary", minutes=20
    )
    text = parse_pdf(secretary_client.get(meeting_action_url(meeting, "convocation")).content).words
    assert "Décisions extraordinaires 1. Siège social (vote)" in text
    assert "Je donne pouvoir" in text and "Bon pour pouvoir" in text
    meeting.rule_set.proxy_cap = 0
    meeting.rule_set.save()
    text = parse_pdf(secretary_client.get(meeting_action_url(meeting, "convocation")).content).words
    assert "n’autorisent pas les pouvoirs" in text and "Je donne pouvoir" not in text


def test_board_minutes_omit_irrelevant_content(secretary_client):
    """A small body lists its members by name, without a table of colleges or an annex."""
    board = create_bodies()["board"]
    for name, office in (("Petit", "president"), ("Roux", "")):
        person = factories.create_person(first_name="Paul", last_name=name)
        create_mandate(create_seat(board, f"Siège de {name}", office=office), person)
    meeting = create_draft_meeting(board)
    convocation.convene(meeting=meeting)
    meeting = move_start_to_now(meeting)
    attendance.record_arrival(participant=meeting.participants.get(person__last_name="Petit"))
    meeting = start_meeting(meeting)
    item = opening_and_closing.start_agenda_item(item=meeting.items.filter(kind="decision").first())
    cancelled = ballots.open_ballot(
        resolution=resolutions.prepare_resolution(item=item, text="Le bail est signé.")
    )
    ballots.cancel_ballot(ballot=cancelled, because="Une page manque.")
    secretary_client.post(meeting_action_url(end_meeting(reload_meeting(meeting)), "proces-verbal"))
    minutes_text = read_minutes(secretary_client, meeting)
    assert "Présent (1) : Paul Petit, présidence." in minutes_text
    assert (
        "Un vote à main levée a été annulé (Une page manque). Le projet suivant n’a pas été voté"
        in minutes_text
    )
    assert "Résolution" not in minutes_text
    assert "Annexe" not in minutes_text and "Collège" not in minutes_text


def test_vote_shows_quorum_and_voter_count_only_when_they_differ(secretary_client):
    meeting = create_open_assembly(per_college=2)
    hold_show_of_hands(meeting, build_hand_count(for_=4), "Le siège reste à Toulouse.")
    attendance.record_departure(participant=get_participant(meeting, "Libéraux 2"))
    hold_show_of_hands(meeting, build_hand_count(for_=2), "La cotisation augmente.")
    meeting.items.create(title="Rapport du trésorier", kind="information", order=0)
    # An information item is started afterwards. It has no decision, so the minutes show no quorum for it.
    opening_and_closing.start_agenda_item(
        item=meeting.items.create(title="Informations", kind="information", order=0)
    )
    secretary_client.post(meeting_action_url(end_meeting(reload_meeting(meeting)), "proces-verbal"))
    text = read_minutes(secretary_client, meeting)
    assert "Rapport du trésorier Ce point ne donne pas lieu à un vote." in text
    assert "Informations Ce point est présenté aux membres et ne donne pas lieu à un vote." in text
    first, second = text.split("Le siège reste à Toulouse.")[1].split("La cotisation augmente.")
    assert (
        "quorum" not in first
        and "Le quorum est atteint : sur 4 membres ayant voix délibérative, 3 sont" in second
    )
    assert "à l’unanimité des votants (4 voix pour)." in first and "Participation" not in first
    assert "(2 voix pour). Participation : 2 votants sur 3." in second


def test_minutes_show_departure_time_of_proxy_holder(secretary_client):
    """One proxy is transferred, one is not, and the giver of the third arrives late."""
    meeting = create_assembly(per_college=6)
    leaver = get_participant(meeting, "Hôpitaux 1")
    remaining_holder = get_participant(meeting, "Hôpitaux 2")
    for giver, holder in (("Hôpitaux 3", leaver), ("Hôpitaux 4", leaver), ("Hôpitaux 5", remaining_holder)):
        answers.record_answer(
            participant=get_participant(meeting, giver), kind="proxy", holder=holder, via="link"
        )
    meeting = move_start_to_now(meeting)
    mark_present(meeting, "Hôpitaux 1", "Hôpitaux 2", "Libéraux 1")
    meeting = opening_and_closing.open_meeting(meeting=meeting)
    attendance.record_departure(participant=leaver)
    proxies.give_proxy(giver=get_participant(meeting, "Hôpitaux 4"), holder=remaining_holder, via="staff")
    attendance.record_arrival(participant=get_participant(meeting, "Hôpitaux 5"))
    secretary_client.post(meeting_action_url(end_meeting(reload_meeting(meeting)), "proces-verbal"))
    text = re.sub(r"\d+ h( \d\d)?", "19 h", read_minutes(secretary_client, meeting))
    assert "Hôpitaux 3 Hôpitaux 1 jusqu’à 19 h Hôpitaux 4 Hôpitaux 1 jusqu’à 19 h, puis" in text
    assert "puis Hôpitaux 2 à partir de 19 h Hôpitaux 5 Hôpitaux 2 jusqu’à 19 h" in text
    assert "Hôpitaux 6 3 2" in text
