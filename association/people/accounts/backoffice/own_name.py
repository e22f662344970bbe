"""The name in one's own preferences: it is printed on what the account signs, so one does not change it."""

from wagtail.admin.forms.account import NameEmailForm

WHOM_TO_ASK = "Pour en changer, demandez à qui a tous les droits sur le site."


class OwnNameForm(NameEmailForm):
    """But for a superuser, who may change any account, and for an account that has no name yet."""

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        if self.instance.last_name and not self.instance.is_superuser:
            for field in self.fields.values():
                field.disabled, field.required = True, False
            self.fields["last_name"].help_text = WHOM_TO_ASK
