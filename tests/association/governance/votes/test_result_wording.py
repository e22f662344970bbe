"""Every wording of a result gives the members who did not vote."""

from association.governance.votes.console.slides import build_slide
from association.governance.votes.console.votes import ItemVotes
from association.governance.votes.decision_documents import render_result_sheet_pdf
from association.governance.votes.resolution_text import get_resolution_blocks
from association.governance.votes.result_wording import describe_ballot_result, name_non_voters
from association.governance.votes.rules.tallies import FOR
from association.governance.votes.services import counting
from tests.association.governance.votes import scenes
from tests.cms.documents.pdf_parser import parse_pdf

FOUR_DID_NOT = "4 membres n’ont pas pris part au vote"


def flatten(text):
    return " ".join(text.split())


def vote_by_phone(meeting, voters, **fields):
    ballot = scenes.create_ballot(scenes.create_text(meeting), dict.fromkeys(voters, [FOR]), **fields)
    return counting.close_without_manual_count(ballot=ballot)


def read_minutes(ballot, **options):
    blocks = get_resolution_blocks(scenes.reload(ballot.resolution), "Vote", lambda ballot: "", **options)
    return flatten(" ".join(f"{block.lead} {block.text}" for block in blocks))


def test_recorded_vote_counts_them_everywhere_and_names_them_where_it_names_the_voters(meeting, members):
    ballot = vote_by_phone(meeting, members[:2])
    result = f"Adoptée : 2 voix pour, à l’unanimité des votants. {FOUR_DID_NOT}"
    assert flatten(describe_ballot_result(ballot)) == result
    slide = build_slide(ItemVotes(meeting.current_item))
    assert (slide.verdict, slide.panels[0].notes) == ("Adoptée à l’unanimité des votants", [FOUR_DID_NOT])
    names = "(4) : Clinique Castan ; Clinique Dumas ; Clinique Even ; Clinique Faure."
    for text in (
        read_minutes(ballot),
        flatten(parse_pdf(render_result_sheet_pdf(ballot.result_sheet)).words),
    ):
        assert FOUR_DID_NOT in text
        assert text.count(names) == 1
    extract = read_minutes(ballot, public=True)
    assert FOUR_DID_NOT in extract
    assert "Castan" not in extract


def test_secret_ballot_counts_them_without_names(meeting, members):
    ballot = vote_by_phone(meeting, members[:2], secret=True)
    assert describe_ballot_result(ballot).endswith(FOUR_DID_NOT)
    assert name_non_voters(ballot.result_sheet) == ""


def test_their_votes_are_given_unless_the_figures_are_withheld(meeting, members):
    for member in (members[0], members[5]):
        scenes.update(member, vote_weight=3)
    recorded = vote_by_phone(meeting, members[:2])
    assert "4 membres (6 voix) n’ont pas" in flatten(describe_ballot_result(recorded))
    withheld = vote_by_phone(meeting, members[:2], secret=True)
    assert describe_ballot_result(withheld).endswith(f"le vote d’un membre. {FOUR_DID_NOT}")


def test_election_by_show_of_hands_counts_them_without_names(meeting, members):
    election = scenes.create_election(meeting, scenes.create_seats(1))
    tally = scenes.papers(2, {scenes.stand(election, members[0]): 2})
    ballot = counting.enter_count(ballot=scenes.create_ballot(election), tallies=[tally], user=None)
    assert describe_ballot_result(ballot).endswith(FOUR_DID_NOT)
    assert f"2 votants sur 6 ; {FOUR_DID_NOT}" in read_minutes(ballot)
    assert FOUR_DID_NOT in build_slide(ItemVotes(meeting.current_item)).panels[0].notes
    assert name_non_voters(ballot.result_sheet) == ""


def test_result_of_an_earlier_version_keeps_the_words_that_were_signed(meeting, members):
    ballot = vote_by_phone(meeting, members[:2], secret=True)
    del ballot.result_sheet["non_voters"]
    ballot.save()
    assert read_minutes(ballot).endswith("(2 voix pour). Participation : 2 votants sur 6.")
