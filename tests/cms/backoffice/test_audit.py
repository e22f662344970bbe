"""The audit log: content, display and immutability."""

from importlib import import_module

import pytest
from django.apps import apps
from django.core.exceptions import ValidationError
from django.db import models
from django.urls import reverse
from wagtail.log_actions import LogContext
from wagtail.log_actions import registry as log_registry
from wagtail.models import Page

from association.organisations.models import Organisation, Partnership
from cms.backoffice.roles import Role
from cms.core import audit
from cms.core.dated import today
from cms.core.models import AuditEntry, ImmutableAuditLogError
from tests.factories import OrganisationFactory, UserFactory, create_candidate, create_person
from tests.packages import is_ours
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def entry():
    organisation = OrganisationFactory(display_name="Clinique des Tilleuls")
    changes = {"city": ["Toulouse", "Blagnac"]}
    return audit.record(organisation, "backoffice.edit", changes=changes)


def test_an_entry_keeps_the_field_names_apart_from_the_values(entry):
    entry.refresh_from_db()
    assert entry.data == {"fields": ["city"]}
    assert entry.values == {"city": ["Toulouse", "Blagnac"]}
    assert "Blagnac" not in str(entry.data)


def test_entry_is_attributed_to_signed_in_user():
    user = UserFactory()
    with LogContext(user=user):
        assert audit.record(OrganisationFactory(), "backoffice.edit").user == user


def test_an_undeclared_action_is_refused():
    with pytest.raises(ValidationError):
        audit.record(OrganisationFactory(), "membership.invented")


def test_an_entry_is_never_rewritten(entry):
    entry.label = "autre chose"
    with pytest.raises(ImmutableAuditLogError):
        entry.save()
    with pytest.raises(ImmutableAuditLogError):
        AuditEntry.objects.update(label="autre chose")


def test_an_entry_is_never_removed(entry):
    with pytest.raises(ImmutableAuditLogError):
        entry.delete()
    with pytest.raises(ImmutableAuditLogError):
        AuditEntry.objects.filter(pk=entry.pk).delete()
    assert AuditEntry.objects.filter(pk=entry.pk).exists()


def test_erasure_clears_values_and_name_and_keeps_action(entry):
    organisation = Organisation.objects.get()
    assert audit.erase_values(organisation) == 1
    erased = AuditEntry.objects.get(pk=entry.pk)
    assert erased.values is None
    assert "Tilleuls" not in erased.label
    assert erased.data == {"fields": ["city"]}
    assert erased.timestamp == entry.timestamp


def test_history_shows_old_and_new_values_in_french(staff_client):
    partnership = Partnership.objects.create(
        organisation=OrganisationFactory(), kind="other", start_on=today()
    )
    changes = {"kind": ["network", "other"], "start_on": [None, "2024-03-01"]}
    audit.record(partnership, "backoffice.edit", changes=changes)
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    page = client.get(reverse("partnership:history", args=[partnership.pk])).text
    assert "nature : Autre réseau → Autre" in page
    assert "depuis le : 01/03/2024" in page


def test_site_history_links_to_records_and_hides_values(client):
    client.force_login(UserFactory(is_superuser=True))
    membership = create_candidate()
    audit.record(membership.organisation, "backoffice.edit", changes={"city": ["Toulouse", "Blagnac"]})
    page = client.get(reverse("wagtailadmin_reports:site_history")).text
    assert "commune" in page
    assert "Blagnac" not in page, "who reads it may have no right to the record"
    assert reverse("membership:inspect", args=[membership.pk]) in page
    assert reverse("organisation:edit", args=[membership.organisation.pk]) in page


def test_interest_declaration_access_log_requires_permission(create_staff_user):
    consulted = create_person()
    access_entry = audit.record(consulted, "people.read_interests", user=UserFactory())
    viewable_entries = AuditEntry.objects.viewable_by_user  # The queryset of the site history report.
    assert list(viewable_entries(create_staff_user(Role.GOVERNANCE_SECRETARY))) == [access_entry]
    assert not viewable_entries(create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)).exists()


#: Apps whose tables hold computed data or files that nobody edits.
WITHOUT_RECORDS = {"documents", "full_export", "jobs", "links", "search"}


def test_project_models_other_than_pages_use_the_audit_log():
    for model in apps.get_models():
        if (
            not is_ours(model)
            or issubclass(model, (Page, AuditEntry))
            or model._meta.app_label in WITHOUT_RECORDS
        ):
            continue
        assert log_registry.get_log_model_for_model(model) is AuditEntry, model


def test_every_declared_action_belongs_to_an_app_and_has_a_label():
    labels = {config.label for config in apps.get_app_configs()}
    for action, label in audit.declared_actions.items():
        assert action.split(".")[0] in labels, action
        assert label


def test_objects_are_converted_to_strings_for_the_log():
    organisation = OrganisationFactory(display_name="Clinique des Tilleuls")
    assert audit.to_log_value(organisation) == "Clinique des Tilleuls"
    assert audit.to_log_value([organisation, None]) == ["Clinique des Tilleuls", None]
    assert isinstance(audit.to_log_value(models.Q()), str)


def test_upgrade_keeps_the_french_labels_of_an_action_that_nothing_records(entry):
    values = {"kind": [None, "tool"], "delivered_on": [None, "2026-12-30"]}
    rows = AuditEntry._base_manager.filter(pk=entry.pk)
    rows.update(action="groups.deliver", data={"fields": list(values)}, values=values)
    import_module("cms.core.migrations.0003_label_retired_actions").label_entries(apps, None)
    converted = rows.get()
    converted.shows_values = True
    assert converted.message == "Livrable livré – livrable : Outil pratique ; livré le : 30/12/2026"
    assert converted.data["action"] == "groups.deliver"
