"""The rules of a body: their wording, and how a version is drafted, edited, adopted and then frozen."""

from datetime import date, timedelta

import pytest
from django.utils import timezone

from association.governance.bodies.rules.statutes import Statutes, VoteWeight
from association.governance.bodies.rules.wording import build_chapters, compare_statutes
from association.governance.bodies.services import statutes
from association.governance.bodies.services.usual_agenda import save_usual_agenda
from association.governance.models import Body, DecisionRule, Meeting, RuleSet
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.models import AuditEntry
from tests.association.governance.factories import create_bodies, create_college, create_draft_meeting
from tests.shared_fixtures import shared_fixture


def get_rule_sentences(rules=None, decisions=None, voices=(), **about):
    """Return {clause key: sentence}, with no-break spaces replaced by ordinary spaces."""
    decisions = [DecisionRule(regime="ordinary")] if decisions is None else decisions
    all_chapters = build_chapters(Statutes(rules or RuleSet(), decisions, voices, **about))
    return {
        clause.key: clause.text.replace("\u00a0", " ")
        for chapter in all_chapters
        for clause in chapter.clauses
    }


@pytest.mark.parametrize(
    ("key", "rules", "sentence"),
    [
        ("notice", {"notice_days": 1}, "La convocation est envoyée au moins 1 jour avant la séance, avec "
         "l’ordre du jour."),
        ("callers", {}, "La séance est convoquée par la présidence, par le conseil d’administration ou par "
         "un quart des membres."),
        ("callers", {"board_can_convene": False, "callers_numerator": 0}, "La séance est convoquée par la "
         "présidence."),
        ("proxies", {"proxy_cap": 0}, "Le vote par procuration n’est pas autorisé."),
        ("proxies", {}, "Un membre absent peut donner pouvoir à un autre membre de son collège. Chaque "
         "membre peut détenir 2 pouvoirs au plus, en plus de sa propre voix."),
        ("secret", {}, "Les élections ont lieu au scrutin secret. Les autres votes ont lieu à main levée, "
         "ou au scrutin secret dès qu’un membre le demande."),
        ("secret", {"has_secret_elections": False, "secret_ballot_min_requests": 0},
         "Les votes ont lieu à main levée."),
        ("remote", {"remote_attendance": True}, "La participation à distance est autorisée et compte dans "
         "le quorum. Le vote électronique a lieu sur place uniquement."),
        ("casting", {"casting_vote": False}, "En cas d’égalité des voix, la décision n’est pas adoptée."),
    ],
)  # fmt: skip
def test_rule_is_rendered_as_a_sentence(key, rules, sentence):
    assert get_rule_sentences(RuleSet(**rules))[key] == sentence


def test_quorum_and_majority_sentences_are_rendered_for_each_regime():
    ordinary = DecisionRule(regime="ordinary", quorum_per_college=True, majority_base="ballots")
    half = {"quorum_numerator": 50, "quorum_denominator": 100, "quorum_base": "voices"}
    second_call = {"second_numerator": 1, "second_denominator": 10}
    two_thirds = {"majority_numerator": 2, "majority_denominator": 3, "majority_strict": False}
    dissolution = DecisionRule(regime="dissolution", **half, **second_call, **two_thirds)
    sentences = get_rule_sentences(decisions=[ordinary, dissolution])
    assert "présents ou représentés, dans l’ensemble et dans chaque collège" in sentences["ordinary_quorum"]
    assert "quel que soit le nombre de présents" in sentences["ordinary_second"]
    assert (
        "plus de la moitié de tous les votes, blancs et abstentions compris" in sentences["ordinary_majority"]
    )
    assert sentences["dissolution_quorum"] == "Il faut la moitié des voix, présentes ou représentées."
    assert "délibère avec un dixième des voix, présentes ou représentées" in sentences["dissolution_second"]
    assert "deux tiers des voix pour et contre" in sentences["dissolution_majority"]
    no_quorum = DecisionRule(regime="ordinary", quorum_numerator=0)
    assert "ordinary_second" not in get_rule_sentences(decisions=[no_quorum]), (
        "nothing is missed where nothing is asked"
    )
    quarter = DecisionRule(regime="ordinary", majority_denominator=4)
    assert "avec plus d’un quart des voix" in get_rule_sentences(decisions=[quarter])["ordinary_majority"]


def test_vote_weight_sentence_names_colleges_only_when_weights_differ():
    voices = [
        VoteWeight(1, "Hôpitaux", 2),
        VoteWeight(2, "Libéraux", 1),
        VoteWeight(3, "Amis", 0),
        VoteWeight(4, "3C", 1),
    ]
    assert get_rule_sentences(voices=voices)["voices"] == (
        "Hôpitaux : chaque membre a 2 voix. Libéraux · 3C : chaque membre a une voix. Amis : chaque membre "
        "a voix consultative."
    )
    assert get_rule_sentences(voices=voices[1:2], is_assembly=False)["voices"] == "Chaque siège a une voix."
    types = [VoteWeight(1, "CHU", 4), VoteWeight(2, "Clinique", 2)]
    assert get_rule_sentences(voices=voices[1:2], type_weights=types)["voices"] == (
        "Chaque membre a une voix. Exceptions par type d’organisation, CHU : chaque membre a 4 voix. "
        "Clinique : chaque membre a 2 voix."
    )


def test_two_versions_are_compared_rule_by_rule():
    old = Statutes(RuleSet(notice_article="art. 9"), [DecisionRule(regime="ordinary")])
    third = DecisionRule(regime="ordinary", quorum_denominator=3)
    new = Statutes(RuleSet(notice_article="art. 10"), [third, DecisionRule(regime="dissolution")])
    changes_by_key = {change.key: change for change in compare_statutes(old, new)}
    assert set(changes_by_key) == {"notice", "ordinary_quorum", "dissolution_quorum", "dissolution_second",
                          "dissolution_majority"}  # fmt: skip
    assert changes_by_key["notice"].before.text == changes_by_key["notice"].after.text, (
        "only its article moves"
    )
    assert changes_by_key["dissolution_quorum"].before is None
    assert [
        change.after for change in compare_statutes(new, old) if change.key.startswith("dissolution")
    ] == [None] * 3
    assert compare_statutes(old, old) == []


@shared_fixture
def assembly():
    create_college("Hôpitaux")
    return create_bodies()[Body.Kind.ASSEMBLY]


def build_rule_changes(rule_set, **values):
    """Return the keyword arguments of change_rules() that change only these values."""
    excluded_fields = {"id", "rule_set", "regime"}
    decisions = {
        rule.regime: {
            field.name: getattr(rule, field.name)
            for field in rule._meta.fields
            if field.name not in excluded_fields
        }
        for rule in rule_set.decision_rules.all()
    }
    voices = {row.college_id: row.vote_weight for row in rule_set.college_weights.all()}
    types = {row.type: row.vote_weight for row in rule_set.type_weights.all()}
    return {
        "rule_set": rule_set,
        "values": values,
        "decisions": decisions,
        "college_weights": voices,
        "types": types,
    }


def test_next_version_copies_current_one_and_applies_from_its_date(assembly):
    soon = create_draft_meeting(assembly, in_days=10)
    later = create_draft_meeting(assembly, in_days=90)
    first = assembly.rule_sets.get()
    draft = statutes.draft_rules(body=assembly)
    assert draft.version == 2 and draft.decision_rules.count() == 3
    assert compare_statutes(statutes.load_statutes(first), statutes.load_statutes(draft)) == []
    with pytest.raises(BusinessRuleError, match="déjà en préparation"):
        statutes.draft_rules(body=assembly)
    statutes.change_rules(**build_rule_changes(draft, notice_days=21))
    entry = AuditEntry.objects.for_instance(draft).get(action="governance.change_rules")
    assert "21" in entry.values["notice"][1]

    day = timezone.localdate() + timedelta(days=60)
    with pytest.raises(BusinessRuleError, match="Indiquez la décision"):
        statutes.adopt_rules(rule_set=draft, effective_on=day, adopted_by=" ")
    with pytest.raises(BusinessRuleError, match="choisissez une date postérieure"):
        statutes.adopt_rules(rule_set=draft, effective_on=date(2021, 1, 1), adopted_by="AGE")
    statutes.adopt_rules(rule_set=draft, effective_on=day, adopted_by="AGE du 12 mai")
    versions = assembly.rule_sets
    assert (versions.in_force().first(), versions.in_force(day).first()) == (first, draft)
    pinned = dict(Meeting.objects.values_list("pk", "rule_set__version"))
    assert pinned == {soon.pk: 1, later.pk: 2}, "a meeting in preparation follows the rules of its day"


@pytest.mark.parametrize(
    ("fields", "is_editable"),
    [
        ({"state": "draft"}, True),
        ({"state": "cancelled"}, True),
        ({"state": "approved", "is_recorded_afterwards": True}, True),
        ({"state": "convened"}, False),
        ({"state": "approved"}, False),
    ],
)
def test_adopted_version_is_editable_until_a_meeting_is_called_under_it(assembly, fields, is_editable):
    adopted = create_draft_meeting(assembly).rule_set
    Meeting.objects.update(**fields)
    refusal = get_refusal(statutes.change_rules, **build_rule_changes(adopted, notice_days=1))
    adopted.refresh_from_db()
    assert (adopted.notice_days == 1, "n’est plus modifiable" in refusal) == (is_editable, not is_editable)


def test_adopted_version_is_not_discarded_or_left_incomplete(assembly):
    adopted = assembly.rule_sets.get()
    with pytest.raises(BusinessRuleError, match="déjà adoptée"):
        statutes.discard_rules(rule_set=adopted)
    with pytest.raises(BusinessRuleError, match="Indiquez le quorum"):
        statutes.change_rules(**build_rule_changes(adopted) | {"decisions": {}})


def test_date_of_a_version_moves_between_its_neighbours_and_never_after_its_meetings(assembly):
    def move(rule_set, days):
        day = timezone.localdate() + timedelta(days=days)
        return get_refusal(statutes.adopt_rules, rule_set=rule_set, effective_on=day, adopted_by="AGE")

    first = assembly.rule_sets.get()
    second = statutes.draft_rules(body=assembly)
    assert not move(first, 0) and not move(second, 20)
    create_draft_meeting(assembly, in_days=10), create_draft_meeting(assembly, in_days=30)
    assert "applique ces règles" in move(first, 12)
    assert "date antérieure" in move(first, 20)
    with pytest.raises(BusinessRuleError, match="Fixer la date d’effet"):
        create_draft_meeting(assembly, in_days=-100)
    assert not move(first, -200)
    create_draft_meeting(assembly, in_days=-100)
    assert list(Meeting.objects.order_by("starts_at").values_list("rule_set__version", flat=True)) == [
        1,
        1,
        2,
    ]


def test_draft_version_is_validated_and_can_be_discarded(assembly):
    draft = statutes.draft_rules(body=assembly)
    with pytest.raises(BusinessRuleError, match="Rien ne change"):
        statutes.change_rules(**build_rule_changes(draft))
    fingerprint = statutes.get_rule_set_fingerprint(draft)
    statutes.change_rules(
        **build_rule_changes(draft, board_can_convene=False, president_can_convene=False, callers_numerator=0)
    )
    with pytest.raises(statutes.RuleSetChangedError, match="a modifié cette version entre-temps"):
        statutes.adopt_rules(
            rule_set=draft, effective_on=date(2090, 1, 1), adopted_by="AGE", seen_as=fingerprint
        )
    with pytest.raises(BusinessRuleError, match="Indiquez qui peut convoquer"):
        statutes.adopt_rules(rule_set=draft, effective_on=date(2090, 1, 1), adopted_by="AGE")
    statutes.discard_rules(rule_set=draft)
    with pytest.raises(BusinessRuleError, match="n’existe plus"):
        statutes.discard_rules(rule_set=draft)
    assert statutes.draft_rules(body=assembly).version == 2


def test_agenda_of_a_meeting_becomes_the_usual_one_if_it_keeps_the_patients_item(assembly):
    meeting = create_draft_meeting(assembly)
    meeting.items.all().delete()
    meeting.items.create(title="Budget", kind="decision", order=1)
    with pytest.raises(BusinessRuleError, match="Les associations de patients ont la parole"):
        save_usual_agenda(meeting=meeting)
    meeting.items.create(title="Patients", kind="patients", order=2)
    save_usual_agenda(meeting=meeting)
    assert [item.title for item in create_draft_meeting(assembly).items.all()] == ["Budget", "Patients"]
    with pytest.raises(BusinessRuleError, match="déjà ceux de l’ordre du jour habituel"):
        save_usual_agenda(meeting=meeting)
