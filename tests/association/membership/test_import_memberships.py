"""Tests of the membership import, which applies the same rules as the screens."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from hypothesis import given
from hypothesis import strategies as st

from association.membership.models import CollegePeriod, Membership, MembershipEvent, Signature
from association.membership.services import memberships
from association.membership.services.statuses import compute_statuses
from association.organisations.models import Organisation
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.imports.confirmation import StaleRowsError, confirm
from cms.imports.formats import get_format
from cms.imports.reading import FileLine
from cms.imports.undo import ImportUndoBlockedError, undo
from tests import factories
from tests.cms.imports.helpers import count_states, get_row_messages, upload
from tests.examples import few_examples
from tests.factories import CollegeFactory, OrganisationFactory, UserFactory, create_candidate, create_member
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

ADMITTED = {"Admission le": "15/03/2024", "Décision d’admission": "CA n° 3"}


@shared_fixture
def network():
    """Create two colleges and the founding texts, and return an organisation."""
    factories.create_founding_texts()
    CollegeFactory(name="Établissements", short_name="Établ.")
    CollegeFactory(name="Usagers", short_name="Usagers")
    return OrganisationFactory(finess="310781406")


def build_membership_row(organisation, **cells):
    return {
        "Référence": organisation.reference,
        "Collège": "Établissements",
        "Candidature le": "10/01/2024",
    } | cells


def staged(*lines):
    headings = list(dict.fromkeys(heading for row in lines for heading in row))
    return upload("memberships", [headings, *([row.get(h, "") for h in headings] for row in lines)])


def import_memberships(*lines, user=None):
    batch = staged(*lines)
    confirm(batch=batch, user=user)
    return batch


def get_error(**cells):
    organisation = cells.pop("organisation", None) or Organisation.objects.first()
    row = staged(build_membership_row(organisation, **cells)).rows.get()
    assert row.state == "refused"
    return " ".join(get_row_messages(row))


def everything():
    models = (Membership, MembershipEvent, Signature, CollegePeriod)
    return [list(model.objects.order_by("pk").values()) for model in models]


def test_one_row_imports_full_membership_history(network):
    user = UserFactory()
    import_memberships(
        build_membership_row(
            network,
            **ADMITTED,
            **{"Fin : nature": "Démission", "Fin le": "31/12/2024", "Fin : motif": "Fusion"},
        ),
        user=user,
    )
    membership = Membership.objects.get()
    assert (membership.status, membership.active_from, membership.ended_on) == (
        "resigned",
        date(2024, 3, 15),
        date(2025, 1, 1),
    )
    assert list(membership.events.values_list("kind", "recorded_by")) == [
        ("application", user.pk),
        ("admission", user.pk),
        ("resignation", user.pk),
    ]
    period = membership.college_periods.get()
    assert (period.college.name, period.start_on, period.end_on - timedelta(days=1)) == (
        "Établissements",
        date(2024, 1, 10),
        date(2024, 12, 31),
    )
    actions = AuditEntry.objects.for_instance(membership).values_list("action", flat=True)
    assert sorted(actions) == ["membership.admission", "membership.application", "membership.resignation"]


def test_reimport_adds_only_new_events(network):
    import_memberships(build_membership_row(network))
    batch = import_memberships(build_membership_row(network, **ADMITTED))
    assert count_states(batch) == {"changed": 1}
    assert Membership.objects.get().status == "admitted"
    assert MembershipEvent.objects.count() == 2


def test_invalid_row_is_refused_with_reason(network):
    cells_by_reason = {
        "Aucune organisation ne porte": {"Référence": "O99999"},
        "Indiquez l’organisation": {"Référence": ""},
        "Indiquez le collège": {"Collège": ""},
        "Indiquez la date d’admission": {"Candidature le": "", "Admission le": ""},
        "jj/mm/aaaa": {"Candidature le": "hier"},
        "la nature et la date": {"Fin\u00a0: nature": "Démission"},
        "précéder la candidature": {"Collège depuis le": "01/01/2024"},
    }
    batch = staged(*(build_membership_row(network, **cells) for cells in cells_by_reason.values()))
    for reason, row in zip(cells_by_reason, batch.rows.order_by("line"), strict=True):
        assert (row.state, reason in " ".join(get_row_messages(row))) == ("refused", True), reason


def test_only_end_date_may_be_in_future(network):
    tomorrow = f"{timezone.localdate() + timedelta(days=1):%d/%m/%Y}"
    assert "dans le futur" in get_error(**{"Candidature le": tomorrow})
    assert "dans le futur" in get_error(**{"Admission le": tomorrow})
    row = ADMITTED | {"Fin : nature": "Démission", "Fin le": tomorrow}
    import_memberships(build_membership_row(network, **row))
    assert Membership.objects.get().status == "active"


def test_row_contradicting_existing_membership_is_refused(network):
    import_memberships(build_membership_row(network, **ADMITTED))
    assert "une adhésion en cours, dont la candidature est du 10/01/2024" in get_error(
        **{"Candidature le": "11/01/2024"}
    )
    assert "enregistrée le 15/03/2024" in get_error(**{"Admission le": "16/03/2024"})


def test_attached_site_closed_organisation_and_partner_are_refused(network):
    from association.organisations.models import Partnership

    site = OrganisationFactory(kind="site", parent=network)
    assert "c’est son entité juridique" in get_error(organisation=site)
    closed = OrganisationFactory(closed_on=date(2023, 1, 1))
    assert "fermée depuis le 01/01/2023" in get_error(organisation=closed)
    partner = OrganisationFactory()
    Partnership.objects.create(organisation=partner, kind="network", start_on=date(2020, 1, 1))
    assert "partenaire du réseau" in get_error(organisation=partner)


def test_former_member_can_reapply_only_after_membership_ends(network):
    ended = build_membership_row(network, **ADMITTED, **{"Fin : nature": "Démission", "Fin le": "31/12/2024"})
    import_memberships(ended)
    assert "court jusqu’au 31/12/2024" in get_error(**{"Candidature le": "01/06/2024"})
    import_memberships(ended, build_membership_row(network, **{"Candidature le": "01/02/2025"}))
    assert Membership.objects.count() == 2


def test_duplicate_row_in_file_adds_nothing(network):
    assert count_states(staged(build_membership_row(network), build_membership_row(network))) == {
        "new": 1,
        "unchanged": 1,
    }


def test_change_since_preview_blocks_confirmation(network):
    batch = staged(build_membership_row(network))
    create_candidate(network, on=date(2024, 5, 1))
    with pytest.raises(StaleRowsError, match="la ligne 2 a été actualisée"):
        confirm(batch=batch, user=None)
    assert Membership.objects.count() == 1
    with pytest.raises(BusinessRuleError, match="rien à importer"):
        confirm(batch=batch, user=None)


def moved(membership):
    memberships.change_college(membership=membership, college=CollegeFactory(), on=date(2024, 6, 1))


def test_undo_is_refused_after_later_membership_changes(network):
    batch = import_memberships(build_membership_row(network, **ADMITTED))
    moved(Membership.objects.get())
    before = everything()
    with pytest.raises(ImportUndoBlockedError, match="une fiche a changé depuis") as blocked:
        undo(batch=batch, user=None)
    assert "Ligne 2" in blocked.value.reasons[0]
    assert everything() == before


days = st.dates(date(2019, 1, 1), date(2025, 12, 31)).map(lambda day: f"{day:%d/%m/%Y}")
maybe = st.one_of(st.just(""), days)
lines = st.fixed_dictionaries(
    {
        "Collège": st.sampled_from(["Établissements", "Usagers"]),
        "Collège depuis le": st.one_of(st.just(""), st.just(""), days),
        "Candidature le": st.sampled_from(["10/01/2019", "10/01/2019", "10/01/2022"]),
        "Admission le": maybe,
        "Fin : nature": st.sampled_from(["", "Démission", "Radiation", "Dissolution", "Refus"]),
        "Fin le": maybe,
    }
)


def build_row(organisation, text):
    cells = dict(text)
    if not (cells["Fin le"] and cells["Fin : nature"]):
        cells["Fin le"] = cells["Fin : nature"] = ""
    return {"Référence": organisation.reference} | cells


@few_examples
@given(st.lists(lines, min_size=1, max_size=4))
def test_colleges_never_overlap_and_undo_restores_state(network, text):
    Membership.objects.all().delete()
    confirmed_batches = []
    for row_data in text:
        before = everything()
        batch = staged(build_row(network, row_data))
        if count_states(batch).keys() & {"new", "changed"}:
            confirm(batch=batch, user=None)
            confirmed_batches.append((batch, before))
            assert count_states(staged(build_row(network, row_data))) == {"unchanged": 1}
            for membership in Membership.objects.all():
                stored = (membership.status, membership.active_from, membership.ended_on)
                compute_statuses([membership])
                assert stored == (membership.status, membership.active_from, membership.ended_on)
            periods = list(CollegePeriod.objects.order_by("start_on"))
            assert all(
                a.end_on and a.end_on <= b.start_on for a, b in zip(periods, periods[1:], strict=False)
            )
    for batch, before in reversed(confirmed_batches):
        undo(batch=batch, user=None)
        assert everything() == before


def test_reimporting_export_changes_nothing(network, backoffice_client):
    create_member(network)
    memberships.suspend(membership=Membership.objects.get(), on=date(2024, 6, 1), reason="Cotisation")
    create_candidate()
    resigned = create_member()
    memberships.resign(membership=resigned, on=date(2025, 1, 1), reason="=1+1")
    merged = create_member()
    memberships.merge(membership=merged, into=network, on=date(2025, 1, 1))
    moved(create_member())
    for extension in ("csv", "xlsx"):
        content = backoffice_client.get(reverse("imports:export", args=["memberships", extension])).content
        batch = upload("memberships", content, name=f"f.{extension}")
        assert [get_row_messages(row) for row in batch.rows.all()] == [[]] * 5
        assert count_states(batch) == {"unchanged": 5}


def test_analysis_query_count_is_bounded(network, django_assert_max_num_queries):
    cells = [build_membership_row(OrganisationFactory(), **ADMITTED) for _ in range(20)]
    reader = get_format("memberships").get_reader(list(cells[0]))
    with django_assert_max_num_queries(15):
        line_results = reader.read([FileLine(n, row) for n, row in enumerate(cells, start=2)])
    assert {line_result.state for line_result in line_results} == {"new"}


def test_import_requires_decision_permission(network, client):
    from django.contrib.auth.models import Permission

    clerk = UserFactory()
    models = ("membership", "organisation", "person", "representative")
    codenames = [f"{verb}_{model}" for verb in ("add", "change") for model in models]
    clerk.user_permissions.set(
        Permission.objects.filter(codename__in=["access_admin", "manage_due", *codenames])
    )
    client.force_login(clerk)
    assert client.get(reverse("imports:upload", args=["memberships"])).status_code in (302, 403)
    clerk.user_permissions.add(
        *Permission.objects.filter(codename__in=["decide_membership", "sign_membership"])
    )
    assert client.get(reverse("imports:upload", args=["memberships"])).status_code == 200


def test_admission_date_alone_is_enough(network):
    row = {"N° FINESS": "310781406", "Collège": "Établissements", "Adhérent depuis": "15/03/2024"}
    confirm(batch=staged(row), user=None)
    events = MembershipEvent.objects.values_list("kind", "on")
    assert set(events) == {("application", date(2024, 3, 15)), ("admission", date(2024, 3, 15))}
    assert count_states(staged(row)) == {"unchanged": 1}
