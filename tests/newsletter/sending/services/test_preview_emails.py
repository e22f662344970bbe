"""Tests of the test e-mail of a draft."""

from newsletter.sending.services.preview_emails import send_test_issue
from tests import factories
from tests.effects import record_effects


def test_only_the_senders_own_copy_greets_them(issues):
    user = factories.UserFactory(last_name="Zola")
    with record_effects() as effects:
        send_test_issue(issue=issues[0], user=user, to=[user.email, "luc@chu.invalid"])
    assert effects.emails == [("sending.trial", "luc@chu.invalid"), ("sending.trial", user.email)]
    assert ["Zola" in message.text for message in effects.messages] == [True, False]
