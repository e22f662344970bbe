"""What must hold after each simulated month.

A check works out by itself what is expected, from the rows of the database, from what the site serves, and
from `memory.Memory`. It calls no rule or service of the product. Those of `agreement` only compare what the
site serves. The page cache is checked during the month, by `public_pages.watching()`.

Links, tasks and pages are samples. A check that stops on an error, even a refusal, is a violation. To add a
check, list it in `CHECKS`.
"""

from collections.abc import Callable

from benchmarks.years_drill.checks import documents, erasure, ledger, mail, public_pages, seats, tasks, votes
from benchmarks.years_drill.checks.agreement import activity, closed_years, figures, members, money, training
from benchmarks.years_drill.engine import Drill

CHECKS: list[Callable[[Drill], None]] = [
    public_pages.check_private_records,
    public_pages.check_private_files,
    public_pages.check_private_pages,
    public_pages.check_cited_documents,
    documents.check_documents,
    documents.check_copies,
    ledger.check_entries,
    ledger.check_bank,
    ledger.check_payments,
    seats.check_sessions,
    seats.check_tickets,
    seats.check_charges,
    seats.check_offices,
    money.check_documents_owed,
    money.check_customers,
    money.check_customers_total,
    money.check_dues_totals,
    money.check_dues_in_advance,
    money.check_lateness,
    members.check_members,
    training.check_seats_taken,
    training.check_orders,
    training.check_sponsors,
    activity.check_activity,
    closed_years.check_closed_years,
    figures.check_all_were_read,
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
