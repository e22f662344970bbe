"""What must hold after each simulated month.

A check works out by itself what is expected, from the rows of the database, from what the site serves, and
from `memory.Memory`. It calls no rule or service of the product. The page cache is checked during the month,
by `public_pages.watching()`.

Links, tasks and pages are samples. A check that stops on an error, even a refusal, is a violation. To add a
check, list it in `CHECKS`.
"""

from collections.abc import Callable

from benchmarks.years_drill.checks import documents, erasure, ledger, mail, public_pages, seats, tasks, votes
from benchmarks.years_drill.engine import Drill

CHECKS: list[Callable[[Drill], None]] = [
    public_pages.check_private_records,
    public_pages.check_private_files,
    public_pages.check_private_pages,
    public_pages.check_cited_documents,
    documents.check_documents,
    ledger.check_entries,
    ledger.check_bank,
    ledger.check_payments,
    seats.check_sessions,
    seats.check_tickets,
    seats.check_charges,
    seats.check_offices,
    votes.check_decisions,
    mail.check_duplicates,
    mail.check_opt_outs,
    mail.check_copies,
    mail.check_attachments,
    mail.check_followers,
    mail.check_links,
    erasure.check_erased_people,
    tasks.check_tasks,
]
