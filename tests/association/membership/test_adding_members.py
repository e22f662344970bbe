"""Tests of « Ajouter un adhérent », and of the welcome and the dues that an admission then offers."""

from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps
from django.urls import reverse

from association.membership.backoffice.membership_forms import AddMemberForm
from association.membership.backoffice.welcome import get_uncalled_notices
from association.membership.joining.services import admissions
from association.membership.models import College, Membership, MembershipRules
from association.membership.representatives.models import Representative
from association.membership.services import memberships
from association.organisations.models import Organisation
from association.people.models import Person
from cms.mail.models import Message
from tests import factories
from tests.association.finance.factories import set_finance_settings
from tests.association.membership.dues_factories import create_called_due, create_rate
from tests.association.membership.rows import create_membership
from tests.factories import today

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]

HOSPITAL = {"name": "Centre hospitalier d’Apt", "postcode": "84400", "city": "Apt"}
DIRECTOR = {"first_name": "Anne", "last_name": "Roux", "email": "anne@apt.invalid", "function": "Directrice"}


def build_data(**values):
    return {
        "college_name": "Hôpitaux",
        "college_voting_right": "advisory",
        "status": "admitted",
        "on": f"{today():%d/%m/%Y}",
    } | values


def admit(college=None, days_ago=0):
    organisation = factories.OrganisationFactory(email="direction@apt.invalid")
    candidate = factories.create_candidate(organisation, college)
    return memberships.admit(membership=candidate, on=today() - timedelta(days=days_ago))


def test_first_member_of_an_empty_site_takes_one_form_and_is_mailed_only_on_request(backoffice_client):
    data = build_data(**HOSPITAL, **DIRECTOR, contact_name="Léa Blanc", contact_email="lea@apt.invalid")
    page = backoffice_client.post(reverse("membership:add"), data, follow=True)
    membership = Membership.objects.with_college().get()
    organisation = membership.organisation
    assert (membership.status, membership.college_name) == ("active", "Hôpitaux")
    assert membership.college_periods.get().college.voting_right == "advisory"
    assert organisation.department_id == "84"
    term = Representative.objects.with_contact().get()
    assert term.is_affiliated and term.person.affiliations.get().function == "Directrice"
    assert organisation.contacts.get().role == "correspondent"
    assert "Aucun tarif" in page.text and "signature" not in page.text
    assert not Message.objects.exists()
    for _ in range(2):
        record = backoffice_client.post(page.request["PATH_INFO"], {"send_email": "on"}, follow=True)
    assert Message.objects.filter(kind="membership.welcome", address="anne@apt.invalid").count() == 1
    assert Message.objects.get(kind="membership.copy").address == "lea@apt.invalid"
    assert not [text for text in ("une signature", "texte signé", "Il manque") if text in record.text]
    assert backoffice_client.post(reverse("membership:add"), data).status_code == 200
    assert Organisation.objects.count() == 1


def test_likely_duplicates_are_asked_about_then_reused():
    organisation = factories.OrganisationFactory(display_name="CH d’Apt", city="Apt", postcode="84400")
    person = factories.create_person(first_name="Anne", last_name="Roux", email="anne@apt.invalid")
    college = factories.CollegeFactory(name="HOPITAUX")
    data = build_data(**HOSPITAL, **DIRECTOR, status="candidate")
    assert set(AddMemberForm(data).errors) == {"same_organisation", "same_person"}
    form = AddMemberForm(data | {"same_organisation": str(organisation.pk), "same_person": str(person.pk)})
    assert form.is_valid(), form.errors
    membership = form.save(factories.UserFactory())
    assert (membership.organisation, membership.status) == (organisation, "candidate")
    assert (College.objects.get(), Person.objects.working_at(organisation).get()) == (college, person)


@pytest.mark.parametrize(
    ("values", "field"),
    [
        ({"name": ""}, "name"),
        ({"college_name": ""}, "college_name"),
        ({"college_voting_right": ""}, "college_voting_right"),
        ({"siret": "123"}, "siret"),
        ({"email": "anne@apt.invalid"}, "last_name"),
        ({"contact_name": "Léa Blanc"}, "contact_email"),
    ],
)
def test_incomplete_member_is_refused_on_the_field(values, field):
    assert list(AddMemberForm(build_data(**HOSPITAL | values)).errors) == [field]


def test_member_admitted_after_the_call_says_so_until_it_is_called():
    user = factories.UserFactory(is_superuser=True)
    college = factories.CollegeFactory()
    MembershipRules.load()  # The factories then leave the rules as they are, with no text to sign.
    assert get_uncalled_notices(admit(), user) == []
    create_called_due(college=college, year=today().year)
    member = admit(college)
    [notice] = get_uncalled_notices(member, user)
    assert notice.button == ("Appeler la cotisation", reverse("membership:welcome", args=[member.pk]))
    for _ in range(2):
        admissions.welcome(membership=member, dues_call="full")
    assert member.dues.get().invoice.total == 120
    assert get_uncalled_notices(member, user) == []
    assert not Message.objects.filter(kind="membership.welcome").exists()


def test_selection_is_asked_about_the_welcome_and_the_dues_in_its_own_form(backoffice_client):
    set_finance_settings()
    factories.OrganisationFactory()
    factories.create_member()
    candidate = factories.create_candidate(factories.OrganisationFactory(email="direction@apt.invalid"))
    create_rate(candidate.college_periods.get().college, year=today().year)
    url = reverse("organisation:admettre_bulk", query={"question": "[]"})
    data = {"on": f"{today():%d/%m/%Y}", "call_dues": "on"}
    preview = backoffice_client.post(url, data).context["preview"]
    assert [target.record for target in preview.accepted] == [candidate.organisation]
    assert len(preview.left_out) == 2
    backoffice_client.post(url, data | {"previewed": preview.digest, "token": "once"})
    assert candidate.dues.get().invoice
    assert not Message.objects.filter(kind="membership.welcome").exists()


def test_signing_links_go_to_the_admitted_rows_that_have_an_address(backoffice_client):
    factories.create_founding_texts()
    MembershipRules.objects.update_or_create(defaults={"required_texts": factories.REQUIRED_TEXTS})
    reachable = create_membership("admitted", email="direction@apt.invalid")
    create_membership("admitted", email="")
    url = reverse("organisation:lien-de-signature_bulk", query={"question": "[]"})
    preview = backoffice_client.get(url).context["preview"]
    assert [target.refusal for target in preview.left_out] == ["Aucune adresse e-mail n’est connue."]
    backoffice_client.post(url, {"previewed": preview.digest, "token": "once"})
    assert reachable.signing_links.get().email == "direction@apt.invalid"


def upgrade():
    migration = import_module("association.membership.migrations.0008_no_text_required_until_one_exists")
    migration.settle_required_texts(apps, None)


def test_upgraded_site_that_has_texts_keeps_requiring_them():
    factories.FoundingTextFactory()
    upgrade()
    assert MembershipRules.current().required_texts == factories.REQUIRED_TEXTS


def test_upgraded_site_without_texts_stops_waiting_for_signatures():
    factories.require_founding_texts()
    member = admit()
    assert member.status == "admitted"
    upgrade()
    member.refresh_from_db()
    assert (member.status, member.active_from) == ("active", today())
    assert MembershipRules.current().required_texts == []
