"""The monthly checks of `make drill-years` pass on a short life, and each fails on a planted fault.

The drill takes over the clock and the mail server, so this module runs again in a process of its own.
"""

import json
from pathlib import Path

import pytest

from benchmarks.years_drill.__main__ import Site

pytestmark = [pytest.mark.release, pytest.mark.slow]

EXPECTED = {
    "alter_invoice": ["invoice has changed"],
    "alter_certificate": ["certificate has changed"],
    "alter_minutes": ["copy of minutes has changed"],
    "reword_exported_entry": ["journal has changed"],
    "forget_signature": ["copy of minutes is gone"],
    "unbalance_entry": ["entry does not balance"],
    "lose_bank_line": ["ledger differs from the bank"],
    "lose_certificates": ["certificate cannot be downloaded"],
    "cancel_payments_without_entry": ["customers' account is wrong"],
    "record_payment_twice": ["payment recorded twice"],
    "record_too_many_outside_bookings": [],  # The control of the next one.
    "give_seat_that_is_booked_outside": ["session is oversold"],
    "oversell": ["session is oversold"],
    "oversell_ticket": ["ticket is oversold"],
    "forget_credit_note": ["seat is charged twice"],
    "seat_second_president": ["office has two holders"],
    "reverse_decision": ["decision cannot be recounted"],
    "lose_vote": ["decision cannot be recounted"],
    "elect_winner": [],  # The control of the next two.
    "elect_loser_too": ["decision cannot be recounted"],
    "elect_nobody": ["decision cannot be recounted"],
    "send_link_twice_after_unrelated_action": ["e-mail sent twice"],
    "send_invoices_again": ["e-mail sent twice"],
    "forget_opt_out": ["newsletter after opting out"],
    "mail_dead_link": ["link fails without saying why: wagtail.admin.views.home.default"],
    "mail_link_to_wrong_role": ["link is refused to its recipient: invoice:index"],
    "mail_link_to_home_page": ["link fails without saying why: wagtail_serve"],
    "copy_convocation_to_correspondent": ["correspondent can vote or sign"],
    "lose_attachment": ["attachment is lost"],
    "tell_former_follower": ["follower is wrongly told"],
    "publish_version_in_silence": ["follower is wrongly told"],
    "keep_erased_name": [
        "erased person remains in organisations_organisation",
        "erased person remains in the files of oubli",
    ],
    "add_dead_end_task": ["task leads to no action: Impasse"],
    "write_behind_the_cache": ["cached page is stale"],
    "lose_record_during_check": ["drill: DoesNotExist in tests/project/years_drill_faults.py, <lambda>()"],
    "publish_internal_note": ["private text is public"],
    "serve_invoices_to_visitors": ["private file is public"],
    "serve_collection_to_visitors": ["private file is public"],
    "serve_restricted_page_to_visitors": ["restricted page is public"],
    "serve_file_of_draft_to_visitors": ["unused file is public"],
    "publish_page_without_its_file": ["file of a public page is refused"],
    "unpublish_behind_the_cache": ["draft is public"],
}


def test_each_check_passes_on_a_sound_site_and_reports_its_planted_fault(tmp_path):
    site = Site(tmp_path, "")
    site.run("install")
    site.run(str(tmp_path / "result.json"), module=__name__)
    result = json.loads((tmp_path / "result.json").read_text())
    assert (result["violations"], result["skipped_steps"]) == ({}, {})
    assert {fault: reported for fault, (_, reported) in result["faults"].items()} == EXPECTED
    assert {check for check, _ in result["faults"].values()} >= set(result["checks"])


def live_and_plant_faults(output: Path) -> None:
    from benchmarks.years_drill.process import start_drill

    with start_drill(seed=1, months=1) as drill:
        from benchmarks.years_drill.checks import CHECKS
        from tests.project.years_drill_faults import plan_short_life, plant_faults

        plan_short_life(drill)
        drill.live(CHECKS)
        result = drill.get_result() | {"checks": [check.__name__ for check in CHECKS]}
        output.write_text(json.dumps(result | {"faults": plant_faults(drill)}))


if __name__ == "__main__":
    import sys

    live_and_plant_faults(Path(sys.argv[1]))
