"""Tests that a network adapts Maillage from a folder outside the checkout (docs/customisation.md)."""

import shutil
from subprocess import PIPE, STDOUT

import pytest
from django.core.exceptions import ImproperlyConfigured
from wagtail.models import GroupCollectionPermission

from association.privacy.checks import check_personal_data
from cms.backoffice import roles
from cms.backoffice.checks import check_added_apps_have_a_role
from cms.privacy import table_policies
from cms.settings.local_folder import find_overrides, load_local_settings
from tests import scratch

RECEIPT = """#import "/cms/documents/letterhead.typ": letter
#show: letter.with(title: "Reçu")
#image("/logo.svg", alt: "Logo")
"""


@pytest.mark.slow
@pytest.mark.real_clock
@pytest.mark.both_databases
def test_example_gets_pages_overrides_menu_permissions_merge_export_and_erasure(db, settings, tmp_path):
    folder = shutil.copytree(settings.BASE_DIR / "examples/local", tmp_path / "local")
    app_templates = folder / "apps/loans/templates"
    (folder / "templates/components").rename(app_templates / "components")  # An app can hold the footer too.
    (app_templates / "loans/receipt.typ").write_text(RECEIPT)
    shutil.copy(settings.BASE_DIR / "static/img/logo.svg", folder / "templates")
    script = "import django; django.setup(); from tests.project.local_example import main; main()"
    with scratch.copied_database(tmp_path) as url:
        env = scratch.build_environment(
            tmp_path, url, LOCAL_DIR=str(folder), TIME_ZONE="America/Martinique", ALLOWED_HOSTS="testserver"
        )
        process = scratch.start_python("-c", script, env=env, stdout=PIPE, stderr=STDOUT, text=True)
        output, _ = process.communicate()
    assert process.returncode == 0, output


def test_missing_folder_is_refused(tmp_path):
    with pytest.raises(ImproperlyConfigured, match="n’est pas un dossier"):
        load_local_settings(tmp_path / "missing")


def test_folder_comes_before_its_installed_apps_and_other_apps_are_ignored(tmp_path):
    folders = [tmp_path / name for name in ("static", "apps/loans/static", "apps/unused/static")]
    for folder in folders:
        folder.mkdir(parents=True)
    assert find_overrides(tmp_path, "static", ["wagtail", "loans.apps.LoansConfig"]) == folders[:2]


def treat_as_added(settings, *packages):
    settings.SHIPPED_APPS = [app for app in settings.SHIPPED_APPS if not app.startswith(packages)]


def test_added_app_without_a_role_is_reported(settings):
    assert check_added_apps_have_a_role(None) == []
    treat_as_added(settings, "taggit", "steering", "modelcluster")
    assert [warning.obj for warning in check_added_apps_have_a_role(None)] == ["taggit"]


@pytest.mark.parametrize(
    ("model", "options", "message"),
    [
        ("people.Missing", {}, "'Missing' model"),
        ("people.Consent", {"person": ("owner",)}, "'owner'"),
        ("people.Consent", {"texts": ("purpose",)}, "not listed in `person`"),
        ("people.Specialty", {}, "whose rows"),
    ],
)
def test_declaration_that_would_miss_rows_is_reported(settings, monkeypatch, model, options, message):
    treat_as_added(settings, "association.people")
    policy = table_policies.TablePolicy(model, "…", "…", "…", table_policies.Erasure.DELETE, **options)
    monkeypatch.setitem(table_policies._policies, model.lower(), policy)
    [error] = [error for error in check_personal_data(None) if error.obj == model]
    assert message in error.msg


def test_permission_of_add_on_can_be_granted_on_collections(db, monkeypatch):
    role = roles.Role.ACCOUNTANT
    monkeypatch.setitem(roles._granted, role, set())
    monkeypatch.setattr(roles, "_collection_permissions", set())
    roles.grant_on_collections(role, "taggit.add_tag")
    roles.sync_roles()
    assert GroupCollectionPermission.objects.get(group__name=role.label).permission.codename == "add_tag"
