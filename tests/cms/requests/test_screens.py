"""The screen of a campaign, its actions, and the pages where a recipient finds and gives an answer."""

from django.contrib.auth.models import Permission
from django.urls import reverse

from cms.core.dated import today
from cms.core.models import AuditEntry
from cms.core.modules import Module
from cms.requests import services
from cms.requests.backoffice import section
from cms.requests.models import Status
from steering.acknowledgements.request_kinds import AcknowledgementLink
from tests import factories
from tests.clock import advance_clock
from tests.cms.requests.readings import DAY, KIND, get_request


def get_url(name, record):
    return reverse(f"requests:{name}", args=[KIND.code, record.pk])


def test_staff_play_every_action(admin_client, campaign):
    advance_clock(DAY)
    anne, luc = (get_request(campaign, name) for name in ("anne", "luc"))
    admin_client.post(get_url("note", anne), {"noted_on": today() - DAY})
    preview = admin_client.get(get_url("remind", campaign)).text
    assert ("anne@chu.invalid" in preview, "luc@chu.invalid" in preview) == (False, True)
    for name, record in [("remind", campaign), ("remind_one", luc), ("withdraw", luc), ("restore", luc)]:
        admin_client.post(get_url(name, record))
    admin_client.post(get_url("move_deadline", campaign), {"due_on": today() + 9 * DAY})
    assert "Réponses\u00a0: 1 sur 2" in admin_client.get(reverse("requests:index")).content.decode()
    admin_client.post(get_url("close", campaign))

    logged = AuditEntry.objects.for_instance(campaign).order_by("pk").values_list("action", flat=True)
    assert [action.removeprefix("requests.") for action in logged] == [
        "ask", "answer", "remind", "remind", "withdraw", "ask", "move_deadline", "close"
    ]  # fmt: skip
    anne, luc = (get_request(campaign, name) for name in ("anne", "luc"))
    assert (anne.answered_on, bool(anne.noted_by)) == (today() - DAY, True)
    assert (luc.request_status, luc.request_deadline) == (Status.MISSED, today() + 9 * DAY)
    admin_client.post(get_url("reopen", campaign))
    assert get_request(campaign, "luc").request_status == Status.AWAITED


def test_screen_lists_the_silent_first_and_is_filtered_and_paged(admin_client, campaign, monkeypatch):
    monkeypatch.setattr(section, "PAGE_SIZE", 1)
    anne = services.record_answer(request=get_request(campaign, "anne"), values={})
    luc = get_request(campaign, "luc")

    def list_rows(**query):
        response = admin_client.get(get_url("campaign", campaign), query)
        return [row.request for row in response.context["section"].rows]

    assert [list_rows(), list_rows(p=2), list_rows(statut="answered")] == [[luc], [anne], [anne]]
    assert list_rows(q="personne-de-ce-nom") == []


def test_reader_of_a_kind_has_no_action_and_a_module_that_is_off_no_screen(client, campaign, disable_modules):
    user = factories.UserFactory()
    codenames = ["access_admin", "view_acknowledgementround"]
    user.user_permissions.set(Permission.objects.filter(codename__in=codenames))
    client.force_login(user)
    assert "Relancer" not in client.get(get_url("campaign", campaign)).text
    client.post(get_url("close", campaign))
    assert services.is_open(KIND, campaign)
    disable_modules(Module.ACKNOWLEDGEMENTS)
    assert client.get(get_url("campaign", campaign)).status_code == 404


def test_person_finds_their_request_in_mon_espace_and_answers_by_post_only(client, campaign):
    anne = get_request(campaign, "anne")
    anne.person.user = factories.UserFactory()
    anne.person.save()
    client.force_login(anne.person.user)
    [task] = [panel for panel in client.get("/espace/").context["to_do"] if "/lecture/" in panel.url]
    client.get(task.url)
    assert get_request(campaign, "anne").answered_at is None
    for _click in range(2):
        assert "Merci" in client.post(task.url, follow=True).text
    assert "/lecture/" not in client.get("/espace/").text


def test_general_url_does_not_answer_for_a_kind_that_has_its_own(client, campaign):
    token = AcknowledgementLink(get_request(campaign, "anne")).token
    assert client.post(reverse("request_answer", args=[f"{KIND.code}.{token}"])).status_code == 410
