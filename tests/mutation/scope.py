"""The code in which a one-line mistake leaks or loses data, oversells a session, or miscounts money or votes.

`make test` must catch a change to any of it, and `make test-mutants` measures whether it does.
"""

#: {area: entries}. An entry is a glob of modules, or "glob::pattern" for the functions whose qualified name
#: matches the pattern. A lambda at the top of a module is named after its keyword, as `find_expired`.
SCOPE = {
    "visibility": (
        "**/*.py::*QuerySet.*",
        "association/groups/espace/pages.py::get_accessible_*",
        "association/groups/permissions.py",
        "association/people/rules/staff_ranks.py",
        "association/people/services/staff.py::*check_*",
        "cms/site/pages/blocks/sections.py::filter_visible_links",
        "cms/site/pages/image_serving.py::_can_view_image",
        "cms/site/pages/models/alert.py::*.is_visible_at",
        "training/catalogue/backoffice/event_scope.py",
        "training/charter/public.py::*.get_accessible_declarations",
    ),
    "erasure": (
        "**/personal_data.py::active_filter",
        "**/personal_data.py::anonymi[sz]e_*",
        "**/personal_data.py::erase*",
        "**/personal_data.py::*expired*",
        "**/personal_data.py::purge*",
        "**/*.py::delete_expired_*",
        "**/*.py::delete_old_*",
        "**/*.py::purge_*",
        "association/finance/services/deletion.py",
        "association/privacy/services/erasure.py",
        "association/privacy/services/former_contacts.py",
        "association/privacy/services/inactivity.py",
        "association/privacy/services/purge.py",
        "cms/privacy/retention.py",
        "cms/privacy/table_policies.py::TablePolicy.*",
        "cms/privacy/table_policies.py::active_until",
    ),
    "seats": (
        "training/registration/rules/seats.py",
        "training/registration/services/seat_assignment.py",
        "training/registration/services/seats.py",
        "training/registration/services/waiting_list.py",
    ),
    "audiences": (
        "newsletter/audiences/rules.py",
        "newsletter/audiences/services/recipients.py",
        "newsletter/audiences/services/suppression_list.py",
    ),
    "money": (
        "association/finance/bank/rules.py",
        "association/finance/rules.py",
        "association/membership/dues/rules.py",
        "training/billing/rules.py",
    ),
    "votes": (
        "association/governance/meetings/rules/proxies.py",
        "association/governance/meetings/rules/quorum.py",
        "association/governance/votes/rules/elect*.py",
        "association/governance/votes/rules/majorities.py",
        "association/governance/votes/rules/seat_allocation.py",
        "association/governance/votes/rules/secrecy.py",
        "association/governance/votes/rules/tallies.py",
    ),
}
