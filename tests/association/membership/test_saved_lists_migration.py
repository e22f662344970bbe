"""Tests of the conversion of the saved lists of memberships and organisations, and of the team's lists."""

from datetime import date, timedelta
from importlib import import_module

import pytest
from django.apps import apps
from django.contrib.contenttypes.models import ContentType

from association.correspondence.notes import add_note
from association.custom_fields.models import CustomField
from association.membership.models import MembershipRules
from association.membership.services import memberships
from association.organisations.models import Region, TerritorySettings
from cms.backoffice.models import SavedList
from cms.backoffice.roles import Role
from cms.backoffice.saved_lists.opening import open_list
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.mail.kinds import get_hidden_codes, get_short_lived_codes
from cms.mail.models import Message
from tests.association.finance.rows import create_invoice
from tests.association.membership.rows import create_due, create_membership, create_term
from tests.factories import CollegeFactory, OrganisationFactory, create_member

pytestmark = pytest.mark.django_db
migration = import_module("association.membership.migrations.0014_one_list_of_organisations")


@pytest.fixture
def user(create_staff_user):
    return create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)


def convert(user, list_name, parameters, name=""):
    stored = {key: value if isinstance(value, list) else [str(value)] for key, value in parameters.items()}
    name = name or f"Vue {SavedList.objects.count()}"
    saved_list = SavedList.objects.create(user=user, list_name=list_name, name=name, parameters=stored)
    migration.convert_saved_lists(apps, None)
    saved_list.refresh_from_db()
    return saved_list


def read_names(saved_list, user):
    return "".join(map(str, open_list(saved_list, user).get_queryset()))


def test_converted_lists_give_the_same_organisations(user, create_staff_user):
    public, private = CollegeFactory(), CollegeFactory()
    tag = CustomField.objects.create(label="Visite", kind="tag").key
    beds = CustomField.objects.create(label="Lits", kind="number").key
    visit = CustomField.objects.create(label="Visitée le", kind="date").key
    fee = CustomField.objects.create(label="Payant", kind="yes_no").key
    ward = CustomField.objects.create(label="Service", kind="text").key
    values = {ward: "Soins de suite", tag: "oui", beds: "12.5", visit: "2025-03-02", fee: "oui"}
    a = create_membership(college=public, display_name="A", department_id="81", custom_values=values)
    b = create_membership(
        college=private,
        display_name="B",
        kind="site",
        sector="public",
        custom_values={ward: "Suite de soins"},
    )
    c = create_membership("candidate", private, display_name="C", sector="unknown")
    d = create_membership(college=public, display_name="D")
    memberships.resign(membership=d, on=date(2024, 6, 1))
    OrganisationFactory(display_name="E", city="Nulle-Part", sector="unknown")
    MembershipRules.objects.create(required_texts=["statutes"])
    create_due(a, call={})
    create_invoice(50, organisation=d.organisation)
    create_term(a.organisation)
    create_term(c.organisation, email="anne@ch.invalid")
    add_note(record=a.organisation, text="Visite", user=user)
    add_note(record=b.organisation, text="Appel", dated_on=today() - timedelta(days=400), user=user)

    for list_name, parameters, names in [
        ("membership", {ward: "soins"}, "AB"),
        ("membership", {ward: "de suite"}, "A"),
        ("organisation", {ward: "(vide)"}, ""),
        ("membership", {"columns": "commune"}, "AB"),
        ("membership", {"scope": "candidates"}, "C"),
        ("membership", {"scope": "former"}, "D"),
        ("membership", {"scope": "all", "ordering": "-organisation"}, "DCBA"),
        ("membership", {"scope": "all", "ordering": "-status_on", "college": private.pk}, "CB"),
        ("membership", {"scope": "members", "status": ["resigned", "candidate"]}, "CD"),
        ("membership", {"q": d.organisation.name}, "D"),
        ("membership", {"on": "01/01/2024", "college": public.pk}, "AD"),
        ("membership", {"department": "81"}, "A"),
        ("membership", {"unpaid": "yes"}, "AD"),
        ("membership", {"missing": "statutes"}, "C"),
        ("membership", {"inactive": "note"}, "B"),
        *(("membership", {"inactive": code}, "AB") for code in ("email", "meeting", "training")),
        ("membership", {"no_holder": "yes"}, "B"),
        ("membership", {"problem": "has_email", "scope": "all"}, "A"),
        ("membership", {"problem": "is_affiliated", "scope": "all"}, "AC"),
        ("membership", {"alone": "yes", "tags": ""}, "B"),
        ("membership", {"tags": tag, f"{beds}_max": "12,5", f"{visit}_min": "02/03/2025"}, "A"),
        ("membership", {fee: "(vide)"}, "B"),
        ("organisation", {"ordering": "display_name"}, "ABCDE"),
        ("organisation", {"membership": "member"}, "AB"),
        ("organisation", {"membership": "open"}, "C"),
        ("organisation", {"membership": "none"}, "DE"),
        ("organisation", {"kind": "site", "without_parent": "yes"}, "B"),
        ("organisation", {"without_position": "yes", "sector": ["public", "unknown"]}, "E"),
    ]:
        assert read_names(convert(user, list_name, parameters), user) == names, parameters

    secretary = create_staff_user(Role.GOVERNANCE_SECRETARY)
    assert read_names(convert(secretary, "membership", {"unpaid": "yes"}), secretary) == "A"


def test_year_without_note_ignores_the_notes_of_sites(user):
    member = create_membership(display_name="A").organisation
    add_note(record=OrganisationFactory(kind="site", parent=member), text="Visite", user=user)
    assert read_names(convert(user, "membership", {"inactive": "note"}), user) == "A"


def test_year_without_email_does_not_reveal_those_that_the_role_may_not_read(user):
    member = create_membership(display_name="A").organisation
    hidden_kind = next(code for code in get_hidden_codes(user) if code not in get_short_lived_codes())
    Message.objects.create(
        kind=hidden_kind,
        address="direction@ch.invalid",
        recipient_type=ContentType.objects.get_for_model(member),
        recipient_id=member.pk,
    )
    assert read_names(convert(user, "membership", {"inactive": "email"}), user) == "A"


def test_converted_list_keeps_its_columns_and_a_name_of_its_own(user):
    contacts = convert(user, "organisation", {"columns": ["town", "telephone", "adresse-e-mail"]}, "Visites")
    assert len(open_list(contacts, user).get_shown_columns()) == 4
    convert(user, "organisation", {"kind": "site"}, "Visites (adhésions)")
    columns = [
        *migration.MEMBERSHIP_COLUMNS,
        "type",
        "telephone-de-lorganisation",
        "trop-percu",
        "derniere-note",
        "personnes-en-poste",
    ]
    saved_list = convert(user, "membership", {"columns": columns}, "Visites")
    assert saved_list.name == "Visites (adhésions 2)"
    assert len(open_list(saved_list, user).get_shown_columns()) == len(columns)


@pytest.mark.parametrize("parameters", [{"inactive": "loan"}, {"gone": "1"}, {"custom_999": "x"}])
def test_list_that_cannot_be_converted_stays_empty_and_says_why(user, parameters):
    with pytest.raises(BusinessRuleError, match="supprimé"):
        open_list(convert(user, "membership", parameters), user)


def test_team_list_has_the_authorised_facilities_of_the_region_that_are_not_members(user):
    TerritorySettings.objects.update_or_create(defaults={"region": Region.objects.get(code="76")})

    def create_facility(name, **fields):
        defaults = {"cancer_status": "authorised", "department_id": "31"}
        return OrganisationFactory(display_name=name, **defaults | fields)

    member = create_member(create_facility("M")).organisation
    create_facility("A", cancer_status="associated")
    create_facility("B", kind="site", parent=member)
    create_membership("candidate", organisation=create_facility("C"))
    create_facility("X", cancer_status="none")
    create_facility("Y", department_id="75")
    create_facility("Z", closed_on=date(2020, 1, 1))
    view = open_list(SavedList.objects.get(user=None, name="Établissements autorisés non adhérents"), user)
    rows = view.get_table(view.get_queryset()).export_rows()
    assert sorted((row[0], row[-1]) for row in rows) == [("A", None), ("B", True), ("C", None)]
