"""The settings that reflect the membership rules of the network's statutes."""

from typing import Self

from django.db import models
from wagtail.contrib.settings.models import BaseGenericSetting, register_setting

from association.membership.rules.founding_texts import TextKind


def get_default_required_texts() -> list[str]:
    """Return the default required texts: the founding agreement and the charter (circulaire 2007/357)."""
    return [TextKind.FOUNDING_AGREEMENT.value, TextKind.NETWORK_CHARTER.value]


@register_setting(icon="group")
class MembershipRules(BaseGenericSetting):
    """The texts that a member must sign.

    They are edited in a dedicated view (backoffice/membership_rules.py), which previews the organisations
    that would become, or stop being, members.
    """

    #: The kinds of text (TextKind) that an admitted organisation must sign to become a member. May be empty.
    required_texts = models.JSONField(
        "textes à signer pour être membre", default=get_default_required_texts, blank=True
    )

    class Meta:
        verbose_name = "règles d’adhésion"

    @classmethod
    def current(cls) -> Self:
        """Return the saved rules, or an unsaved instance with the defaults. Unlike load(), never write."""
        return cls.objects.first() or cls()
