"""The journals of an older version, which name tables and columns that no longer exist."""

import pytest

from association.privacy.services.remaining_mentions import load_remaining_mentions
from cms.backoffice.trash.services import restore_nulled_foreign_keys
from tests import factories
from tests.steering.factories import create_project

pytestmark = pytest.mark.django_db


def test_erasure_report_leaves_out_removed_tables_and_columns():
    entry = {"fields": ["notes", "removed"], "number": 1, "keys": []}
    results = {"steering.Disclosure": entry, "steering.Project": entry | {"fields": ["removed"]}}
    [mention] = load_remaining_mentions(results | {"organisations.Organisation": entry})
    assert (mention.model.__name__, len(mention.fields)) == ("Organisation", 1)


def test_restoring_from_the_trash_skips_removed_links_and_restores_the_others():
    record = create_project(lead=None)
    lead = factories.create_person()
    pairs = [[record.pk, lead.pk]]
    removed = [["steering.disclosure", "project", pairs], ["steering.watchitem", "issue", pairs]]
    restore_nulled_foreign_keys([*removed, ["steering.project", "lead", pairs]])
    record.refresh_from_db()
    assert record.lead == lead
