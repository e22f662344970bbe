"""Tests of whom saved lists add to a newsletter or take out of it, and of what its footer quotes."""

import pytest

from association.custom_fields.models import CustomField
from association.involvements.asking import NOW
from association.people.models import Person, PersonEmail, Profession
from association.people.services.consents import record_consent
from association.questions.question import Condition, Group
from cms.backoffice.roles import Role
from cms.backoffice.saved_lists.opening import open_list
from cms.core.errors import BusinessRuleError
from cms.core.modules import Module
from newsletter.audiences.backoffice.list_picker import describe_representatives
from newsletter.audiences.services.recipients import (
    IN_EXCLUDED_LIST,
    READER_NOT_SUBSCRIBED,
    REASON_CONSENTED,
    REASON_WORKS_WITH_NETWORK,
    UNCONFIRMED_IDENTITY_REASON,
)
from newsletter.audiences.services.saved_lists import select_lists
from tests import factories
from tests.newsletter.audiences.factories import (
    create_contact,
    create_other_newsletter,
    create_person,
    create_preference,
)
from tests.newsletter.saved_lists import NOBODY, build_list, find_recipients, get_sender, having

pytestmark = pytest.mark.django_db


def get_exclusions(newsletter, *saved_lists, **options):
    rows = find_recipients(newsletter, *saved_lists, **options)
    return {row.address.partition("@")[0]: row.exclusion_reason for row in rows}


def create_tag():
    return CustomField.objects.create(label="Mauvais payeur", target="people.person", kind="tag").key


def test_list_of_organisations_reaches_their_representatives_and_counts_the_others(newsletter):
    member = factories.create_member().organisation
    factories.create_representative(create_person("holder"), member)
    factories.create_representative(create_person("deputy"), member, kind="deputy")
    factories.create_affiliation(create_person("employee"), member)
    factories.create_member(factories.OrganisationFactory(email="accueil@chu.invalid"))
    organisations = build_list(list_name="organisation")
    assert get_exclusions(newsletter, organisations) == {"holder": ""}
    [sentence] = describe_representatives(select_lists([organisations], user=get_sender()))
    assert "organisation n’en a pas" in sentence
    create_contact("accueil")
    assert get_exclusions(newsletter, build_list(contacts=["press"]), less=[organisations]) == {
        "holder": IN_EXCLUDED_LIST,
        "accueil": IN_EXCLUDED_LIST,
        "deputy": "",
        "employee": "",
    }


def test_list_of_contacts_is_the_rows_of_its_screen(newsletter):
    create_contact("journalist")
    create_contact("partner", kind="partner")
    assert get_exclusions(newsletter, build_list(list_name="contact", kind=["press"])) == {"journalist": ""}


def test_search_does_not_bring_in_the_general_public(newsletter):
    create_person("patient", last_name="Noël", source=Person.GENERAL_PUBLIC)
    create_person("doctor", last_name="Noël")
    assert get_exclusions(newsletter, build_list(q=["noel"])) == {"doctor": ""}


def test_reader_of_the_site_gets_only_the_newsletter_that_they_asked_for(newsletter):
    create_preference(create_contact("this", kind="reader"), newsletter, True)
    create_preference(create_contact("other", kind="reader"), create_other_newsletter(), True)
    readers = build_list(NOBODY, contacts=["reader"])
    assert get_exclusions(newsletter, readers) == {"this": "", "other": READER_NOT_SUBSCRIBED}


def test_excluded_person_is_removed_under_every_record_and_address(newsletter):
    tag = create_tag()
    excluded = create_person("excluded", custom_values={tag: "oui"})
    for name in ("shared", "contact"):
        PersonEmail.objects.create(person=excluded, address=f"{name}@chu.invalid")
    PersonEmail.objects.create(person=excluded, address="kept@chu.invalid", source=PersonEmail.FROM_SPACE)
    journalist = create_person("journalist")
    PersonEmail.objects.create(person=journalist, address="desk@chu.invalid")
    create_contact("desk")
    subscribers = [create_person("shared"), create_contact("contact", "other"), create_person("kept")]
    for subscriber in (*subscribers, journalist):
        create_preference(subscriber, newsletter, True)
    less = [build_list(having("tag", tag)), build_list(list_name="contact", kind=["press"])]
    removed = dict.fromkeys(("excluded", "shared", "journalist"), IN_EXCLUDED_LIST)
    assert get_exclusions(newsletter, less=less) == removed | {"kept": ""}


@pytest.mark.parametrize("side", ["included", "excluded"])
def test_list_that_cannot_be_read_stops_everything_and_says_why(side, disable_modules):
    disable_modules(Module.GROUPS)
    for saved_list, reason in [
        (build_list(having("profession", 999_999, is_negated=True)), "supprimée"),
        (build_list(contacts=["custom_999"]), "supprimée"),
        (build_list(Condition("group")), "module désactivé"),
        (build_list(Condition("invoice"), list_name="organisation"), "Vos rôles"),
        (build_list(user=factories.UserFactory()), "privée"),
        (build_list(list_name="campaign"), "ne désigne pas"),
    ]:
        with pytest.raises(BusinessRuleError, match=f"Essai.*{reason}"):
            select_lists(**{"included": []} | {side: [saved_list]}, user=get_sender())


def test_contacts_of_a_list_need_their_permission_and_their_module(create_staff_user, disable_modules):
    with_press = build_list(contacts=["press"])
    with pytest.raises(BusinessRuleError, match="Vos rôles.*contacts"):
        open_list(with_press, create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR))
    disable_modules(Module.NEWSLETTERS)
    with pytest.raises(BusinessRuleError, match="module désactivé"):
        open_list(with_press, create_staff_user(Role.NETWORK_ADMINISTRATOR))


def test_closed_newsletter_trusts_only_what_staff_wrote_of_an_unconfirmed_person(newsletter):
    newsletter.has_public_form = False
    held, lacked = Profession.objects.all()[:2]
    tag = create_tag()
    create_person("paul", to_confirm="work", custom_values={tag: "oui"}).professions.add(held)
    tagged = having("tag", tag)
    declared = having("profession", held)
    for parts, exclusion in [
        ([tagged], ""),
        ([tagged, having("profession", lacked, is_negated=True)], ""),
        ([Group([declared, tagged], is_any=True)], ""),
        ([tagged, declared], UNCONFIRMED_IDENTITY_REASON),
        (
            [Group([declared, Group([tagged, having("profession", held, is_negated=True)])], is_any=True)],
            UNCONFIRMED_IDENTITY_REASON,
        ),
        ([], UNCONFIRMED_IDENTITY_REASON),
    ]:
        assert get_exclusions(newsletter, build_list(*parts)) == {"paul": exclusion}, parts


def test_footer_quotes_the_values_of_the_person_and_nothing_of_the_staffs_own(newsletter):
    held, lacked = Profession.objects.all()[:2]
    tag = create_tag()
    group = factories.create_working_group(name="Thorax")
    create_person("both", custom_values={tag: "oui"}).professions.add(held)
    create_person("tagged", custom_values={tag: "oui"})
    consenting = create_person("consenting", custom_values={tag: "oui"})
    record_consent(person=consenting, purpose="newsletters", given=True, source="space")
    factories.create_group_role(group, create_person("member"))
    alternatives = [
        Group([having("profession", held, lacked), having("tag", tag)]),
        having("tag", tag),
        having("group", group, period=NOW),
    ]
    rows = find_recipients(newsletter, build_list(Group(alternatives, is_any=True)))
    assert {row.address.partition("@")[0]: row.reason for row in rows} == {
        "both": f"votre profil correspond à ses destinataires (profession : {held})",
        "tagged": REASON_WORKS_WITH_NETWORK,
        "consenting": REASON_CONSENTED,
        "member": "votre profil correspond à ses destinataires (groupe de travail : Thorax)",
    }
