"""The upgrade that makes issued documents of the signed minutes."""

from importlib import import_module

import pytest
from django.core.files.base import ContentFile
from django.core.files.storage import storages

from association.governance.meetings.document_kinds import MINUTES
from association.governance.register.services import add_register_entry, verify_register
from cms.documents.services import get_versions
from tests.association.governance.meetings.scenes import (
    add_signatures,
    create_drafted_meeting,
    read_file,
    reload,
)
from tests.migration_rows import restore_column

NAME = "0031_issue_signed_minutes"
CONTENT = b"%PDF-1.7 drafted"


@pytest.mark.slow
def test_signed_sealed_and_replaced_minutes_are_issued_with_their_files_and_the_others_wait(board):
    def create(**fields):
        return create_drafted_meeting(board.body, chair="Alix Petit", secretary="Alix Roux", **fields)

    unsigned = create()
    half_signed = add_signatures(create(), "minutes")
    signed = add_signatures(create())
    on_paper = create(signed_hash="scan")
    of_one_signer = add_signatures(create(minutes_hash=""), "minutes")
    type(of_one_signer).objects.filter(pk=of_one_signer.pk).update(signed_hash="first wording")
    sealed = create(state="approved", minutes_version=2)
    add_register_entry(sealed, CONTENT)
    sealed.replaced_minutes.create(version=1, reason="un oubli")
    restore_column("governance", NAME, "governance_approval", "requested_at", "timestamp")
    apps = restore_column("governance", NAME, "governance_replacedminutes", "file")
    former = storages["private"].save("governance/minutes/v1.pdf", ContentFile(b"v1"))
    apps.get_model("governance", "ReplacedMinutes").objects.update(file=former)

    import_module(f"association.governance.migrations.{NAME}").issue_signed_minutes(apps, None)

    meetings = [reload(row) for row in (unsigned, half_signed, signed, on_paper, of_one_signer, sealed)]
    assert [read_file(row.minutes) for row in meetings] == [CONTENT] * 6
    assert [len(get_versions(MINUTES, row)) for row in meetings] == [0, 0, 1, 1, 1, 2]
    assert [row.has_all_signatures for row in meetings[:5]] == [False, False, True, True, True]
    assert get_versions(MINUTES, sealed)[0].read() == b"v1"
    assert verify_register(board.body) is None
