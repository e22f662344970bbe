"""Tests of the life of an online application, from its submission to its acceptance."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.membership.joining.rules.applications import ERASED_CONTACT_EMAIL
from association.membership.joining.services import applications
from association.membership.models import Application
from association.organisations.models import Organisation
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.finance.rows import ago
from tests.association.membership.rows import create_application, create_term, reload
from tests.effects import record_effects

pytestmark = pytest.mark.django_db
ANNE = "anne@essais.invalid"
SIRET = "73282932000074"


def apply(**options):
    values = {
        "name": "Essais",
        "college": factories.CollegeFactory(),
        "contact_email": "Anne@Essais.invalid",
        "siret": None,
    }
    return applications.apply_online(values=values, **{"texts": []} | options)


def accept(application, organisation=None, **options):
    seen = applications.get_review_snapshot(application, organisation)
    applications.accept(application=application, organisation=organisation, **{"seen": seen} | options)
    return reload(application)


def test_application_awaits_the_confirmation_of_the_address_that_gets_its_link():
    text = factories.FoundingTextFactory()
    with record_effects() as effects:
        apply(texts=[text])
    application = Application.objects.get(contact_email=ANNE)
    assert (application.state, application.name, application.texts.get()) == ("unconfirmed", "Essais", text)
    assert (effects.actions, effects.emails) == (
        ["membership.apply_online"],
        [("membership.application_link", ANNE)],
    )


def test_hourly_limit_spares_the_first_application_of_a_visitor(settings):
    settings.MAX_APPLICATIONS_PER_HOUR = 1
    create_application()
    Application.objects.update(created_at=timezone.now() - timedelta(minutes=61))
    apply()
    with pytest.raises(BusinessRuleError, match="trop de demandes"):
        apply()
    apply(is_visitors_first=True)
    assert Application.objects.count() == 3


def test_link_no_longer_opens_once_the_contact_is_erased():
    kept = create_application()
    create_application(contact_email=ERASED_CONTACT_EMAIL)
    assert list(applications.ApplicationLink.get_queryset()) == [kept]


def test_address_is_confirmed_once_and_not_after_a_withdrawal():
    application = create_application("unconfirmed")
    with record_effects() as effects:
        for _ in range(2):
            applications.confirm(application=application)
        assert (reload(application).state, bool(reload(application).confirmed_at)) == ("received", True)
        applications.withdraw(application=application)
    assert (effects.actions, effects.emails) == (
        ["membership.confirm_application", "membership.withdraw_application"],
        [],
    )
    with pytest.raises(BusinessRuleError, match="retirée"):
        applications.confirm(application=application)


@pytest.mark.parametrize(
    ("answer", "state", "kind"),
    [(applications.ask_correction, "correction", "correction"), (applications.refuse, "refused", "refused")],
)
def test_answer_of_staff_is_emailed_only_to_a_confirmed_address(answer, state, kind):
    application = create_application()
    with record_effects() as effects:
        with pytest.raises(BusinessRuleError, match="pas encore confirmé"):
            answer(application=create_application("unconfirmed"), answer="Non", user=None)
        answer(application=application, answer=" Hors région ", user=None)
    assert (reload(application).state, reload(application).answer) == (state, "Hors région")
    assert (len(effects.actions), effects.emails) == (1, [(f"membership.application_{kind}", ANNE)])


def test_correction_changes_anything_but_the_confirmed_address():
    application = create_application("correction", message="Un mot")
    values = {name: getattr(application, name) for name in applications.SUBMITTED_FIELDS}
    changes = {"city": "Albi", "message": None, "contact_email": "autre@essais.invalid"}
    with record_effects() as effects:
        applications.correct(application=application, values=values | changes)
    corrected = reload(application)
    assert (corrected.state, corrected.city, corrected.message, corrected.contact_email) == (
        "received",
        "Albi",
        "",
        ANNE,
    )
    assert ([entry.data["fields"] for entry in effects.entries], effects.emails) == (
        [["city", "message"]],
        [],
    )
    with pytest.raises(BusinessRuleError, match="à étudier"):
        applications.correct(application=application, values=values)


def test_acceptance_creates_a_candidate_with_its_organisation_and_its_holder_and_writes_to_nobody():
    factories.OrganisationFactory()
    application = create_application(siret=SIRET, joining="network", network="Onco 31")
    with record_effects() as effects:
        accepted = accept(application)
    organisation = accepted.organisation
    assert (accepted.state, organisation.siret, organisation.finess, organisation.department.code) == (
        "accepted",
        SIRET,
        None,
        "31",
    )
    assert (accepted.membership.status, accepted.membership.territorial_network) == ("candidate", "Onco 31")
    term = organisation.representatives.get()
    assert (term.kind, term.person.preferred_email) == ("holder", "paul@essais.invalid")
    assert term.person.affiliations.get().function == "Président"
    assert (effects.actions[-1], effects.emails) == ("membership.accept_application", [])
    assert effects.entries[-1].data["membership"] == accepted.membership_id


def test_known_person_whom_an_applicant_names_is_told_and_gets_no_post_and_a_current_holder_stays():
    hospital = factories.OrganisationFactory()
    holder = create_term(hospital, "paul@ch.invalid").person
    deputy = factories.create_person(email="eva@ch.invalid")
    college = factories.CollegeFactory()
    application = create_application(
        deputy_last_name="Durand", network="Oublié", college=factories.CollegeFactory()
    )
    with record_effects() as effects:
        membership = accept(
            application, hospital, holder=holder, deputy=deputy, college=college, on=ago(3)
        ).membership
    assert list(membership.college_periods.values_list("college", "start_on")) == [(college.pk, ago(3))]
    assert (membership.organisation, membership.territorial_network) == (hospital, "")
    assert ({term.person for term in hospital.representatives.all()}, deputy.affiliations.count()) == (
        {holder, deputy},
        0,
    )
    assert effects.emails == [("membership.representatives_changed", "eva@ch.invalid")]


def test_acceptance_needs_a_review_of_the_current_values_and_of_the_chosen_organisation():
    application = create_application()
    hospital = factories.OrganisationFactory()
    as_new, as_known = (applications.get_review_snapshot(application, row) for row in (None, hospital))
    Organisation.objects.update(street="1 rue Nouvelle")
    for organisation, seen, message in (
        (hospital, as_known, "entre-temps"),
        (hospital, as_new, "comparez sa fiche"),
        (None, as_known, "nouvelle fiche"),
    ):
        with pytest.raises(BusinessRuleError, match=message):
            accept(application, organisation, seen=seen)


def test_change_to_any_value_of_the_application_or_of_the_organisation_needs_a_new_review():
    application = Application()
    known = Organisation(pk=1)
    application_fields = [name for name in applications.SUBMITTED_FIELDS if name not in ("type", "college")]
    organisation_fields = ["display_name", *(name for name in applications.COMPARED_FIELDS if name != "type")]
    for record, names in ((application, application_fields), (known, organisation_fields)):
        for name in names:
            before = applications.get_review_snapshot(application, known)
            setattr(record, name, "9")
            assert applications.get_review_snapshot(application, known) != before, name


def test_no_organisation_is_created_with_the_number_of_another():
    factories.OrganisationFactory(finess="310781406")
    with pytest.raises(BusinessRuleError, match="déjà celui de"):
        accept(create_application(finess="310781406"))
    assert accept(create_application(finess="810000331")).organisation.finess == "810000331"


def test_known_person_without_an_address_is_designated_without_an_email():
    holder = factories.create_person()
    with record_effects() as effects:
        organisation = accept(create_application(), holder=holder).organisation
    assert (organisation.representatives.get().person, effects.emails) == (holder, [])
