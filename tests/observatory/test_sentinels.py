"""Tests of sentinel survey cycles, handovers, crises and lessons learned."""

from datetime import date

import pytest
from django.test import Client
from django.urls import reverse

from association.merging.services.merging import merge
from association.organisations.models import OrganisationType
from cms.mail.models import State
from cms.site.editorial import crisis_kit
from cms.site.editorial.models import Crisis
from observatory.models import Answer, Cycle, Difficulty, Lesson, ObservatorySettings, Sentinel
from observatory.sentinels import services
from observatory.sentinels.coverage import get_organisations_without_sentinel
from observatory.sentinels.crisis_part import SentinelsPart
from observatory.tasks import send_lesson_reminders
from tests import factories
from tests.care import factories as care_factories
from tests.care.helpers import find_growing_pages
from tests.concurrency import run_race, without_locks
from tests.observatory import factories as observatory_factories
from tests.observatory.factories import create_cycle
from tests.observatory.helpers import get_emails, get_page_text


def on(day):
    return date(2027, 3, day)


def written(kind):
    """Return the sorted local parts of the recipients of the non-cancelled e-mails of one kind."""
    return sorted(
        email.address.partition("@")[0] for email in get_emails(kind) if email.state != State.CANCELLED
    )


def reply(sentinel, **reported):
    return Client().post(
        observatory_factories.get_sentinel_link(sentinel),
        {"point": Cycle.objects.first().pk} | reported,
        follow=True,
    )


def test_opening_link_records_nothing_and_second_answer_replaces_first(site):
    holder = observatory_factories.create_sentinel()
    deputy = observatory_factories.create_sentinel(holder.organisation, role="deputy")
    services.open_cycle()
    assert "Rien à signaler" in get_page_text(
        Client(), observatory_factories.get_sentinel_link(holder), {"rien": ""}
    )
    assert Answer.objects.get().answered_at is None
    assert "Ouvrez un thème" in reply(holder).text
    reply(holder, chirurgie="2", chirurgie_text="Bloc fermé")
    assert f"par {holder.person}" in get_page_text(Client(), observatory_factories.get_sentinel_link(deputy))
    reply(deputy, rien="", chirurgie="2")
    assert (Answer.objects.get().sentinel, Difficulty.objects.count()) == (deputy, 0)


def test_previous_difficulties_are_shown_even_after_unanswered_cycle(site):
    sentinel = observatory_factories.create_sentinel()
    observatory_factories.answer_survey(create_cycle(date(2027, 1, 4)), sentinel, chirurgie=2, domicile=1)
    Cycle.objects.update(closed_on=date(2027, 2, 1))
    stale = create_cycle(date(2027, 2, 1))
    services.open_cycle()
    assert "Chirurgie, signalé la dernière fois Toujours d’actualité ?" in get_page_text(
        Client(), observatory_factories.get_sentinel_link(sentinel)
    )
    assert "Cette enquête est terminée" in reply(sentinel, rien="", point=stale.pk).text
    assert "Indiquez si cette difficulté est résolue" in reply(sentinel, chirurgie="1").text
    reply(sentinel, chirurgie="1", domicile="0")
    assert [
        (theme["name"], theme["lasting"], theme["solved"])
        for theme in services.get_cycle_figures(Cycle.objects.first())["themes"]
    ] == [
        ("Chirurgie", 1, 0),
        ("Domicile et transports", 0, 1),
    ]


def test_text_about_a_patient_is_not_stored(site):
    sentinel = observatory_factories.create_sentinel()
    services.open_cycle()
    assert "le nom d’une personne" in reply(sentinel, autre="1", autre_text="Mme Durand attend").text
    assert not Difficulty.objects.exists()


def test_severe_difficulty_is_a_task_and_its_forwarding_is_shown(manager_client):
    sentinel = observatory_factories.create_sentinel()
    services.open_cycle()
    observatory_factories.answer_survey(Cycle.objects.get(), sentinel, radiotherapie=3)
    assert "Difficultés graves" in get_page_text(manager_client, "/admin/")
    Difficulty.objects.update(severity=0)
    data = {"authority": "inca", "on": "28/02/2027", "text": "Dit par téléphone."}
    cycle_url = Cycle.objects.get().get_backoffice_url()
    forward_url = reverse("difficulty:transmettre", args=[Difficulty.objects.get().pk])
    assert manager_client.post(forward_url, data).url == cycle_url
    assert "INCa, le 28/02/2027" in get_page_text(manager_client, cycle_url)
    page = get_page_text(manager_client, Difficulty.objects.get().get_backoffice_url())
    assert "Résolue (initialement signalée comme grave)" in page
    assert "Dit par téléphone" in page


def test_staff_record_phone_answers_of_non_respondents(manager_client):
    observatory_factories.create_sentinel()
    cycle = services.open_cycle()
    call = reverse("cycle:call", args=[Answer.objects.get().pk])
    manager_client.post(call, {"injoignable": ""})
    assert "Appel sans réponse le 1er mars" in get_page_text(manager_client, cycle.get_backoffice_url())
    manager_client.post(call, {"personnel": "1"})
    assert Answer.objects.get().noted_by.email == "rachid@reseau.invalid"


def test_departing_sentinel_names_successor_for_staff_to_record(manager_client):
    leaving = observatory_factories.create_sentinel()
    successor = factories.create_person(email="suivante@x.invalid")
    services.open_cycle()
    link = observatory_factories.get_sentinel_link(leaving)
    Client().post(f"{link}relais/", {"name": "Inès Suivante", "email": "suivante@x.invalid"})
    assert Client().get(link).status_code == 410
    assert written("left") == ["rachid"], "only the team is notified"
    handover_url = reverse("sentinel:relais", args=[leaving.pk])
    assert manager_client.get(handover_url).context["form"].initial["person"] == successor
    manager_client.post(
        handover_url, {"organisation": leaving.organisation_id, "person": successor.pk, "role": "holder"}
    )
    assert "suivante" in written("ask")
    assert not Sentinel.objects.exclude(successor_email="").exists()


def test_appointment_replaces_sentinel_and_vacancies_are_listed(manager_client):
    authorised = care_factories.create_facility(None, "ME025")
    at_home = care_factories.create_facility(type=OrganisationType.objects.get(code="had"))
    care_factories.create_facility()
    assert set(get_organisations_without_sentinel()) == {authorised, at_home}
    first, second = (
        services.appoint_sentinel(organisation=authorised, person=factories.create_person(), role="holder")
        for _ in "ab"
    )
    assert list(Sentinel.objects.in_office()) == [second]
    assert Client().get(observatory_factories.get_sentinel_link(first)).status_code == 410
    assert list(get_organisations_without_sentinel()) == [at_home]
    assert f"?structure={at_home.pk}" in manager_client.get(reverse("sentinel:index")).text


def test_crisis_starts_survey_immediately_then_every_15_days(site):
    (part,) = (candidate for candidate in crisis_kit.get_parts() if isinstance(candidate, SentinelsPart))
    observatory_factories.create_sentinel()
    assert "1 structure" in part.describe_announcement(Crisis(), None)[0]
    crisis = Crisis.objects.create(title="Crise", state="on", begun_at=factories.now())
    for _ in range(2):
        part.announce(crisis, None, None)
    assert (
        len(written("ask")),
        part.describe_announcement(crisis, None),
        services.get_next_opening_date(),
    ) == (
        1,
        [],
        on(16),
    )


def test_merging_duplicate_organisation_keeps_its_answer(site):
    survivor = observatory_factories.create_sentinel()
    absorbed = observatory_factories.create_sentinel(role="deputy")
    observatory_factories.answer_survey(services.open_cycle(), absorbed, chirurgie=1)
    merge(
        model="organisations.Organisation",
        survivor_id=survivor.organisation_id,
        absorbed_id=absorbed.organisation_id,
        user=None,
    )
    assert Difficulty.objects.get().answer == Answer.objects.get(organisation=survivor.organisation)


def test_lesson_has_due_date_and_owner_who_is_notified_and_reminded(manager_client, clock):
    data = {"kind": "failed", "title": "Trop tard", "finding": "Compté après coup.", "action": "Compter."}
    assert "un responsable et une échéance" in manager_client.post(reverse("lesson:add"), data).text
    manager_client.post(
        reverse("lesson:add"),
        data | {"responsible": factories.create_person(email="ines@x.invalid").pk, "due_on": "02/03/2027"},
    )
    send_lesson_reminders()
    assert written("lesson") == ["ines"]
    clock.move_to(care_factories.local_datetime(2027, 3, 3, 9).timestamp())
    for _ in range(2):
        send_lesson_reminders()
    assert written("lesson") == ["ines"] * 2


@pytest.mark.postgresql
@pytest.mark.django_db(transaction=True)
def test_concurrent_sentinel_appointments_are_serialized():
    ObservatorySettings.objects.create()

    def race():
        facility = care_factories.create_facility(department_id=None)
        people = [factories.create_person(), factories.create_person()]
        actions = [
            lambda person=person: services.appoint_sentinel(
                organisation=facility, person=person, role="holder"
            )
            for person in people
        ]
        return run_race(*actions, before=[(Sentinel, "save")])

    assert race() == ["done", "done"]
    with without_locks():
        assert race() != ["done", "done"]


def test_published_synthesis_names_nobody_and_closes_the_cycle(site, client):
    cycle = create_cycle()
    sentinel = observatory_factories.create_sentinel(care_factories.create_facility("Clinique Alpha"))
    observatory_factories.answer_survey(cycle, sentinel, chirurgie=2)
    for _ in range(2):
        cycle.answers.create(organisation=care_factories.create_facility(), answered_at=factories.now())
    services.publish_synthesis(cycle=cycle, text="Un bloc manque.")
    page = get_page_text(client, f"/observatoire/sentinelles/{cycle.pk}/")
    assert "Un bloc manque." in page
    assert "Clinique" not in page
    assert "Aucune enquête n’est en cours" in get_page_text(
        client, observatory_factories.get_sentinel_link(sentinel)
    )


def test_view_query_counts_are_independent_of_sentinel_count(manager_client):
    def add_rows():
        cycle.answers.create(organisation=observatory_factories.create_sentinel().organisation)
        sentinel = observatory_factories.create_sentinel()
        answer = cycle.answers.create(
            organisation=sentinel.organisation, sentinel=sentinel, answered_at=factories.now()
        )
        answer.difficulties.create(theme="chirurgie", severity=3, was_severe=True)
        care_factories.create_facility(None, "ME025")
        Lesson.objects.create(title="Constat", responsible=sentinel.person)

    cycle = create_cycle()
    names = ("sentinel:index", "difficulty:index", "lesson:index")
    assert (
        find_growing_pages(manager_client, [*map(reverse, names), cycle.get_backoffice_url()], add_rows) == []
    )
