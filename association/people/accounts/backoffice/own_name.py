"""Wagtail's account preferences with a read-only name, since the name is printed on what the user signs."""

from typing import Any

from wagtail.admin.forms.account import NameEmailForm
from wagtail.admin.views import account

from association.people.models import User
from association.people.services import account_names
from cms.security import security_log
from cms.security.models import SecurityEvent

READ_ONLY_NAME_HELP_TEXT = "Pour le modifier, contactez une personne qui a tous les droits sur le site."


class OwnNameForm(NameEmailForm):
    """Wagtail's name form, read-only except for superusers and for accounts that have no name yet."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if self.instance.last_name and not self.instance.is_superuser:
            for field in self.fields.values():
                field.disabled = True
                field.required = False
            self.fields["last_name"].help_text = READ_ONLY_NAME_HELP_TEXT

    def save(self, commit: bool = True) -> User:
        user = super().save(commit)
        if {"first_name", "last_name"} & set(self.changed_data):
            security_log.record(SecurityEvent.Kind.ACCOUNT_EDITED, user=user)
            account_names.notify_namesakes(user)
        return user


class AccountView(account.AccountView):
    """Wagtail's account preferences, with OwnNameForm and without the avatar, which no URL serves."""

    def get_panels(self) -> list[account.BaseSettingsPanel]:
        panels = [
            panel for panel in super().get_panels() if not isinstance(panel, account.AvatarSettingsPanel)
        ]
        for panel in panels:
            if isinstance(panel, account.NameEmailSettingsPanel):
                panel.form_class = OwnNameForm
        return panels
