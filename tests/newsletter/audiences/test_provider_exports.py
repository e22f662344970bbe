"""Importing the contact exports of Brevo, Mailjet and Mailchimp subscribes only those who still agree."""

import pytest
from django.urls import reverse

from cms.imports.cell_forms import ColumnMappingForm
from cms.imports.confirmation import confirm
from cms.imports.formats import get_format
from cms.imports.stored_answers import store_answer
from cms.imports.uploads import save_column_mapping
from newsletter.audiences.models import Contact, SubscriptionPreference
from newsletter.audiences.services.suppression_list import get_suppression_reason, suppress
from tests.cms.backoffice.helpers import get_html
from tests.cms.imports.helpers import count_states, upload

pytestmark = pytest.mark.django_db

MAILCHIMP = "Email Address,First Name,Last Name,MEMBER_RATING,OPTIN_TIME,OPTIN_IP,CONFIRM_TIME,CONFIRM_IP"
AT = "2022-04-12 09:30:00"

#: In each file, the part of an address before its number is the expected outcome of its import.
EXPORTS = {
    "brevo.csv": """EMAIL;NOM;DOUBLE_OPT-IN;OPT_IN;EMAIL_BLACKLISTED;SMS_BLACKLISTED;ADDED_TIME;MODIFIED_TIME
subscribed1@x.invalid;A;Yes;Yes;No;No;12-04-2022;13-04-2022
subscribed2@x.invalid;B;;;No;Yes;12-04-2022 09:30;13-04-2022
objection1@x.invalid;C;Yes;Yes;Yes;No;12-04-2022;13-04-2022
ignored1@x.invalid;D;No;;No;No;12-04-2022;13-04-2022
ignored2@x.invalid;E;2;;No;No;12-04-2022;13-04-2022
ignored3@x.invalid;F;;No;No;No;12-04-2022;13-04-2022""",
    "brevo-channels.csv": """CONTACT ID;EMAIL;ADDED_TIME;_SUBSCRIBED;_BLOCKLISTED
1;subscribed1@x.invalid;12-04-2022;['email_marketing'];
2;subscribed2@x.invalid;12-04-2022;['email_marketing'];['sms_marketing']
3;subscribed3@x.invalid;12-04-2022;['email_marketing', 'sms_marketing'];[]
4;objection1@x.invalid;12-04-2022;['sms_marketing'];['email_marketing']
5;ignored1@x.invalid;12-04-2022;['sms_marketing'];
6;ignored2@x.invalid;12-04-2022;;""",
    "mailjet-list.csv": """\ufeffemail,lastopen,lastclick,unsubscribed,subscribedat
subscribed1@x.invalid,,,f,2022-04-12T09:30:00
objection1@x.invalid,,,t,2022-04-12T09:30:00""",
    "mailjet-statistics.csv": """email,open,click,sent,hard_bounce,soft_bounce,blocked,spam,unsub
subscribed1@x.invalid,3,1,9,0,2,0,0,0
gone1@x.invalid,0,0,1,1,0,0,0,0
ignored1@x.invalid,0,0,1,0,0,4,0,0
complaint1@x.invalid,1,0,9,0,0,2,1,0
objection1@x.invalid,1,0,9,1,0,0,0,1""",
    "subscribed_email_audience_export_1a.csv": f"""{MAILCHIMP}
subscribed1@x.invalid,A,A,2,{AT},,{AT},
subscribed2@x.invalid,B,B,2,,,{AT},
ignored1@x.invalid,C,C,2,{AT},,,""",
    "mailchimp-renamed-1.csv": f"""{MAILCHIMP},UNSUB_TIME,UNSUB_CAMPAIGN_TITLE,UNSUB_REASON
objection1@x.invalid,A,A,2,{AT},,{AT},,{AT},Avril,NORMAL""",
    "mailchimp-renamed-2.csv": f"""{MAILCHIMP},CLEAN_TIME,CLEAN_CAMPAIGN_TITLE
gone1@x.invalid,A,A,2,{AT},,{AT},,{AT},Avril""",
    "unsubscribed_members_export_1a.csv": f"{MAILCHIMP},UNSUB_TIME\nobjection1@x.invalid,A,A,2,{AT},,{AT},,",
    "nonsubscribed_email_audience_export_1a.csv": f"{MAILCHIMP}\nignored1@x.invalid,A,A,2,{AT},,{AT},",
    "opt-out.csv": "email;Opt-out\nsubscribed1@x.invalid;non\nobjection1@x.invalid;oui",
    "french.csv": """Adresse e-mail;Statut;Liste noire;Date de désinscription
subscribed1@x.invalid;Abonné;Non;
objection1@x.invalid;Abonné;Oui;
objection2@x.invalid;Abonné;Non;12/04/2022
objection3@x.invalid;Blocklisté;;
gone1@x.invalid;Nettoyé;;
ignored1@x.invalid;En attente;;""",
}


def stage_export(content, newsletter, name="export.csv"):
    """Upload a file, accept the suggested columns, and fill in the newsletter, the source and the date."""
    batch = upload("contacts", content.encode(), name=name)
    typed = {"Abonné à": newsletter.name, "Source": "Ancien site", "Date de collecte": "2019"}
    blank = ColumnMappingForm(get_format("contacts"), batch)
    data = {field.name: field.initial or "" for field in blank}
    data |= {field.name: typed[field.label] for field in blank.needed_constant_fields if field.label in typed}
    form = ColumnMappingForm(get_format("contacts"), batch, data)
    assert form.is_valid()
    mapping = form.get_mapping()
    return save_column_mapping(batch=batch, columns=mapping.columns, filled=mapping.filled)


def get_outcome(address):
    if SubscriptionPreference.objects.filter(contact__address=address, is_subscribed=True).exists():
        return "subscribed"
    return get_suppression_reason(address) or (
        "contact" if Contact.objects.filter(address=address).exists() else "ignored"
    )


@pytest.mark.parametrize("name", EXPORTS)
def test_export_subscribes_only_confirmed_contacts_who_did_not_opt_out_or_bounce(newsletter, name):
    batch = stage_export(EXPORTS[name], newsletter, name)
    assert set(count_states(batch)) == {"new"}
    if batch.rows.filter(is_included=True).exists():
        confirm(batch=batch, user=None)
    addresses = [row.values["address"] for row in batch.rows.all()]
    assert [get_outcome(address) for address in addresses] == [
        address.partition("@")[0][:-1] for address in addresses
    ]


def test_opt_out_column_is_read_although_an_earlier_import_ignored_it(newsletter):
    store_answer("colonne:contacts/email blacklisted", "")
    batch = stage_export(EXPORTS["brevo.csv"], newsletter)
    assert "EMAIL_BLACKLISTED" not in " ".join(batch.notes)
    confirm(batch=batch, user=None)
    assert get_outcome("objection1@x.invalid") == "objection"


def test_opt_out_on_a_refused_duplicate_row_prevents_the_subscription(newsletter):
    batch = stage_export("email,unsubscribed\na@x.invalid,f\na@x.invalid,t", newsletter)
    assert count_states(batch) == {"new": 1, "refused": 1}
    confirm(batch=batch, user=None)
    assert get_outcome("a@x.invalid") == "objection"


def test_opt_out_on_a_refused_row_counts_although_nothing_else_is_imported(manager_client, newsletter):
    confirm(batch=stage_export("email,unsubscribed\na@x.invalid,f", newsletter), user=None)
    batch = stage_export("email,unsubscribed\na@x.invalid,f\na@x.invalid,t", newsletter)
    url = reverse("imports:batch", args=[batch.pk])
    preview = manager_client.get(url)
    assert "Bloquer 1 adresse" in get_html(preview)
    form = {"vu": preview.context["others_edits"]}
    response = manager_client.post(reverse("imports:confirm", args=[batch.pk]), form, follow=True)
    assert "aucune création ni modification." in get_html(response)
    assert get_suppression_reason("a@x.invalid") == "objection"


def test_first_name_of_an_export_is_part_of_the_name(newsletter):
    confirm(batch=stage_export("EMAIL;NOM;PRENOM\nsami@x.invalid;Delpech;Sami", newsletter), user=None)
    assert Contact.objects.get().name == "Sami Delpech"


def test_unknown_status_has_no_preselected_answer(newsletter):
    (question,) = stage_export("email,statut\na@x.invalid,Inactif", newsletter).rows.get().messages
    assert not question["likely"]


def make_list(subscribers):
    return "email,unsubscribed\n" + "".join(f"{number}@x.invalid,f\n" for number in range(subscribers))


def test_many_subscribers_without_any_opt_out_are_imported_only_after_an_answer(manager_client, newsletter):
    batch = stage_export(make_list(50), newsletter)
    preview = get_html(manager_client.get(reverse("imports:batch", args=[batch.pk])))
    assert "abonne 50 contacts et ne contient aucune désinscription" in preview
    url = reverse("imports:confirm", args=[batch.pk])
    assert "cochez d’abord la case" in get_html(manager_client.post(url, {"vu": "1"}, follow=True))
    assert not SubscriptionPreference.objects.exists()
    manager_client.post(url, {"vu": "1", "answered": "on"})
    assert SubscriptionPreference.objects.count() == 50


@pytest.mark.parametrize(
    "content", [make_list(49), make_list(50) + "known@x.invalid,t"], ids=["few", "opt-out"]
)
def test_short_list_or_list_with_an_opt_out_asks_nothing(newsletter, content):
    suppress(address="known@x.invalid", reason="objection")
    assert confirm(batch=stage_export(content, newsletter), user=None).status == "confirmed"
