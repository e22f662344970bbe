"""The settings that reflect the membership rules of the network's statutes."""

from typing import Self

from django.db import models
from wagtail.contrib.settings.models import BaseGenericSetting, register_setting


def get_default_required_texts() -> list[str]:
    """Require no text on a new site, which has none yet. The first migration refers to this function."""
    return []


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
