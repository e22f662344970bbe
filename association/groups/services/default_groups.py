"""The service that creates the groups that most networks have, on a site that has none.

These groups are not a vocabulary reloaded at each upgrade, because their list, names and start dates are the
network's own data. The vocabulary loader still reads the file: it handles columns, foreign keys by code, and
the difference between shipped and edited values. The service is called by a button on the empty group
listing, and by the demo data.
"""

from datetime import date
from pathlib import Path

from django.db import transaction

from association.groups.models import WorkingGroup
from association.groups.services.groups import start_group
from association.people.models import User
from association.reference.loading import Vocabulary, load_vocabulary
from cms.core.errors import BusinessRuleError

DEFAULT_GROUPS_FILE = Path(__file__).resolve().parent.parent / "reference" / "groups.csv"


@transaction.atomic
def create_default_groups(*, on: date, user: User | None = None) -> list[WorkingGroup]:
    """Create the default groups, active from a day, and return them in order.

    The vocabularies of organisations must be loaded first.

    Raises:
        BusinessRuleError: The site already has groups.
    """
    if WorkingGroup.objects.exists():
        raise BusinessRuleError("Ce site a déjà des groupes : créez les autres un à un.")
    load_vocabulary(Vocabulary(WorkingGroup, DEFAULT_GROUPS_FILE))
    groups = list(WorkingGroup.objects.all())
    for group in groups:
        start_group(group=group, on=on, user=user)
    return groups
