"""The meeting list, the pending tasks on the dashboard, and the actions offered in each state."""

from datetime import timedelta

import pytest
from django.urls import reverse

from association.governance.meetings.services import (
    answers,
    convocation,
    opening_and_closing,
)
from association.governance.models import Meeting
from association.governance.votes.services.consultations import close_consultation
from cms.backoffice.detail_buttons import get_detail_buttons
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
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
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def meeting():
    return create_assembly(per_college=1, title="Assemblée de juin")


def test_meetings_are_found_by_body_state_and_period(secretary_client, meeting):
    coming = meeting
    draft = create_draft_meeting(coming.body, in_days=60)
    past = create_draft_meeting(coming.body, title="Assemblée passée")
    Meeting.objects.filter(pk=past.pk).update(
        starts_at=coming.starts_at - timedelta(days=90), ends_at=coming.ends_at - timedelta(days=90)
    )
    url = reverse("meeting:index")

    def get_listed_ids(**query):
        return {meeting.pk for meeting in secretary_client.get(url, query).context["object_list"]}

    assert get_listed_ids(when="ahead") == {coming.pk, draft.pk}
    assert get_listed_ids(when="past") == {past.pk}
    assert get_listed_ids(state="convened") == {coming.pk}
    assert get_listed_ids(body=coming.body_id) == {coming.pk, draft.pk, past.pk}
    assert get_listed_ids(q="juin AG") == {coming.pk}


def test_list_shows_answer_count(secretary_client, meeting):
    for kind in ("absent", "present"):
        answers.record_answer(participant=get_participant(meeting, "Hôpitaux 1"), kind=kind, via="link")
    assert "1 / 2" in get_html(secretary_client.get(reverse("meeting:index")))
    export = secretary_client.get(reverse("meeting:index"), {"export": "csv"}).getvalue().decode("utf-8-sig")
    assert export.splitlines()[0].startswith("Instance;Objet;Début")
    assert ";2;1;" in export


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


def test_only_a_consultation_is_closed_as_one(meeting):
    with pytest.raises(BusinessRuleError, match="pas une consultation écrite"):
        close_consultation(meeting=meeting)


def test_guest_is_not_offered_once_the_day_has_passed(secretary_client, meeting):
    shift = timedelta(days=400)
    Meeting.objects.update(starts_at=meeting.starts_at - shift, ends_at=meeting.ends_at - shift)
    assert "Ajouter un invité" not in get_action_labels(secretary_client, meeting)
