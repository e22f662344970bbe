"""The table of modules, and how their switches are read."""

from pkgutil import resolve_name

import pytest
from django.contrib.auth.models import Permission

from association.membership.models import Due, Membership
from cms.core import modules
from cms.core.modules import Module
from cms.mail import kinds
from observatory.models import Indicator
from steering.models import PublicationSchedule, WatchItem
from tests.factories import UserFactory
from training.billing.models import BillingDocument
from training.catalogue.models import Course


def test_tables_name_existing_code_and_emails():
    assert set(modules.PACKAGES) == set(modules.DESCRIPTIONS) == set(Module)
    for paths in (*modules.PACKAGES.values(), modules.ALWAYS_ON):
        for path in paths:
            resolve_name(path)
    codes = {code for code, _ in kinds.choices()}
    prefixes = {prefix for prefixes in modules.MAIL_KINDS.values() for prefix in prefixes}
    assert prefixes <= codes | {code.partition(".")[0] for code in codes}


@pytest.mark.parametrize(
    ("model", "expected"),
    [
        (Membership, ()),
        (Due, (Module.BILLING,)),
        (Course, (Module.TRAINING,)),
        (BillingDocument, (Module.TRAINING, Module.BILLING)),
        (WatchItem, (Module.WATCH,)),
        (PublicationSchedule, (Module.EDITORIAL_CALENDAR,)),
    ],
)
def test_model_and_instance_belong_to_modules_of_their_package(model, expected):
    assert modules.get_modules(model) == modules.get_modules(model()) == expected


def test_new_site_has_only_registers_off(disable_modules):
    assert modules.get_disabled_modules() == modules.REGISTERS


def test_module_is_off_with_the_one_it_requires(disable_modules):
    disable_modules(Module.TRAINING)
    assert modules.get_disabled_modules() == {Module.TRAINING, Module.QUALIOPI}


def test_superuser_loses_exactly_the_permissions_of_modules_that_are_off(disable_modules):
    superuser = UserFactory(is_superuser=True)
    disable_modules(Module.GROUPS)
    names = [".".join(row) for row in Permission.objects.values_list("content_type__app_label", "codename")]
    denied = [name for name in names if not superuser.has_perm(name)]
    assert "groups.report_workinggroup" in denied
    assert denied == [name for name in names if name.startswith("groups.")]


def test_request_reads_switches_once(disable_modules, rf, django_assert_num_queries):
    disable_modules()  # An uncommitted write bypasses the cache of the process.
    middleware = modules.ModuleMiddleware(lambda request: [modules.is_available(Due) for _ in range(3)])
    with django_assert_num_queries(1):
        assert middleware(rf.get("/")) == [True] * 3


@pytest.mark.django_db(transaction=True)
def test_process_keeps_switches_until_a_write_is_committed(disable_modules, django_assert_num_queries):
    disable_modules()
    assert modules.is_available(Due)
    with django_assert_num_queries(0):
        assert modules.is_available(Due)
    modules.ModuleSwitch.objects.filter(module=Module.BILLING).update(is_enabled=False)
    assert not modules.is_available(Due)


def test_modules_to_enable_include_the_required_ones(disable_modules):
    disable_modules(Module.DIRECTORIES)
    assert modules.describe_modules_to_enable(Course) == ""
    assert modules.describe_modules_to_enable(Course, Indicator).endswith(
        "les modules « Annuaires de soins » et « Observatoire »."
    )
