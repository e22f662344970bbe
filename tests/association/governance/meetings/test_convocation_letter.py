"""The convocation as a letter."""

from association.governance.meetings.backoffice.forms import ConvocationForm
from association.governance.meetings.convocation_letter import Signer, propose_signer, render_convocation_pdf
from association.governance.votes.services.resolutions import prepare_election
from tests.association.governance.meetings.scenes import (
    VIDEO_LINK,
    add_document,
    add_item,
    add_text,
    create_meeting,
    create_person,
    create_seat,
    flatten,
    reload,
    update,
)
from tests.cms.documents.pdf_parser import parse_pdf


def read_letter(meeting):
    return flatten(parse_pdf(render_convocation_pdf(reload(meeting))).words)


def test_the_letter_has_the_agenda_the_signer_and_a_proxy_form_but_nothing_confidential(
    assembly, neighbour, typesetting
):
    update(assembly, mode="mixed", link=VIDEO_LINK, signer_name="Mme Anne Roux", signer_office="Présidente")
    update(assembly, convocation_note="Un buffet suit.", short_notice_reason="Un audit")
    update(assembly.rule_set, remote_attendance=True, proxies_article="23")
    add_text(assembly.items.get(), "Les comptes sont approuvés.")
    add_document(assembly.items.get(), "Rapport moral")
    confidential = add_item(assembly, audience="confidential")
    add_text(confidential, "Le litige est clos.")
    add_document(confidential, "Pièces du litige")
    election = prepare_election(item=add_item(assembly, kind="election"), seats=[create_seat(neighbour.body)])
    election.candidates.create(person=create_person("Candide"))
    assembly.rule_set.decision_rules.create(regime="extraordinary")
    add_item(assembly, "Nouveaux statuts", regime="extraordinary")

    text = read_letter(assembly)

    for expected in (
        "Madame, Monsieur,",
        "Un buffet suit.",
        "Un audit",
        "Mme Anne Roux Présidente",
        "(article 23 des statuts)",
        "Quelqu’un d’autre vient",
        "Bon pour pouvoir",
        "Les comptes sont approuvés.",
        "Rapport moral",
        "Candide",
        "Décisions extraordinaires 1. Nouveaux statuts (vote)",
    ):
        assert expected in text
    assert VIDEO_LINK in text.replace(" ", "")
    assert "litige" not in text


def test_the_letter_has_no_proxy_form_where_the_statutes_allow_none(assembly, typesetting):
    update(assembly.rule_set, proxy_cap=0)

    text = read_letter(assembly)

    assert "n’autorisent pas les pouvoirs" in text
    assert "Je donne pouvoir" not in text


def test_the_president_signs(board, petit):
    update(petit.person, title="mme")

    assert propose_signer(board) == Signer("Mme Alix Petit", "Présidente")


def test_the_signer_is_asked_for_once_when_no_president_is_on_file(assembly):
    draft = create_meeting(assembly.body, "draft", in_days=30)
    assert "signer_name" in ConvocationForm({}, meeting=draft).errors

    update(assembly, signer_name="Dr Léa Petit", signer_office="Présidente")

    assert propose_signer(draft) == Signer("Dr Léa Petit", "Présidente")
