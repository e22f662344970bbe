"""The meeting list, the pending tasks on the dashboard, and the actions offered in each state."""

from datetime import timedelta

import pytest
from django.urls import reverse

from association.governance.meetings.services import (
    agenda_documents,
    answers,
    convocation,
    opening_and_closing,
    proxies,
    second_call,
)
from association.governance.models import Meeting
from association.governance.votes.services.consultations import close_consultation
from cms.backoffice.detail_buttons import get_detail_buttons
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from tests.association.governance.backoffice_helpers import get_action_labels, meeting_action_url
from tests.association.governance.factories import (
    create_assembly,
    create_bodies,
    create_draft_meeting,
    create_member,
    get_participant,
    start_meeting,
)
from tests.cms.backoffice.helpers import get_html

pytestmark = pytest.mark.django_db


def test_meetings_are_found_by_body_state_and_period(secretary_client):
    coming = create_assembly(per_college=1, title="Assemblée de juin")
    draft = create_draft_meeting(coming.body, in_days=60)
    past = create_draft_meeting(coming.body, title="Assemblée passée")
    Meeting.objects.filter(pk=past.pk).update(
        starts_at=coming.starts_at - timedelta(days=90), ends_at=coming.ends_at - timedelta(days=90)
    )
    url = reverse("meeting:index")

    def get_listed_ids(**query):
        return {meeting.pk for meeting in secretary_client.get(url, query).context["object_list"]}

    assert get_listed_ids() == {coming.pk, draft.pk, past.pk}
    assert get_listed_ids(when="ahead") == {coming.pk, draft.pk}
    assert get_listed_ids(when="past") == {past.pk}
    assert get_listed_ids(state="convened") == {coming.pk}
    assert get_listed_ids(body=coming.body_id) == {coming.pk, draft.pk, past.pk}
    assert get_listed_ids(q="juin AG") == {coming.pk}


def test_list_shows_answer_count(secretary_client):
    meeting = create_assembly(per_college=2)
    for kind in ("absent", "present"):
        answers.record_answer(participant=get_participant(meeting, "Hôpitaux 1"), kind=kind, via="link")
    assert "1 / 4" in get_html(secretary_client.get(reverse("meeting:index")))
    export = secretary_client.get(reverse("meeting:index"), {"export": "csv"}).getvalue().decode("utf-8-sig")
    assert export.splitlines()[0].startswith("Instance;Objet;Début")
    assert ";4;1;" in export


def test_removed_document_is_listed_as_missing_again(secretary_client):
    item = create_assembly(per_college=1, convened=False).items.filter(expects_documents=True).first()
    item.meeting.items.exclude(pk=item.pk).update(expects_documents=False)
    document = item.documents.create(title="Rapport", file="rapport.pdf")
    assert "à joindre" not in get_html(secretary_client.get(reverse("wagtailadmin_home")))
    agenda_documents.remove_document(document=document)
    assert "1 document à joindre" in get_html(secretary_client.get(reverse("wagtailadmin_home")))


def test_dashboard_shows_urgent_tasks(secretary_client):
    home = reverse("wagtailadmin_home")
    later_meeting = create_assembly(per_college=1, convened=False, in_days=60)
    next_meeting = create_draft_meeting(later_meeting.body, in_days=17, title="Assemblée de printemps")
    page = get_html(secretary_client.get(home))
    assert "documents à joindre" in page and "À convoquer au plus tard" in page
    assert page.index("Assemblée de printemps") < page.index("Séance d’essai"), "the soonest to see to first"
    convocation.convene(meeting=next_meeting)
    answers.record_answer(participant=get_participant(next_meeting, "Hôpitaux 1"), kind="absent", via="link")
    page = get_html(secretary_client.get(home))
    assert "1 réponse sur 2, quorum pas encore assuré" in page
    answers.record_answer(participant=get_participant(next_meeting, "Libéraux 1"), kind="present", via="link")
    assert "2 réponses sur 2, quorum attendu" in get_html(secretary_client.get(home))
    next_meeting = start_meeting(next_meeting)
    opening_and_closing.close_without_quorum(meeting=next_meeting)
    assert "à établir" in get_html(secretary_client.get(home))
    secretary_client.post(meeting_action_url(next_meeting, "proces-verbal"))
    assert "à signer et approuver" in get_html(secretary_client.get(home))


def test_meeting_is_created_from_body_detail_page(secretary_client, create_staff_user):
    body = create_bodies()["board"]
    button, _ = sorted(get_detail_buttons(body, create_staff_user(Role.GOVERNANCE_SECRETARY)))
    assert button.label == "Préparer une séance"
    assert secretary_client.get(button.url).context["form"]["body"].value() == str(body.pk)
    assert get_detail_buttons(body, create_staff_user(Role.COMMUNICATION_OFFICER)) == []


def test_each_state_offers_its_own_actions(secretary_client):
    meeting = create_assembly(per_college=1, convened=False)
    assert get_action_labels(secretary_client, meeting) == [
        "Convoquer",
        "Ordre du jour",
        "Préparer l’élection",
        "Faire valider l’ordre du jour",
        "Modifier la séance",
        "Tenir sans envoyer de convocation",
        "Ajouter un invité",
        "Annuler la séance",
    ]
    convocation.convene(meeting=meeting)
    assert get_action_labels(secretary_client, meeting) == [
        "Relancer",
        "Ordre du jour",
        "Préparer l’élection",
        "Changer la date ou le lieu",
        "Ajouter un invité",
        "Remplacer un lien personnel",
        "Annuler la séance",
    ]
    create_member(get_participant(meeting, "Hôpitaux 1").college, "Hôpital Sud")
    assert "Mettre la liste à jour" in get_action_labels(secretary_client, meeting)


def test_main_button_is_the_next_step(secretary_client):
    def get_main_label():
        return secretary_client.get(meeting.get_backoffice_url()).context["primary_action"]["label"]

    meeting = create_assembly(per_college=1)
    assert get_main_label() == "Relancer"
    meeting = start_meeting(meeting)
    assert get_main_label() == "Tenir la séance"
    opening_and_closing.close_without_quorum(meeting=meeting)
    assert get_main_label() == "Convoquer une seconde fois"
    second_call.plan_second_call(meeting=meeting, starts_at=meeting.starts_at + timedelta(days=40))
    assert get_main_label() == "Établir le procès-verbal"
    secretary_client.post(meeting_action_url(meeting, "proces-verbal"))
    assert get_main_label() == "Faire signer le procès-verbal"


def test_only_a_consultation_is_closed_as_one():
    with pytest.raises(BusinessRuleError, match="pas une consultation écrite"):
        close_consultation(meeting=create_assembly(per_college=1))


def test_guest_is_not_offered_once_the_day_has_passed(secretary_client):
    meeting = create_assembly(per_college=1)
    shift = timedelta(days=400)
    Meeting.objects.update(starts_at=meeting.starts_at - shift, ends_at=meeting.ends_at - shift)
    assert "Ajouter un invité" not in get_action_labels(secretary_client, meeting)


@pytest.mark.parametrize("is_on_paper", [True, False])
def test_proxy_holder_is_notified_however_the_proxy_is_recorded(secretary_client, is_on_paper):
    meeting = create_assembly(per_college=2)
    giver, holder = (get_participant(meeting, name) for name in ("Hôpitaux 1", "Hôpitaux 2"))
    if is_on_paper:
        proxies.give_proxy(giver=giver, holder=holder, via="staff")
    else:
        url = reverse("meeting:reponse", args=[meeting.pk, giver.pk])
        assert "Hôpitaux 2" in get_html(secretary_client.get(url))
        secretary_client.post(url, {"kind": "proxy", "holder": holder.pk})
    proxies.revoke_proxy(giver=giver)
    for kind in ("proxy_received", "proxy_taken_back"):
        assert Message.objects.get(kind=f"governance.{kind}").address == holder.person.preferred_email
