"""Back-office screens for bodies, seats and mandates."""

from datetime import date, timedelta

import pytest
from django.urls import reverse

from association.governance.bodies.backoffice.seat_actions import get_appointment_url
from association.governance.bodies.services.seat_notifications import notify_office_changed
from association.governance.bodies.signatories import Signatory, get_people_mistakable_for
from association.governance.models import Body, Mandate, RuleSet, Seat
from tests import factories
from tests.association.governance.factories import (
    create_bodies,
    create_college,
    create_deputy,
    create_mandate,
    create_member,
    create_seat,
)
from tests.cms.backoffice.helpers import get_actions, get_edit_data, get_html
from tests.cms.mail.helpers import get_emails_to
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

ELECTED = date(2024, 4, 1)


@shared_fixture
def board():
    return create_bodies()[Body.Kind.BOARD]


def read_detail_page(client, record):
    return get_html(client.get(record.get_backoffice_url()))


def action_url(client, record, label):
    """Return the URL of an action offered on a detail page."""
    actions = get_actions(client.get(record.get_backoffice_url()))
    return next(action["url"] for action in actions if action["label"] == label)


def on_line(of_seat, data):
    """Return the POST data of an appointment, with the person and the organisation on the seat's line."""
    return {
        f"{of_seat.pk}-{name}" if name in ("person", "organisation") else name: data[name] for name in data
    }


def test_new_site_gets_bodies_and_seats_then_asks_mandates_and_rules(secretary_client):
    hospitals = create_college("Hôpitaux", board_seats=24)
    patients = create_college("Usagers", board_seats=6, voting_right="advisory")
    assert "Créer les instances proposées" in get_html(secretary_client.get(reverse("body:index")))
    form = secretary_client.get(reverse("body:proposer")).context["form"]
    data = {field.name: field.value() or "" for field in form} | {"start_on": "01/01/2020"}
    data |= {f"college_{hospitals.pk}": 2}
    director = create_member(hospitals, "Clinique")
    url = secretary_client.post(reverse("body:proposer"), data)["Location"]
    assert "Créer les instances proposées" not in get_html(secretary_client.get(reverse("body:index")))
    assert patients.seats.filter(has_vote=False).count() == 6
    assert RuleSet.objects.filter(remote_attendance=True, remote_voting=True).count() == 3

    term = {"start_on": "21/01/2024", "origin": "election"}  # Before the membership on file.
    url = secretary_client.post(url, term | {f"{hospitals.seats.first().pk}-organisation": director.pk})[
        "Location"
    ]
    form = secretary_client.get(url).context["form"]
    assert form.initial == {"start_on": date(2024, 1, 21), "renewal_year": 2027}, "those of the board"
    assert [seat.label for seat in form.lines] == Seat.Office.labels
    presidency = Seat.objects.get(office="president")
    url = secretary_client.post(url, term | {f"{presidency.pk}-director": Mandate.objects.get().pk})[
        "Location"
    ]
    assert presidency.mandates.get().represented == director

    rules = RuleSet.objects.get(body__kind="assembly")
    assert url == reverse("ruleset:modifier", args=[rules.pk])


def test_seat_given_to_member_is_held_by_its_representative(secretary_client, board):
    hospitals = create_college("Hôpitaux")
    clinic = create_member(hospitals, "Clinique")
    deputy = create_deputy(clinic)
    vacant_seat = create_seat(board, "Siège 12", hospitals)
    page = secretary_client.get(board.get_backoffice_url())
    assert "Nommer un titulaire, Siège 12" in get_html(page)
    url = action_url(secretary_client, vacant_seat, "Nommer un titulaire")
    data = {"organisation": clinic.pk, "person": "", "start_on": "01/04/2024", "end_on": "",
            "origin": "election", "decision": "AG du 1er avril 2024"}  # fmt: skip
    response = secretary_client.post(url, on_line(vacant_seat, data))
    assert response["Location"].endswith(f"#siege-{vacant_seat.pk}"), "back to the chart, at the seat"
    holder = Mandate.objects.get()
    assert holder.person == clinic.representatives.get(kind="holder").person
    assert (holder.end_on, holder.renewal_year) == (None, 2027), "three years, the term of the body"
    secretary_client.post(
        action_url(secretary_client, vacant_seat, "Nommer un suppléant"), on_line(vacant_seat, data)
    )
    assert Mandate.objects.get(kind="deputy").person == deputy
    text = read_detail_page(secretary_client, board)
    assert "Alix de Clinique" in text and "Claude Second" in text
    for record in (vacant_seat, holder.person, clinic, holder):
        assert "ssemblée générale de 2027" in read_detail_page(secretary_client, record), record

    other = create_member(create_college("Libéraux"), "Cabinet")
    other_seat = create_seat(board, "Siège 13", hospitals)
    refused = secretary_client.post(
        get_appointment_url(other_seat), on_line(other_seat, data | {"organisation": other.pk})
    )
    assert "Sélectionnez un choix valide" in get_html(refused), "only members of the college are offered"


def test_naming_deputy_asks_for_person_when_member_has_no_deputy(secretary_client, board):
    hospitals = create_college("Hôpitaux")
    clinic = create_member(hospitals, "Clinique")
    vacant_seat = create_seat(board, college=hospitals)
    data = {"organisation": clinic.pk, "start_on": "01/04/2024", "origin": "election"}
    page = secretary_client.post(get_appointment_url(vacant_seat, "deputy"), on_line(vacant_seat, data))
    assert "Choisissez la personne, faute d’un seul représentant suppléant" in get_html(page)
    assert not Mandate.objects.exists()


def test_mandate_is_replaced_ended_and_corrected_through_actions(secretary_client, board):
    president = create_seat(board, "Présidence de la CRSA", office="president")
    first = factories.create_person(last_name="Roux")
    second = factories.create_person(last_name="Blanc")
    first_mandate = create_mandate(president, first, end_on=date(2090, 1, 1))
    assert "Nommer un titulaire" not in read_detail_page(secretary_client, president), (
        "somebody sits there for long"
    )
    page = secretary_client.get(action_url(secretary_client, first_mandate, "Remplacer"))
    assert "La fonction « Présidence » est attachée au siège" in get_html(page)
    form = page.context["form"]
    assert form.initial["end_on"] == date(2090, 1, 1), "what is left of the mandate"
    assert form["end_on"].value() == date(2089, 12, 31), "the form shows the last day included"
    data = {"person": second.pk, "organisation": "", "start_on": "01/05/2025", "end_on": "01/01/2090",
            "origin": "ex_officio"}  # fmt: skip
    secretary_client.post(reverse("mandate:remplacer", args=[first_mandate.pk]), on_line(president, data))
    assert [active_mandate.person for active_mandate in president.mandates.active()] == [second]

    new_mandate = president.mandates.active().get()
    url = reverse("mandate:terminer", args=[new_mandate.pk])
    secretary_client.post(url, {"on": "31/05/2025", "reason": "resignation"})
    repeated = secretary_client.post(url, {"on": "31/05/2025", "reason": "term"}, follow=True)
    assert "n’est pas possible" in get_html(repeated)
    assert "Vacant : depuis le 1er juin 2025 (démission)" in read_detail_page(secretary_client, president)

    data = get_edit_data(
        secretary_client, reverse("mandate:corriger", args=[new_mandate.pk]), end_on="", organisation=""
    )
    secretary_client.post(reverse("mandate:corriger", args=[new_mandate.pk]), data)
    new_mandate.refresh_from_db()
    assert (new_mandate.end_on, new_mandate.end_reason) == (None, "")
    history = get_html(secretary_client.get(reverse("mandate:history", args=[new_mandate.pk])))
    assert "Correction d’un mandat" in history


@pytest.mark.parametrize("how", ["remplacer", "terminer", "corriger", "suppleant", "supprimer"])
def test_holder_is_notified_of_any_seat_change_by_staff(secretary_client, board, how):
    holder_mandate = create_mandate(create_seat(board), factories.create_person(email="elle@chu.invalid"))
    insider = factories.create_person()
    day = f"{factories.today():%d/%m/%Y}"
    designation = {"person": insider.pk, "start_on": day, "no_term": "on", "origin": "ex_officio"}
    designation = on_line(holder_mandate.seat, designation)
    record, data = {
        "remplacer": (holder_mandate, designation),
        "terminer": (holder_mandate, {"on": day, "reason": "resignation"}),
        "corriger": (holder_mandate, {"kind": "holder", "start_on": "01/01/2089", "origin": "ex_officio"}),
        "suppleant": (holder_mandate.seat, designation),
        "supprimer": (holder_mandate.seat, {"on": day}),
    }[how]
    url = (
        get_appointment_url(record, "deputy")
        if how == "suppleant"
        else reverse(f"{record._meta.model_name}:{how}", args=[record.pk])
    )
    assert "informées par e-mail" in get_html(secretary_client.get(url))
    secretary_client.post(url, data)
    kind = "seat_changed" if how in ("corriger", "suppleant") else "mandate_ended"
    assert [message.kind for message in get_emails_to("elle@chu.invalid")] == [f"governance.{kind}"]


def test_correcting_mandate_decision_does_not_notify_holder(secretary_client, board):
    holder_mandate = create_mandate(create_seat(board), factories.create_person(email="elle@chu.invalid"))
    url = reverse("mandate:corriger", args=[holder_mandate.pk])
    assert (
        secretary_client.post(
            url, get_edit_data(secretary_client, url, decision="AG", organisation="")
        ).status_code
        == 302
    )
    assert not get_emails_to("elle@chu.invalid")


def test_seat_label_is_editable_but_college_is_locked_once_held(secretary_client, board):
    hospitals = create_college("Hôpitaux")
    others = create_college("Libéraux")
    free = create_seat(board, "Siège 1", hospitals)
    taken = create_seat(board, "Siège 2")
    create_mandate(taken)
    for edited_seat in (free, taken):
        url = reverse("seat:edit", args=[edited_seat.pk])
        data = get_edit_data(
            secretary_client,
            url,
            college=others.pk,
            label=f"{edited_seat.label} bis",
            start_on="03/01/2022",
            order=1,
        )
        response = secretary_client.post(url, data)
        assert response.status_code == 302, response.context["form"].errors
    assert list(Seat.objects.values_list("label", "college__name")) == [
        ("Siège 1 bis", "Libéraux"),
        ("Siège 2 bis", None),
    ]
    late_start_data = get_edit_data(
        secretary_client, reverse("seat:edit", args=[taken.pk]), start_on="03/01/2023", order=1
    )
    assert "y siège depuis le 3 janvier 2022" in get_html(
        secretary_client.post(reverse("seat:edit", args=[taken.pk]), late_start_data)
    )


def test_holder_is_notified_when_seat_loses_its_vote(secretary_client, board):
    held_seat = create_seat(board, "Siège 1")
    create_mandate(held_seat, factories.create_person(email="elle@chu.invalid"))
    url = reverse("seat:edit", args=[held_seat.pk])
    data = get_edit_data(secretary_client, url, label="Siège 1 bis", start_on="03/01/2022", order=1)
    assert secretary_client.post(url, data).status_code == 302
    assert not get_emails_to("elle@chu.invalid")
    data = get_edit_data(secretary_client, url, start_on="03/01/2022", order=1)
    secretary_client.post(url, data | {"has_vote": ""})
    (message,) = get_emails_to("elle@chu.invalid")
    assert "consultative, sans droit de vote" in " ".join(message.text.split())


def test_seat_label_is_unique_within_a_body(secretary_client, board):
    removed_seat = create_seat(board, "Siège 1", end_on=date(2025, 1, 1))
    current_seat = create_seat(board, "Siège 2")
    data = {"body": board.pk, "label": "Siège 1", "has_vote": "on", "start_on": "01/02/2025", "order": 3}
    create_seat(board, "Siège 1")
    url = reverse("seat:edit", args=[current_seat.pk])
    assert "a déjà cet intitulé" in get_html(secretary_client.post(url, data))
    assert secretary_client.post(url, data | {"label": "Siège 2"}).status_code == 302, "its own title"
    url = reverse("seat:edit", args=[removed_seat.pk])
    assert secretary_client.post(url, data | {"start_on": "01/01/2024"}).status_code == 302
    assert "supprimé depuis le 1er janvier 2025" in get_html(secretary_client.post(url, data))
    assert Seat.objects.count() == 3


def test_seat_start_date_must_be_plausible(secretary_client, board):
    data = {"body": board.pk, "label": "Siège 1", "has_vote": "on", "start_on": "31/12/9999", "order": 1}
    assert "Indiquez une date entre 1901 et 2200" in get_html(
        secretary_client.post(reverse("seat:edit", args=[create_seat(board).pk]), data)
    )


def test_removed_seat_stays_on_detail_page(secretary_client, board):
    removed_seat = create_seat(board, "Siège 56")
    ended_mandate = create_mandate(removed_seat)
    secretary_client.post(reverse("seat:supprimer", args=[removed_seat.pk]), {"on": "30/04/2025"})
    ended_mandate.refresh_from_db()
    assert ended_mandate.end_on == date(2025, 5, 1) and ended_mandate.end_reason == "seat"
    assert "Sièges supprimés" in read_detail_page(secretary_client, board)
    assert "supprimé depuis le 1er mai 2025" in read_detail_page(secretary_client, removed_seat)


def test_seats_needing_attention_are_linked_from_dashboard(secretary_client, board):
    create_mandate(create_seat(board, "Siège tenu"))
    create_seat(board, "Siège vide")
    page = get_html(secretary_client.get("/admin/"))
    assert "Sièges à suivre" in page and "CA, 1 siège : à pourvoir" in page


def test_successor_can_be_named_before_mandate_ends(secretary_client, board):
    board_seat = create_seat(board)
    ends = factories.today() + timedelta(days=30)
    create_mandate(board_seat, factories.create_person(last_name="Roux"), end_on=ends)
    url = get_appointment_url(board_seat)
    assert secretary_client.get(url).context["form"].initial["start_on"] == ends
    data = {"person": factories.create_person().pk, "organisation": "", "start_on": f"{ends:%d/%m/%Y}",
            "no_term": "on", "origin": "ex_officio"}  # fmt: skip
    secretary_client.post(url, on_line(board_seat, data))
    assert board_seat.mandates.get(start_on=ends).end_on is None
    assert "à renouveler" not in read_detail_page(secretary_client, board)


def test_manually_created_body_gets_slug_and_keeps_its_kind(secretary_client):
    data = {"name": "Conseil scientifique", "short_name": "CS", "kind": "scientific", "role": "advises",
            "term_years": 3, "order": 4, "in_use": "on", "published": "on"}  # fmt: skip
    secretary_client.post(reverse("body:add"), data)
    body = Body.objects.get()
    assert body.slug == "conseil-scientifique"
    create_seat(body)
    secretary_client.post(reverse("body:edit", args=[body.pk]), data | {"kind": "assembly", "name": "CS"})
    body.refresh_from_db()
    assert (body.name, body.kind, body.slug) == ("CS", "scientific", "conseil-scientifique")
    secretary_client.post(reverse("body:add"), data | {"name": "Συμβούλιο", "short_name": "Σ"})
    assert Body.objects.get(short_name="Σ").slug == "instance"


def test_only_its_holder_is_notified_when_a_seat_becomes_a_presidency(board):
    president_mandate = create_mandate(
        create_seat(board, "Présidence", office="president"),
        factories.create_person(email="elle@chu.invalid"),
    )
    other_mandate = create_mandate(
        create_seat(board, "Autre"), factories.create_person(last_name="Inventé", email="moi@exemple.invalid")
    )
    other_mandate.seat.office = president_mandate.seat.office
    notify_office_changed(other_mandate.seat)
    assert not get_emails_to("elle@chu.invalid")
    assert "la fonction de votre siège a changé" in get_emails_to("moi@exemple.invalid")[-1].subject


def test_fake_signatory_is_matched_to_namesake_and_officers_of_inactive_body(board):
    member = create_mandate(
        create_seat(board), factories.create_person(last_name="Laporte", first_name="Nadia")
    ).person
    president = create_mandate(
        create_seat(board, "Présidence", office="president"), factories.create_person()
    ).person
    create_mandate(create_seat(board, "Autre"), factories.create_person(last_name="Autre"))
    type(board).objects.update(in_use=False)
    fake_signatory = Signatory(factories.create_person(last_name="Laporte", first_name="Nadia"), "president")
    assert set(get_people_mistakable_for(fake_signatory)) == {member, president}
