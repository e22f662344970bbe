"""Tests of the lead's screen: its actions and its restriction to the lead's own group."""

import re
from datetime import timedelta

import pytest
from django.utils import timezone

from association.groups.espace.lead import TABS
from association.groups.models import GroupMeeting, GroupRole, Invitee
from association.groups.services import groups, meetings
from cms.mail.models import Message
from tests import factories
from tests.association.groups.doing import messages_to, moved_back, planned
from tests.cms.backoffice.forms import shown

pytestmark = pytest.mark.django_db

SCREEN = "/espace/groupes/sein/animer/"


def typed(**changes):
    day = timezone.localdate() + timedelta(days=10)
    return {
        "title": "Réunion de printemps", "on": day, "begins": "14:30", "ends": "16:30", "mode": "mixed",
        "place": "Salle des Essais", "link": "https://visio.exemple.invalid/sein", "agenda": "Accueil\nBilan",
    } | changes  # fmt: skip


def post_action(client, meeting, name, **data):
    return client.post(f"{SCREEN}reunions/{meeting.pk}/{name}/", data, follow=True)


def recorded(*decisions, summary=""):
    """Return the POST data of the decisions form."""
    data = {"summary": summary}
    for rank, text in enumerate(decisions):
        data |= {f"text_{rank}": text, f"method_{rank}": "consensus"}
    return data


def test_lead_drafts_previews_recipients_and_convenes(lead, room):
    factories.group_role(room.group, factories.person(first_name="Sans", last_name="Adresse"))
    page = lead.post(f"{SCREEN}reunions/", typed(), follow=True)
    text = shown(page)
    for expected in (
        "en préparation", "Salle des Essais", "14:30", "2 e-mails seront envoyés", "Marc Petit",
        "à prévenir autrement", "Sans Adresse",
    ):  # fmt: skip
        assert expected in text, expected
    assert not Message.objects.exists(), "nobody is written to before the convocation"
    meeting = GroupMeeting.objects.get()
    text = shown(post_action(lead, meeting, "convoquer"))
    assert "La réunion est convoquée : 2 e-mails non envoyés" in text
    assert "3 sans réponse" in text
    assert len(messages_to(room.marc)) == 1


def test_validation_errors_are_shown_in_form(lead, room):
    cases = [
        ({"title": ""}, "Champ requis"),
        ({"ends": "13:00"}, "ne peut pas finir à"),
        ({"on": "demain"}, "date"),
        ({"link": "pas une adresse"}, "URL"),
    ]
    for changes, message in cases:
        page = lead.post(f"{SCREEN}reunions/", typed(**changes))
        text = shown(page)
        assert page.status_code == 200, changes
        assert message in text, changes
        assert "Le formulaire n’a pas été enregistré" in text, changes
        assert "Bilan" in text, "what was typed is still there"
        assert not GroupMeeting.objects.exists(), changes


def test_the_lead_changes_and_cancels_a_convened_meeting(lead, room):
    meeting = planned(room.group)
    assert "modifiée" in shown(post_action(lead, meeting, "modifier", **typed(place="Salle Neuve")))
    assert "Salle Neuve" in shown(lead.get(SCREEN))
    assert "obligatoire" in shown(post_action(lead, meeting, "annuler")) or "requis" in shown(
        post_action(lead, meeting, "annuler")
    )
    text = shown(post_action(lead, meeting, "annuler", reason="Salle inondée"))
    assert "La réunion est annulée : 2 e-mails non envoyés (l’envoi d’e-mails est désactivé)." in text
    meeting.refresh_from_db()
    assert (meeting.state, meeting.cancellation_reason) == ("cancelled", "Salle inondée")
    assert len(messages_to(room.marc)) == 3


def test_lead_sees_unreachable_invitees(lead, room):
    factories.group_role(room.group, factories.person(first_name="Sans", last_name="Adresse"))
    meeting = planned(room.group)
    warning = "sans adresse e-mail, à prévenir autrement : Sans Adresse"
    assert warning in shown(post_action(lead, meeting, "modifier", **typed(place="Salle Neuve")))
    assert warning in shown(post_action(lead, meeting, "annuler", reason="Salle inondée"))


def test_cancelling_draft_meeting_sends_no_email(lead, room):
    draft = planned(room.group, convened=False)
    assert "Aucun e-mail à envoyer" in shown(post_action(lead, draft, "annuler", reason="Trop tôt"))
    assert not Message.objects.exists()


def test_lead_group_emails_are_rate_limited(lead, room, set_rate_limit):
    set_rate_limit("group_mailing", "1/d/user")
    first, second = (planned(room.group, convened=False) for _ in range(2))
    assert [post_action(lead, draft, "convoquer").status_code for draft in (first, second)] == [200, 429]
    assert post_action(lead, first, "relancer").status_code == 429
    assert "La réunion est annulée" in shown(post_action(lead, first, "annuler", reason="Grève"))


def test_lead_reminds_invitees_without_answer(lead, room):
    meeting = planned(room.group)
    lead_invitee = Invitee.objects.get(meeting=meeting, person=room.anne)
    meetings.answer(invitee=lead_invitee, answer="on_site")
    text = shown(post_action(lead, meeting, "relancer"))
    assert "1 oui, 0 non, 1 sans réponse" in text
    assert (len(messages_to(room.marc)), len(messages_to(room.anne))) == (2, 1)
    assert "déjà été envoyée" in shown(post_action(lead, meeting, "relancer"))


def test_lead_invites_guest_without_creating_group_role(lead, room):
    meeting = planned(room.group)
    text = shown(post_action(lead, meeting, "inviter", person="paul@essais.invalid"))
    assert "Paul Blanc est dans la liste des invités" in text
    assert Invitee.objects.get(meeting=meeting, person=room.paul).role == "guest"
    assert not GroupRole.objects.filter(person=room.paul).exists()


def test_attendance_with_unknown_email_or_no_attendee_is_rejected(lead, room):
    meeting = moved_back(planned(room.group))
    text = shown(post_action(lead, meeting, "presence", person="inconnu@essais.invalid"))
    assert "ne correspond à cette adresse" in text
    assert "Aucune présence n’est cochée" in shown(post_action(lead, meeting, "presence"))
    meeting.refresh_from_db()
    assert meeting.state == "convened"


def test_lead_records_decisions_then_publishes_and_corrects_minutes(lead, room):
    meeting = moved_back(planned(room.group))
    rows = {f"p{row.person_id}": "on_site" for row in meeting.invitees.all()}
    post_action(lead, meeting, "presence", **rows)
    data = recorded("Adopter le référentiel", "", "Revoir le circuit", summary="Tout fut dit.")
    assert "sont enregistrés" in shown(post_action(lead, meeting, "decisions", **data))
    assert [decision.text for decision in meeting.decisions.all()] == [
        "Adopter le référentiel",
        "Revoir le circuit",
    ]
    text = shown(post_action(lead, meeting, "compte-rendu"))
    assert "Le compte rendu est publié" in text
    assert f"/espace/groupes/comptes-rendus/{meeting.pk}/" in text
    assert lead.get(f"/espace/groupes/comptes-rendus/{meeting.pk}/").getvalue().startswith(b"%PDF-")
    post_action(lead, meeting, "decisions", **recorded("Adopter le référentiel", summary="Tout fut dit."))
    assert "publiez une version corrigée" in shown(lead.get(SCREEN))
    assert "Champ requis" in shown(post_action(lead, meeting, "compte-rendu"))
    text = shown(post_action(lead, meeting, "compte-rendu", correction="Une décision de trop"))
    assert "version 2" in text


def test_minutes_require_attendance(lead, room):
    meeting = moved_back(planned(room.group))
    assert "Saisissez les présences avant de publier" in shown(post_action(lead, meeting, "compte-rendu"))
    assert "Publier le compte rendu" not in shown(lead.get(SCREEN))


def test_query_parameter_selects_meeting_of_own_group_only(lead, room):
    planned(room.group, days=5, title="La plus proche")
    later_meeting = planned(room.group, days=50, title="La plus lointaine")
    assert lead.get(SCREEN).context["desk"].next.title == "La plus proche"
    assert lead.get(SCREEN, {"reunion": later_meeting.pk}).context["desk"].next == later_meeting
    for invalid_id in (planned(room.other).pk, "x", "9" * 30):
        assert lead.get(SCREEN, {"reunion": invalid_id}).context["desk"].next.title == "La plus proche"


#: The URLs of the lead's actions that do not target an existing object.
BEGINNINGS = ("documents/", "actions/", "livrables/", "membres/", "reunions/")


def get_lead_action_requests(group, member):
    """Return the (method, URL) of every action of the lead's screen on a group's objects."""
    meeting = planned(group)
    action = group.actions.create(text="x", owner=member.person, due_on=timezone.localdate())
    document = group.documents.create(title="x", file="groups/x.pdf")
    deliverable = group.deliverables.create(title="x")
    yield "get", f"membres/{member.pk}/fin/"
    yield "get", f"livrables/{deliverable.pk}/livrer/"
    yield "post", f"documents/{document.pk}/retirer/"
    yield "post", f"actions/{action.pk}/faite/"
    yield "post", f"actions/{action.pk}/abandonner/"
    yield "post", f"livrables/{deliverable.pk}/livrer/"
    yield "post", f"membres/{member.pk}/fin/"
    for name in ("modifier", "convoquer", "inviter", "relancer", "annuler", "presence", "decisions",
                 "compte-rendu"):  # fmt: skip
        yield "post", f"reunions/{meeting.pk}/{name}/"


def test_member_cannot_access_lead_screen_and_actions(client, room):
    requests = [
        ("get", ""),
        *(("post", url) for url in BEGINNINGS),
        *get_lead_action_requests(room.group, room.member),
    ]
    client.force_login(room.marc.user)
    for method, url in requests:
        assert getattr(client, method)(SCREEN + url).status_code == 404, url


def test_objects_of_another_group_are_not_found(lead, room):
    for method, url in get_lead_action_requests(room.other, factories.group_role(room.other)):
        assert getattr(lead, method)(SCREEN + url, typed()).status_code == 404, url


def test_a_suspended_group_is_read_only(lead, room):
    post_urls = [
        *BEGINNINGS,
        *(url for method, url in get_lead_action_requests(room.group, room.member) if method == "post"),
    ]
    groups.suspend(group=room.group, on=timezone.localdate())
    text = shown(lead.get(SCREEN))
    assert "suspendu" in text
    assert 'method="post"' not in text.split("<main", 1)[-1].split("</main>")[0].replace("data-", "")

    def saved_state():
        return [list(rows.values()) for rows in (room.group.meetings, room.group.actions, room.group.roles)]

    before = saved_state()
    for url in post_urls:
        assert "suspendu" in shown(lead.post(SCREEN + url, typed(), follow=True)), url
    assert saved_state() == before


def test_screen_query_count_is_bounded(lead, room, django_assert_max_num_queries):
    for rank in range(20):
        colleague = factories.person(email=f"collegue{rank}@essais.invalid")
        factories.affiliation(colleague, room.hospital)
        factories.group_role(room.group, colleague, "expert")
        room.group.actions.create(text=f"Écrire {rank}", owner=colleague, due_on=timezone.localdate())
        room.group.documents.create(title=f"Note {rank}", file="groups/note.pdf")
        room.group.deliverables.create(title=f"Livrable {rank}")
        planned(room.group, days=100 + rank, convened=False)
    last = moved_back(planned(room.group))
    for rank in range(20):
        last.decisions.create(text=f"Décision {rank}", order=rank)
    draft = planned(room.group, days=3, convened=False)
    convened = planned(room.group, days=2)
    lead.get(SCREEN)
    for meeting, tab in ((draft, "prochaine"), *((convened, tab) for tab in TABS)):
        with django_assert_max_num_queries(48):
            lead.get(SCREEN, {"reunion": meeting.pk, "onglet": tab})


def test_lead_sees_the_attendance_of_their_group_by_person_and_year(room, lead):
    year = timezone.localdate().year - 1
    for group, past, presence in (
        (room.group, year, "remote"),
        (room.group, year, "on_site"),
        (room.group, year - 1, "excused"),
        (room.other, year, "absent"),
    ):
        start = timezone.now().replace(year=past, month=6, day=1)
        meeting = group.meetings.create(state="held", starts_at=start, ends_at=start + timedelta(hours=1))
        meeting.invitees.create(person=room.marc, role="member", presence=presence)

    def get_cells(**query):
        return re.findall(
            r'<td class="number">(\d+)', lead.get(SCREEN, {"onglet": "participation"} | query).text
        )

    assert get_cells() == ["2", "0", "0"]
    assert get_cells(annee=year - 1) == ["0", "1", "0"]
    assert get_cells(annee="x") == []
