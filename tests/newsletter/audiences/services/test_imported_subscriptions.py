"""Tests of the subscriptions that come from another tool."""

from datetime import date

from django.utils import timezone

from newsletter.audiences.models import SubscriptionPreference
from newsletter.audiences.services.imported_subscriptions import (
    delete_imported_subscriptions,
    import_subscriptions,
)
from newsletter.audiences.services.suppression_list import suppress
from tests.effects import record_effects
from tests.newsletter.audiences.factories import (
    create_contact,
    create_mailbox_opt_out,
    create_other_newsletter,
    create_preference,
)


def test_import_subscribes_only_those_who_have_made_no_choice(newsletter):
    new, *others = (create_contact(name) for name in ("new", "subscribed", "left", "mailbox", "blocked"))
    new.known_since = date(2024, 5, 6)
    create_preference(others[0], newsletter, True)
    create_preference(others[1], newsletter, False)
    create_mailbox_opt_out(others[2].address, newsletter)
    suppress(address=others[3].address, reason="gone")
    with record_effects() as effects:
        import_subscriptions([(contact, [newsletter.pk]) for contact in (new, *others)], None)
    imported = SubscriptionPreference.objects.get(source="import")
    assert (imported.contact, timezone.localdate(imported.at), effects.emails) == (new, new.known_since, [])


def test_undoing_deletes_only_the_named_imported_subscriptions(newsletter):
    anne = create_contact("anne")
    create_preference(anne, newsletter, True, source="import")
    kept = {
        create_preference(anne, newsletter, True),
        create_preference(anne, create_other_newsletter(), True, source="import"),
        create_preference(create_contact("luc"), newsletter, True, source="import"),
    }
    delete_imported_subscriptions([(anne.pk, newsletter.pk)])
    assert set(SubscriptionPreference.objects.all()) == kept
