"""What the console, the projector and a voter's phone show of an election, and what an export hides."""

from tests.association.governance.console_helpers import console_url, get_page_text, post_check_in
from tests.association.governance.convocation_helpers import create_account_for
from tests.association.governance.votes import scenes
from tests.association.people.accounts.helpers import reauthenticate, sign_in


def test_voters_are_shown_who_is_on_each_list(meeting, members, secretary_client):
    scenes.set_rules(election_method="winner")
    election = scenes.create_election(meeting, scenes.create_seats(2))
    for member in members[:2]:
        scenes.stand(election, member, list_name="Ensemble")
    scenes.create_ballot(election, {}, secret=True, state="open")
    projector = get_page_text(secretary_client.get(console_url(meeting, "projector")))
    assert "Liste « Ensemble » (Alix Adam, Alix Blanc)" in projector
    secretary_client.force_login(create_account_for(members[2].person))
    phone = get_page_text(secretary_client.get("/espace/instances/voter/"))
    assert "Liste « Ensemble » Alix Adam, Alix Blanc" in phone


def test_proclamation_warns_that_it_is_final_and_of_a_second_seat(meeting, members, secretary_client):
    kept, seat = scenes.create_seats(2)
    scenes.hold(kept, members[0].person)
    election = scenes.create_election(meeting, [seat])
    scenes.stand(election, members[0], elected=True)
    page = get_page_text(secretary_client.get(console_url(meeting, "proclaim"), {"point": election.item_id}))
    assert "ne peut plus être refaite" in page
    assert "Alix Adam garde aussi un autre siège" in page


def test_personal_data_export_omits_confidential_resolutions(meeting, members, client):
    scenes.create_ballot(scenes.create_text(meeting, "Signer le bail"))
    item = meeting.items.create(title="Personnel", kind="decision", audience="confidential")
    scenes.create_ballot(item.resolutions.create(text="Licencier le directeur"))
    sign_in(client, create_account_for(members[0].person))
    reauthenticate(client)
    export = client.get("/espace/donnees/telecharger/").text
    assert "Signer le bail" in export
    assert "Licencier" not in export


def test_member_who_arrives_during_a_vote_is_told_who_casts_theirs(meeting, members, secretary_client):
    holder, giver, *_, latecomer = members
    scenes.give_proxy(giver, holder)
    ballot = scenes.create_ballot(scenes.create_text(meeting), {}, electors=members[:-1], state="open")
    ballot.electors.filter(participant=giver).update(caster=holder)
    console = post_check_in(secretary_client, meeting, "alix blanc")
    assert "Son mandataire vote encore pour le scrutin en cours" in console
    assert "ne compte plus" not in console
    for member, notice in ((giver, "Votre mandataire vote encore"), (latecomer, "Un vote est en cours")):
        secretary_client.force_login(create_account_for(member.person))
        assert notice in get_page_text(secretary_client.get("/espace/instances/voter/"))
    scenes.update(ballot, state="void")
    assert "Aucun vote n’est ouvert" in get_page_text(secretary_client.get("/espace/instances/voter/"))
