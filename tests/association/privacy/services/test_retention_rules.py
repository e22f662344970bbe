"""Each retention rule purges the rows just past its period, and keeps those just inside it or still in use.

A new rule needs a line here or, in a module of cases, a function decorated with `@case`.
"""

import pytest

from cms.privacy.retention import get_retention_rules
from tests.association.privacy.services import association_retention_cases, other_retention_cases  # noqa: F401 (they add their cases)
from tests.association.privacy.services.factories import (
    DAY,
    MINUTE,
    assert_deleted,
    assert_stored,
    assert_unchanged,
)
from tests.association.privacy.services.retention import CASES, Bounds, add_simple_case

RULES = {rule.code: rule for rule in get_retention_rules()}


def test_every_retention_rule_has_a_case():
    assert CASES.keys() == RULES.keys()


@pytest.mark.parametrize("code", RULES)
def test_rule_purges_expired_rows_and_keeps_the_others(code, now):
    rule = RULES[code]
    (period, build) = CASES[code]
    start = now - period
    rows = build(Bounds(start - MINUTE, start + MINUTE, start.date() - DAY, start.date()))
    assert type(rows.expired[0]) in map(type, rows.kept), "a case has a row on each side"
    cutoff = rule.cutoff(now, rule.default)

    assert sorted(row.pk for row in rule.find_expired(cutoff)) == sorted(row.pk for row in rows.expired)
    with assert_unchanged(*rows.kept):
        assert rule.purge_rows(rule.find_expired(cutoff)) == len(rows.expired)

    for row in rows.expired:
        if rows.anonymised:
            assert_stored(row, **rows.anonymised)
        else:
            assert_deleted(row)
    assert_deleted(*rows.also_deleted)
    assert not rule.find_expired(cutoff).exists(), "a second purge has nothing to do"


add_simple_case("backoffice.security_events", "security.SecurityEvent", "created_at", months=12)
add_simple_case("finance.bank_lines", "finance.BankLine", "booked_on", years=3)
add_simple_case("governance.agendadocument.removed", "governance.AgendaDocument", "removed_at", days=30)
add_simple_case("governance.agendaitem.removed", "governance.AgendaItem", "removed_at", days=30)
add_simple_case("groups.groupdocument.removed", "groups.GroupDocument", "removed_at", days=30)
add_simple_case("groups.join_requests", "groups.JoinRequest", "created_at", months=6)
add_simple_case("groups.unconfirmed_requests", "groups.JoinRequest", "created_at", days=7)
add_simple_case("knowledge.feedback", "knowledge.GuidelineFeedback", "received_at", years=2)
add_simple_case("knowledge.followers", "knowledge.Follower", "withdrawn_at", years=2)
add_simple_case("knowledge.versions", "knowledge.DocumentVersion", "replaced_at", years=5)
add_simple_case("pages.forms", "wagtailforms.FormSubmission", "submit_time", months=12)
add_simple_case("people.interest_declarations", "people.InterestDeclaration", "valid_until", years=10)
add_simple_case("people.invitations", "people.Invitation", "invited_at", months=6)
add_simple_case("sessions.sessions", "sessions.Session", "expire_date", days=1)
add_simple_case("sessions.visits", "usersessions.UserSession", "last_seen_at", days=30)
