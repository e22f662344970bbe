"""Tests of the actions that the page explorer offers to each role."""

from django.urls import reverse

from cms.backoffice.roles import Role


def test_history_is_offered_only_to_users_who_may_open_it(client, site, create_staff_user):
    history_url = reverse("wagtailadmin_pages:history", args=[site.about.pk])
    for role, is_allowed in ((Role.EDITOR_IN_CHIEF, True), (Role.TRAINING_MANAGER, False)):
        user = create_staff_user(role)
        client.force_login(user)
        assert site.about.permissions_for_user(user).can_view_revisions() is is_allowed
        assert (client.get(history_url).status_code == 200) is is_allowed
