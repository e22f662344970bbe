"""What the minutes say. Two whole assemblies are in test_mixed_evening.py and test_weighted_minutes.py."""

import re
from io import BytesIO

import pytest
from django.utils import timezone
from django.utils.text import capfirst
from docx import Document

from association.governance.meetings.minutes_document import render_minutes_docx, render_minutes_pdf
from association.governance.meetings.minutes_wording import format_body_complement
from association.governance.meetings.services.opening_and_closing import (
    close_meeting,
    close_without_quorum,
    open_meeting,
    start_agenda_item,
)
from association.governance.models import Body
from association.governance.votes.services.ballots import cancel_ballot, open_ballot
from cms.core.french import french_date
from tests.association.governance.meetings.scenes import (
    HOUR,
    add_answer,
    add_item,
    add_participant,
    add_proxy,
    add_quorum_record,
    add_text,
    arrive,
    create_seat,
    create_staff,
    flatten,
    reload,
    set_held,
    set_open,
    update,
)
from tests.association.governance.minutes_helpers import get_lines
from tests.association.governance.vote_helpers import build_hand_count, hold_show_of_hands
from tests.cms.documents.pdf_parser import parse_pdf


def read_minutes(meeting):
    return " ".join(get_lines(reload(meeting)))


@pytest.fixture
def held(assembly, albi, brive, cahors):
    """Albi chaired yesterday with the proxy of Brive, and Cahors was excused."""
    set_held(assembly, albi)
    update(add_proxy(brive, albi), given_at=assembly.convened_at)
    add_answer(cahors, "absent")
    return assembly


@pytest.mark.parametrize(
    "expected",
    ["du bureau", "de l’assemblée générale", "du comité des usagers", "de la commission RCP", "du COPIL"],
)
def test_the_name_of_a_body_takes_the_right_article(expected):
    name = re.sub("^(du |de l’|de la )", "", expected)

    assert format_body_complement(Body(name=capfirst(name))) == expected


def test_an_assembly_counts_its_attendees_and_names_its_proxies_and_who_was_excused(held):
    text = read_minutes(held)

    for expected in ("Ensemble | 4 | 1 | 1", "CH Brive | CH Albi", "Excusé (1) : CH Cahors."):
        assert expected in text
    assert "CH Dax" not in text


def test_a_proxy_whose_holder_had_no_vote_is_said_not_to_count(held, albi):
    update(albi, no_vote_reason="Cotisation impayée")

    text = read_minutes(held)

    assert "non compté : le mandataire n’a pas le droit de vote" in text
    assert "Ensemble | 3 | 0 | 0" in text


def test_a_proxy_is_followed_from_holder_to_holder(held, albi, brive, cahors, dax):
    change = held.opened_at + HOUR
    albi.presences.update(left_at=change)
    cahors.presences.create(person=cahors.person, arrived_at=held.opened_at, left_at=held.closed_at)
    brive.given_proxies.update(ended_at=change, end_reason="replaced")
    update(add_proxy(brive, cahors), given_at=change)

    assert "CH Brive | CH Albi jusqu’à 13 h, puis CH Cahors à partir de 13 h" in read_minutes(held)


def test_who_attended_is_not_excused_for_a_second_seat(board, petit):
    add_answer(add_participant(board, seat=create_seat(board.body), person=petit.person), "absent")

    assert "Excusé" not in read_minutes(set_held(board, petit))


def test_a_confidential_item_keeps_its_debates_out(held):
    held.items.update(audience="confidential", notes="Un litige en cours.")

    text = read_minutes(held)

    assert "Point confidentiel" in text
    assert "litige" not in text


def test_the_quorum_is_stated_at_the_opening_and_for_each_item_that_decides(held):
    add_quorum_record(held, reached=False, explanation="un sur quatre")
    add_quorum_record(held, item=held.items.get(), reached=False, explanation="encore un")
    add_quorum_record(held, item=add_item(held, "Bail"), explanation="enfin deux")
    add_item(held, "Trésorerie", "information")
    add_quorum_record(held, item=add_item(held, "Actualité", "information", opened_at=held.opened_at))

    text = read_minutes(held)

    assert "À l’ouverture de la séance, le quorum n’est pas atteint" in text
    assert "Le quorum n’est pas atteint : encore un" in text
    assert "Le quorum est atteint : enfin deux" in text
    assert "Trésorerie Ce point ne donne pas lieu à un vote." in text
    assert "Actualité Ce point est présenté aux membres et ne donne pas lieu à un vote." in text


def test_a_record_of_non_quorum_that_nobody_attended_is_signed_by_the_secretary_alone(board, typesetting):
    record = close_without_quorum(meeting=set_open(board), user=create_staff())

    text = parse_pdf(render_minutes_pdf(record)).words

    assert "Procès-verbal de carence" in text
    assert "aucune décision n’a été prise" in text
    assert "Le secrétariat de séance Odile Marty" in text
    assert "La présidence de séance" not in text


def test_a_small_body_names_its_members_without_colleges_or_annex(board, petit):
    update(set_held(board, petit), opening_offices=[[petit.person_id, "president"]])

    text = read_minutes(board)

    assert "Présent (1) : Alix Petit, présidence." in text
    assert "Annexe" not in text
    assert "Collège" not in text


def test_a_convocation_sent_outside_is_minuted_with_its_date_and_its_means(held):
    update(held, outside_convocation="par courrier")

    assert flatten(f"envoyée le {french_date(held.convened_at)} par courrier.") in read_minutes(held)


def test_a_vote_gives_its_quorum_and_its_turnout_only_when_they_differ(assembly, albi, brive, cahors):
    chair, *_ = (arrive(member) for member in (albi, brive, cahors))
    start_agenda_item(item=open_meeting(meeting=assembly, chair=chair).items.get())
    meeting = reload(assembly)
    hold_show_of_hands(meeting, build_hand_count(for_=3), "Le siège reste à Toulouse.")
    cahors.presences.update(left_at=timezone.now())
    hold_show_of_hands(meeting, build_hand_count(for_=1), "La cotisation augmente.")
    cancel_ballot(ballot=open_ballot(resolution=add_text(meeting.current_item)), because="Une page manque.")

    text = read_minutes(close_meeting(meeting=meeting))

    first, second = text.split("Le siège reste à Toulouse.")[1].split("La cotisation augmente.")
    assert "à l’unanimité des votants (3 voix pour)." in first
    assert not re.search("quorum|Participation", first)
    assert "Le quorum est atteint : sur 4 membres ayant voix délibérative, 2 sont" in second
    assert "Participation : 1 votant sur 2." in second
    assert "a été annulé (Une page manque). Le projet suivant n’a pas été voté" in second


def test_the_word_file_has_built_in_styles_and_room_to_sign(held):
    held.items.update(notes="Adopté.\nMerci.")

    document = Document(BytesIO(render_minutes_docx(held)))

    styles = {paragraph.text: paragraph.style.name for paragraph in document.paragraphs}
    cells = [cell.text for table in document.tables for row in table.rows for cell in row.cells]
    assert (styles["Délibérations"], styles["Merci."]) == ("Heading 1", "Normal")
    assert any("La présidence de séance" in cell and "Date et signature" in cell for cell in cells)
