"""The newsletter segments of 1.2.0, which must give the same recipients once they are saved lists.

`released/1.2.0-segments.sql` adds to that release's database some people, and segments that use each of its
criteria. `released/1.2.0-segments.json` holds whom the code of that release sent each one to, for three
newsletters, with the reason that their footer gave. Neither can change.
"""

import json
import re

from django.contrib.auth.models import Group
from django.contrib.contenttypes.models import ContentType

from association.people.models import User
from cms.backoffice.models import SavedList
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from newsletter.audiences.services.recipients import (
    REASON_CONSENTED,
    REASON_WORKS_WITH_NETWORK,
    get_recipients,
)
from newsletter.audiences.services.saved_lists import select_lists
from newsletter.issues.models import IssuePage, Newsletter
from newsletter.sending.models import Campaign
from tests.cms.ops.installation import sql_dumps
from tests.cms.ops.installation.releases import RELEASED_DIR

VERSION = "1.2.0"
DOMAIN = "@segments.invalid"
BROKEN_NAMES = {"deleted choice", "deleted group", "deleted tag"}
#: The professions, specialties and types of organisation that the segments add to the shipped ones.
ADDED_CODE_PATTERN = re.compile(r", code=(S|segment-)\d,")


def load() -> None:
    sql_dumps.load((RELEASED_DIR / f"{VERSION}-segments.sql").read_text())


def remove_added_values(rows: dict[str, list[str]]) -> dict[str, list[str]]:
    """Return the result of `list_rows()` without the reference values that `load()` added."""
    return {
        label: [row for row in texts if not ADDED_CODE_PATTERN.search(row)] for label, texts in rows.items()
    }


def check_conversion() -> None:
    frozen = json.loads((RELEASED_DIR / f"{VERSION}-segments.json").read_text())
    lists = {row.name: row for row in SavedList.objects.filter(user=None, list_name="person")}
    for role in (Role.NEWSLETTER_MANAGER, Role.NETWORK_ADMINISTRATOR):
        user = User.objects.create(email=f"{role}@exemple.invalid")
        user.groups.add(Group.objects.get(name=role.label))
        for name, by_newsletter in frozen["recipients"].items():
            for slug, ranks in by_newsletter.items():
                consenting = frozen["recipients"]["consent"][slug]
                expected = {
                    mailbox: _adapt(frozen["reasons"][rank], has_consented=mailbox in consenting)
                    for mailbox, rank in ranks.items()
                }
                found = _find_reasons(Newsletter.objects.get(slug=slug), lists[name], user)
                assert found == expected, (role, name, slug, found.items() ^ expected.items())
    converted = lists["or"]
    assert converted.changed_by.email == f"auteur{DOMAIN}"
    campaign = Campaign.objects.get()
    assert [row.saved_list for row in campaign.saved_lists.all()] == [lists["and"], converted]
    assert IssuePage.objects.get().sending_choices["recipients"] == ["subscribers", str(converted.pk)]
    entry = AuditEntry.objects.get(content_type=ContentType.objects.get_for_model(SavedList))
    assert entry.object_id == str(converted.pk)


def _adapt(reason: str, *, has_consented: bool) -> str:
    """With nothing to quote, 1.2.0 told only some of those who consented that they had. A list tells all."""
    return REASON_CONSENTED if has_consented and reason == REASON_WORKS_WITH_NETWORK else reason


def _find_reasons(newsletter: Newsletter, saved_list: SavedList, user: User) -> dict[str, str]:
    try:
        selection = select_lists([saved_list], user=user)
    except BusinessRuleError:
        if saved_list.name in BROKEN_NAMES:
            return {}
        raise
    return {
        row.address.removesuffix(DOMAIN): row.reason
        for row in get_recipients(newsletter, selection, lists=[])
        if row.address.endswith(DOMAIN) and not row.exclusion_reason
    }
