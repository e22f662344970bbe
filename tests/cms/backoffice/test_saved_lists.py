"""Tests of the lists that staff save for themselves or for the team."""

import pytest
from django.urls import reverse

from association.questions.question import Condition, Group, dump_question
from cms.backoffice.models import SavedList
from cms.backoffice.roles import Role
from cms.backoffice.saved_lists import services, uses
from cms.backoffice.saved_lists.opening import open_list
from cms.core.errors import BusinessRuleError
from cms.ops.full_export import tables
from tests.effects import record_effects
from tests.factories import PersonFactory

pytestmark = pytest.mark.django_db


@pytest.fixture
def author(create_staff_user):
    return create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)


@pytest.fixture
def colleague(create_staff_user):
    return create_staff_user(Role.TRAINING_MANAGER)


def save(user, name="Roux", is_shared=True, **parameters):
    parameters = parameters or {"q": ["roux"]}
    return services.create_list(
        list_name="person", name=name, parameters=parameters, is_shared=is_shared, user=user
    )


def test_list_is_saved_replaced_shared_and_deleted_without_any_email(author, colleague):
    roux = PersonFactory(last_name="Roux")
    blanc = PersonFactory(last_name="Blanc")
    with record_effects() as effects:
        saved = save(author, is_shared=False)
        assert list(open_list(saved, author).get_queryset()) == [roux]
        assert not SavedList.objects.visible_to(colleague).filter(pk=saved.pk).exists()

        services.edit_list(saved_list=saved, name="Blanc", is_shared=True, user=author)
        services.replace_list(saved_list=saved, parameters={"q": ["blanc"]}, user=colleague)
        stored = SavedList.objects.visible_to(colleague).get(pk=saved.pk)
        assert (stored.name, stored.user, stored.changed_by) == ("Blanc", None, colleague)
        assert list(open_list(stored, author).get_queryset()) == [blanc]

        services.delete_list(saved_list=saved, user=author)
    assert not SavedList.objects.filter(pk=saved.pk).exists()
    assert (effects.actions, effects.emails) == ([], [])


def test_private_list_is_changed_only_by_its_owner(author, colleague):
    with pytest.raises(BusinessRuleError, match="privée"):
        services.delete_list(saved_list=save(author, is_shared=False), user=colleague)


def test_team_list_is_changed_only_by_those_who_open_its_screen(author, create_staff_user):
    with pytest.raises(BusinessRuleError, match="Vos rôles"):
        services.delete_list(saved_list=save(author), user=create_staff_user(Role.COMMUNICATION_OFFICER))


def test_team_list_gives_a_colleague_nothing_that_their_role_may_not_read(author, colleague):
    PersonFactory()
    saved = save(
        author, question=[dump_question(Group([Condition("interest_declaration", is_negated=True)]))]
    )
    assert open_list(saved, author).get_queryset().exists()
    with pytest.raises(BusinessRuleError, match="Vos rôles ne permettent pas de lire"):
        open_list(saved, colleague)


def test_list_that_would_show_nobody_or_whose_name_is_taken_is_not_saved(author, colleague):
    save(author)
    with pytest.raises(BusinessRuleError, match="déjà"):
        save(colleague)
    with pytest.raises(BusinessRuleError, match="n’existe plus"):
        save(author, "Autre", colour=["red"])


def test_list_in_use_stays_shared_and_is_changed_only_with_the_permission(author, colleague, monkeypatch):
    saved = save(author)
    monkeypatch.setattr(uses, "_finders", [lambda _: [uses.ListUse("un envoi", "people.change_person")]])
    with pytest.raises(BusinessRuleError, match="un autre nom"):
        services.replace_list(saved_list=saved, parameters={}, user=colleague)
    with pytest.raises(BusinessRuleError, match="un envoi"):
        services.edit_list(saved_list=saved, name="Roux", is_shared=False, user=author)
    with pytest.raises(BusinessRuleError, match="un envoi"):
        services.delete_list(saved_list=saved, user=author)
    assert services.replace_list(saved_list=saved, parameters={}, user=author).parameters == {}


def test_menu_replaces_a_list_only_once_confirmed(client, author, colleague):
    saved = save(colleague)
    save(colleague, "Secret", is_shared=False)
    client.force_login(author)
    url = reverse("saved_list_add", args=["person"])
    data = {"name": "Roux", "query": "q=blanc"}

    box = f"replaces_{saved.pk}"
    assert f'name="{box}"' in client.post(url, data).text
    saved.refresh_from_db()
    assert saved.parameters == {"q": ["roux"]}

    page = client.post(url, data | {box: "on"}, follow=True).text
    assert f'href="{reverse("person:index")}?q=blanc"' in page
    assert "Secret" not in page


def test_list_of_an_unknown_screen_or_with_nul_is_not_saved(client, author):
    client.force_login(author)
    assert client.post(reverse("saved_list_add", args=["x"]), {"name": "x"}).status_code == 404
    for query in ("q=%00", "q=%%0000", "%00=a"):
        client.post(reverse("saved_list_add", args=["person"]), {"name": "x", "query": query})
    assert not SavedList.objects.filter(name="x").exists()


def test_full_export_has_the_lists_of_the_team_and_no_private_one(author):
    shared = save(author)
    private = save(author, "Secret", is_shared=False)
    assert SavedList in tables.get_exported_models()
    assert list(tables.get_exported_rows(SavedList).filter(pk__in=[shared.pk, private.pk])) == [shared]
