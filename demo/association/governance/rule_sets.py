"""The rules of the governing bodies: an adopted version with fictitious articles, and a draft."""

from association.governance.bodies.services.statutes import adopt_rules, draft_rules
from association.governance.models import Body, DecisionRule
from demo.key_dates import ASSEMBLIES
from demo.utils.records import update_record

Kind = Body.Kind
Regime = DecisionRule.Regime
ADOPTED_ON = ASSEMBLIES[5]
ADOPTED_BY = "Assemblée générale du 23 juin 2023, résolution n° 7"

#: The article references shared by the decision-making bodies.
SHARED_RULES = {
    "secret_article": "art. 15",
    "remote_article": "art. 16",
    "speaking_article": "règlement intérieur, art. 4",
}
#: The rules of each body.
RULES = {
    Kind.ASSEMBLY: SHARED_RULES
    | {
        "notice_article": "art. 10",
        "callers_article": "art. 10",
        "proxies_article": "art. 13",
        "casting_article": "art. 14",
        "remote_attendance": True,
        "weights_article": "art. 11",
    },
    Kind.BOARD: SHARED_RULES
    | {
        "notice_article": "art. 20",
        "callers_article": "art. 20",
        "proxies_article": "art. 22",
        "casting_article": "art. 23",
        "remote_attendance": True,
        "speaking_slot": True,
        "weights_article": "art. 19",
    },
    Kind.EXECUTIVE_BOARD: SHARED_RULES
    | {
        "notice_article": "art. 26",
        "callers_article": "art. 26",
        "proxies_article": "art. 27",
        "casting_article": "art. 23",
        "weights_article": "art. 25",
    },
    Kind.SCIENTIFIC_COUNCIL: {
        "notice_days": 15,
        "notice_article": "règlement intérieur, art. 9",
        "proxy_cap": 0,
    },
    Kind.PATIENTS_COMMITTEE: {
        "notice_days": 15,
        "notice_article": "règlement intérieur, art. 10",
        "proxy_cap": 0,
    },
}
#: (body, regime) → (quorum article, majority article, changed values).
DECISIONS = {
    (Kind.ASSEMBLY, Regime.ORDINARY): ("art. 12", "art. 14", {"quorum_per_college": True}),
    (Kind.ASSEMBLY, Regime.EXTRAORDINARY): ("art. 17", "art. 17", {"quorum_per_college": True}),
    (Kind.ASSEMBLY, Regime.DISSOLUTION): ("art. 31", "art. 31", {}),
    (Kind.BOARD, Regime.ORDINARY): ("art. 21", "art. 23", {}),
    (Kind.EXECUTIVE_BOARD, Regime.ORDINARY): ("art. 27", "art. 27", {}),
    (Kind.SCIENTIFIC_COUNCIL, Regime.ORDINARY): ("règlement intérieur, art. 9", "", {}),
    (Kind.PATIENTS_COMMITTEE, Regime.ORDINARY): ("règlement intérieur, art. 10", "", {}),
}


def create_rule_sets(bodies, secretary):
    """Adopt a version for each body, then prepare the next one of the board."""
    for kind, body in bodies.items():
        rules = draft_rules(body=body, user=secretary)
        update_record(rules, **RULES[kind])
        for row in rules.decision_rules.all():
            quorum, majority, values = DECISIONS[kind, row.regime]
            update_record(row, quorum_article=quorum, majority_article=majority, **values)
        adopt_rules(rule_set=rules, effective_on=ADOPTED_ON, adopted_by=ADOPTED_BY, user=secretary)
    _prepare(draft_rules(body=bodies[Kind.BOARD], user=secretary))


def _prepare(rules):
    """Fill in the board's draft rules, which lower the quorum to a third in each college."""
    update_record(rules, proxy_cap=2, remote_voting=True, remote_article="art. 16, à réécrire")
    third = {"quorum_numerator": 1, "quorum_denominator": 3, "quorum_per_college": True}
    update_record(rules.decision_rules.get(), **third, quorum_article="art. 21, à réécrire")
