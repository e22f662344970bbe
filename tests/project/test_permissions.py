"""Tests of every URL, requested as each role, against permissions.tsv.

A URL missing from the table fails. After a change, `make permissions` regenerates the table; review its diff
as you would review code.
"""

import os
from collections import Counter
from contextlib import nullcontext
from pathlib import Path

import pytest

from tests.factories import UserFactory
from tests.project.crawl import (
    CRAWLERS_BY_METHOD,
    check_get,
    crawl,
    differences,
    iter_crawl_targets,
)
from tests.project.routes import get_routes
from tests.project.visitors import (
    ALLOWED,
    DENIED,
    ERROR,
    LOGIN,
    METHOD,
    MISSING,
    Visitor,
    share_cached_values,
)

TABLE = Path(__file__).with_name("permissions.tsv")
#: The crawl is split into parts so that parallel processes can share it.
PARTS = 3

#: URLs where even a superuser gets a 404, with the reason.
NOT_THERE = {
    "/admin/.*/": "catches what is no address of the back office",
    "/admin/actions/<int:pk>/": "wants a run of one’s own",
    "/admin/actions/<int:pk>/fichier/": "wants a run of one’s own",
    "/admin/api/": "what Wagtail's own screens ask has addresses below it",
    "/api/v2/documents/find/": "wants a search",
    "/api/v2/images/find/": "wants a search",
    "/api/v2/pages/find/": "wants a search",
    "/admin/block-preview/": "wants the name of a block",
    "/admin/bulk/<str:app_label>/<str:model_name>/<str:action>/": "wants a selection",
    "/admin/images/<int:image_id>/generate_url/": "images at any size are not served",
    "/admin/images/<int:image_id>/generate_url/output/": "images at any size are not served",
    "/admin/pages/<int:page_id>/convert_alias/": "the page is not an alias",
    "/admin/password_reset/": "passwords are reset at /compte/",
    "/admin/password_reset/complete/": "passwords are reset at /compte/",
    "/admin/password_reset/confirm/<uidb64>/<token>/": "passwords are reset at /compte/",
    "/admin/password_reset/done/": "passwords are reset at /compte/",
    "/admin/seances/<int:pk>/note/": "wants an item of the agenda",
    "/admin/seances/<int:pk>/pouvoir/": "wants a member of the roll",
    "/admin/seances/<int:pk>/pouvoirs/": "wants a member who carries proxies",
    "/admin/settings/<slug:app_name>/<slug:model_name>/<int:pk>/preview/": "these settings have no preview",
    "/compte/confirm-email/<key>/": "wants the key of a message",
    "/compte/oidc/<slug:provider_id>/login/": "Pro Santé Connect is not set up here",
    "/compte/oidc/<slug:provider_id>/login/callback/": "Pro Santé Connect is not set up here",
    "/compte/second-facteur/recovery-codes/": "wants codes made before",
    "/compte/second-facteur/recovery-codes/download/": "wants codes made before",
    "/compte/second-facteur/totp/deactivate/": "wants an application set up before",
    "/compte/second-facteur/webauthn/keys/<int:pk>/edit/": "wants a key of one’s own",
    "/compte/second-facteur/webauthn/keys/<int:pk>/remove/": "wants a key of one’s own",
    "/espace/activite/": "wants a board of one’s own",
    "/espace/activite/compteur/": "wants a board of one’s own",
    "/espace/activite/deposer/": "wants a board of one’s own",
    "/espace/besoins/": "wants an organisation one speaks for",
    "/espace/formation/<int:pk>/": "wants a registration of one’s own",
    "/espace/formation/<int:pk>/certificat.pdf": "wants a registration of one’s own",
    "/espace/rcp/<int:pk>/": "wants a board of one’s own",
    "/espace/rcp/<int:pk>/bilan/": "wants a board of one’s own",
    "/espace/rcp/<int:pk>/dates/<slug:action>/": "wants a board of one’s own",
    "/espace/rcp/<int:pk>/modifier/": "wants a board of one’s own",
    "/espace/rcp/<int:pk>/retirer/": "wants a board of one’s own",
    "/espace/rcp/nouvelle/": "wants a facility one keeps the boards of",
    "/lettre/avis/": "no relay is set up here",
    "/presence/code/<str:code>/": "wants the telephone of whoever runs the session",
}
#: URLs under /admin/ that are open to anyone: sign-in, icons, translations and the catch-all.
OPEN_IN_ADMIN = ("/admin/login/", "/admin/logout/", "/admin/sprite/", "/admin/jsi18n/", "/admin/.*/")
#: Wagtail views that crash when a POST lacks their form fields, which never happens from a browser.
BREAKS_ON_JUNK = {"/admin/choose-external-link/", "/admin/failwhale/"}

HEADER = f"""# Who may open what. One line an address and method, one column a visitor.
# {ALLOWED} allowed   {LOGIN} sent to the sign-in page   {DENIED} refused
# {METHOD} method not allowed   {MISSING} not there for them
# Written by `make permissions`, checked by tests/project/test_permissions.py: read its differences.
"""


def read_table():
    rows = [line.split("\t") for line in TABLE.read_text().splitlines() if line and not line.startswith("#")]
    header = rows[0][2:]
    return {
        (row[0].strip(), row[1]): dict(zip(header, map(str.strip, row[2:]), strict=True)) for row in rows[1:]
    }


def write_table(results):
    """Update the table with the crawl results and drop the URLs that no longer exist."""
    present = {line.label for line in iter_crawl_targets()}
    table = {key: marks for key, marks in read_table().items() if key[0] in present} | results
    width = max(len(label) for label, _ in table)
    visitors = list(next(iter(results.values())))
    rows = ["\t".join(["address".ljust(width), "method", *visitors])]
    for (label, method), marks in sorted(table.items()):
        cells = [marks[visitor_name].ljust(len(visitor_name)) for visitor_name in visitors]
        rows.append("\t".join([label.ljust(width), method, *cells]).rstrip())
    TABLE.write_text(HEADER + "\n".join(rows) + "\n")


def test_every_url_is_in_permission_table(sample_data):
    table = read_table()
    table_labels = {label for label, _ in table}
    url_labels = {line.label for line in iter_crawl_targets()}
    assert not url_labels - table_labels, (
        "Addresses nobody classified: run `make permissions` and read what it adds."
    )
    assert not table_labels - url_labels, "The table names addresses that are gone: run `make permissions`."


def test_only_expected_url_patterns_are_duplicated():
    pattern_counts = Counter(route.pattern for route in get_routes())
    # Some URLs are deliberately shadowed. Our redirects to the single sign-in page precede Wagtail's forms,
    # and our lookup of a replaced document precedes Wagtail's. The allauth pages for e-mail addresses,
    # recovery codes and password reset are wrapped by ours, and rate limiting precedes Wagtail's
    # shared-password views. Some admin views are replaced by subclasses or wrappers.
    duplicated = [pattern for pattern, times in pattern_counts.items() if times > 1]
    codes = "/compte/second-facteur/recovery-codes/"
    key = "/compte/second-facteur/webauthn/keys/<int:pk>/remove/"
    wrapped = [
        "/compte/email/",
        "/compte/password/reset/",
        "/compte/second-facteur/totp/activate/",
        "/compte/second-facteur/webauthn/add/",
        "/compte/second-facteur/totp/deactivate/",
        key,
        codes,
        f"{codes}generate/",
        f"{codes}download/",
    ]
    shared = [
        "/_util/authenticate_with_password/<int:page_view_restriction_id>/<int:page_id>/",
        "/documents/authenticate_with_password/<int:restriction_id>/",
    ]
    admin = ["/admin/choose-page/", "/admin/forms/"]
    admin += ["/admin/reports/workflow_tasks/", "/admin/reports/workflow_tasks/results/"]
    admin += ["/admin/collections/<int:pk>/", "/admin/documents/edit/<int:document_id>/"]
    admin += ["/admin/images/<int:image_id>/", "/admin/redirects/import/"]
    admin += ["/admin/reports/site-history/", "/admin/reports/site-history/results/"]
    admin += ["/admin/settings/<slug:app_name>/<slug:model_name>/<int:pk>/"]
    accounts = ["/admin/login/", "/_util/login/", "/admin/account/", *wrapped]
    served = ["/documents/<a>/<b>", *shared, "/<a>"]  # Our view of pages wraps Wagtail's.
    assert duplicated == [*accounts, *admin, *served]


def test_permission_table_has_no_errors_and_restricts_admin_urls():
    """Check the table itself: the public is kept out, and only superusers reach accounts and groups."""
    for (label, method), marks in read_table().items():
        assert ERROR not in marks.values() or label in BREAKS_ON_JUNK, f"{method} {label} breaks"
        assert marks["superuser"] != MISSING or label in NOT_THERE, f"{method} {label}: a 404 proves nothing"
        if label.startswith(("/admin/users/", "/admin/groups/")):
            allowed = {visitor_name for visitor_name, mark in marks.items() if mark == ALLOWED}
            assert allowed <= {"superuser"}, f"{method} {label} is open to {allowed}"
        if label.startswith("/admin/") and not label.startswith(OPEN_IN_ADMIN):
            assert marks["anonymous"] in (LOGIN, METHOD, MISSING), f"{method} {label} is open to anybody"
            assert marks["signed_in"] in (LOGIN, DENIED, METHOD, MISSING), (
                f"{method} {label} is open to accounts"
            )


def test_crawl_reads_the_export_of_a_list(sample_data):
    superuser = Visitor("superuser", UserFactory(is_superuser=True))
    _, _, text = check_get(superuser, "/admin/organisation/", ["a secret"])
    assert "text/csv" in text


@pytest.mark.slow
@pytest.mark.parametrize("method", CRAWLERS_BY_METHOD)
@pytest.mark.parametrize("part", range(PARTS))
def test_every_url_responds_as_permission_table_says(visitors, part, method):
    """The full crawl: request each URL as every role, and check for data leaks and unauthorised writes."""
    targets = list(iter_crawl_targets())[part::PARTS]
    with share_cached_values() if method == "GET" else nullcontext():
        results, faults = crawl(visitors, method, targets, read_table())
    if os.environ.get("WRITE_PERMISSIONS"):
        write_table(results)
    assert differences(results, read_table()) == []
    assert faults == []
