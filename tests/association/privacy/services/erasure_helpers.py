"""The person whom the tests of each table erase, and how they do it."""

from django.contrib.contenttypes.models import ContentType

from cms.privacy.table_policies import get_table_policies

POLICIES = {policy.model: policy for policy in get_table_policies()}
NAME = "Zoé Canari"
EMAIL = "zoe@chu.invalid"
OTHER_EMAIL = "paul@chu.invalid"
MENTION = f"Voir {NAME}"
REDACTED = "Voir [effacé]"
WARNING = "governance.seat_changed"


def find_rows(label, subject):
    return set(POLICIES[label].get_rows(subject))


def erase_rows(label, subject):
    policy = POLICIES[label]
    policy.erase_rows(policy.table.filter(pk__in=[row.pk for row in policy.get_rows(subject)]), subject)


def get_type(label):
    return ContentType.objects.get_by_natural_key(*label.lower().split("."))
