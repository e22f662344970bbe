"""Real statutes of French associations and networks, entered in the rules form and then evaluated.

Each case names its source, from which only the rules are taken, paraphrased. Rules that the form cannot
express are listed in `unsaid`, and the form must mention them as unsupported.
"""

from dataclasses import dataclass, field

import pytest

from association.governance.bodies.backoffice.rule_forms import DraftRuleSetForm
from association.governance.bodies.rules.shares import RequiredFraction
from association.governance.bodies.rules.wording import build_chapters
from association.governance.bodies.services import statutes
from association.governance.models import Body
from association.membership.models import College
from association.organisations.models import OrganisationType
from tests.association.governance.backoffice_helpers import build_post_data
from tests.association.governance.factories import create_bodies, create_college
from tests.cms.backoffice.helpers import get_html
from tests.shared_fixtures import shared_fixture

ASSEMBLY = Body.Kind.ASSEMBLY
BOARD = Body.Kind.BOARD
BUREAU = Body.Kind.EXECUTIVE_BOARD
TYPES = {1: "CHU", 2: "Centre hospitalier", 3: "Clinique"}


def part(rule, numerator, denominator=1, *, plus_one=False):
    """Return the form field of a share, in words."""
    return {rule: str(RequiredFraction(numerator, denominator, plus_one)) if numerator else "aucun"}


@dataclass(frozen=True)
class Text:
    """A test case: one set of statutes.

    Attributes:
        typed: The form fields that the secretary changes.
        counted: The expected thresholds, as {rule: (total, number required)}.
        read: Phrases expected in the wording of the rules.
        unsaid: Rules that the form cannot express, expected on the form page.
    """

    name: str
    source: str
    body: str
    typed: dict
    counted: dict
    read: list = field(default_factory=list)
    unsaid: list = field(default_factory=list)


TEXTS = [
    Text(
        "Association de la loi de 1901",
        "modèle de statuts des préfectures",
        ASSEMBLY,
        part("callers", 1, 2, plus_one=True)
        | part("ordinary-quorum", 0)
        | part("ordinary-majority", 1, 2, plus_one=True)
        | {"ordinary-majority_base": "present", "board_can_convene": None, "secret_ballot_min_requests": 0},
        {"callers": (156, 79), "ordinary majority": (91, 46)},
        ["par la présidence ou par la moitié plus un des membres", "Aucun quorum n’est exigé"],
    ),
    Text(
        "Association reconnue d’utilité publique",
        "statuts types du ministère de l’intérieur",
        ASSEMBLY,
        part("extraordinary-quorum", 1, 4)
        | part("extraordinary-second", 0)
        | part("extraordinary-majority", 2, 3)
        | {"extraordinary-majority_base": "present"}
        | part("dissolution-quorum", 1, 2, plus_one=True),
        {
            "extraordinary quorum": (180, 45),
            "extraordinary majority": (90, 60),
            "dissolution quorum": (180, 91),
        },
        ["Il faut la moitié plus un des membres ayant voix délibérative, présents ou représentés"],
    ),
    Text(
        "Réseau de cancérologie de Lorraine, assemblée",
        "comptes rendus des assemblées générales d’Oncolor, 2004 et 2006",
        ASSEMBLY,
        part("ordinary-majority", 1, 2, plus_one=True)
        | {"ordinary-majority_base": "present", "voices_type_1": 4, "voices_type_2": 2},
        {"ordinary majority": (116, 59)},
        ["CHU : chaque membre a 4 voix. Centre hospitalier : chaque membre a 2 voix."],
    ),
    Text(
        "Réseau de cancérologie de Lorraine, bureau",
        "règlement intérieur du bureau d’Oncolor, art. 3 et 4",
        BUREAU,
        part("ordinary-quorum", 1, 2, plus_one=True)
        | {
            "ordinary-quorum_in_person": True,
            "ordinary-majority_base": "present",
            "election_method": "winner",
            "casting_vote": True,
        },
        {"ordinary quorum": (12, 7), "ordinary majority": (7, 4)},
        [
            "Il faut la moitié plus un des membres ayant voix délibérative, sans compter les pouvoirs",
            "celle qui l’emporte a tous les sièges. La majorité absolue",
        ],
        ["une élection au premier tour à la moitié des présents"],
    ),
    Text(
        "Réseau de cancérologie de Nouvelle-Aquitaine",
        "page « gouvernance » du réseau : sept collèges, le dernier consultatif",
        ASSEMBLY,
        {"voices": {"Partenaires": 0}},
        {},
        ["Partenaires : chaque membre a voix consultative"],
    ),
    Text(
        "Groupement de coopération sanitaire",
        "code de la santé publique, assemblée générale du groupement",
        ASSEMBLY,
        part("callers", 1, 3) | part("ordinary-quorum", 1, 2) | {"ordinary-quorum_base": "voices"},
        {"callers": (25, 9), "ordinary quorum": (100, 50)},
        ["Il faut la moitié des voix, présentes ou représentées"],
        ["un nombre de voix propre à chaque membre"],
    ),
    Text(
        "Fédération sportive agréée",
        "statuts types, décret n° 2002-648 du 29 avril 2002, art. 10 et 13 (option II)",
        ASSEMBLY,
        part("callers", 1, 3) | {"election_method": "people", "first_round_absolute": True},
        {"callers": (60, 20)},
        [
            "La majorité absolue des suffrages exprimés est requise au premier tour, puis la majorité "
            "relative suffit"
        ],
        ["un nombre de voix propre à chaque membre", "une prime à la liste arrivée en tête"],
    ),
    Text(
        "Association agréée de pêche, conseil d’administration",
        "statuts types, arrêté du 16 janvier 2013, art. 11, 18 et 41",
        BOARD,
        part("ordinary-quorum", 1, 2)
        | {
            "proxy_cap": 1,
            "proxies_same_college": None,
            "ordinary-quorum_in_person": True,
            "casting_vote": True,
            "first_round_absolute": None,
        },
        {"ordinary quorum": (15, 8)},
        ["Chaque membre peut détenir un seul pouvoir", "La majorité relative suffit dès le premier tour"],
    ),
    Text(
        "Association agréée de pêche, dissolution",
        "les mêmes, art. 41",
        ASSEMBLY,
        part("dissolution-quorum", 0)
        | part("dissolution-majority", 2, 3)
        | {"dissolution-majority_base": "members"},
        {"dissolution majority": (180, 120)},
        ["deux tiers des voix de tous les membres, présents ou non"],
    ),
    Text(
        "Mutuelle",
        "code de la mutualité, art. L. 114-12",
        ASSEMBLY,
        part("ordinary-quorum", 1, 4)
        | part("ordinary-second", 0)
        | part("extraordinary-quorum", 1, 2)
        | part("extraordinary-second", 1, 4)
        | part("extraordinary-majority", 2, 3)
        | {"advance_voting": True},
        {"ordinary quorum": (90, 23), "extraordinary quorum": (90, 45), "extraordinary second": (90, 23)},
        ["délibère avec un quart des membres ayant voix délibérative"],
        ["une élection par correspondance"],
    ),
    Text(
        "Association d’Alsace et de Moselle",
        "code civil local, art. 33, 37 et 41",
        ASSEMBLY,
        part("callers", 1, 10)
        | part("extraordinary-majority", 3, 4)
        | {"extraordinary-majority_base": "present"},
        {"callers": (156, 16), "extraordinary majority": (50, 38)},
        ["trois quarts des voix présentes et représentées"],
        ["propre à une seule sorte de décision"],
    ),
]


def needed(loaded_statutes, rule, whole):
    """Return the number that a rule (« callers », « ordinary quorum »…) requires out of a total."""
    if rule == "callers":
        return loaded_statutes.rules.callers.get_minimum(whole)
    regime, kind = rule.split()
    decision = loaded_statutes.decision(regime)
    if kind == "majority":
        return decision.majority_rule.needed(whole)
    return decision.quorum_rule(second_call=kind == "second").share.get_minimum(whole)


@shared_fixture
def colleges():
    return {name: create_college(name) for name in ("Hôpitaux", "Partenaires")}


@shared_fixture
def drafts(colleges):
    return {kind: statutes.draft_rules(body=body) for kind, body in create_bodies().items()}


@pytest.mark.parametrize("text", TEXTS, ids=lambda text: text.name)
def test_statutes_entered_in_form_give_expected_thresholds_and_wording(text, colleges, drafts):
    draft = drafts[text.body]
    default_voices = {"voices": dict.fromkeys((item.pk for item in colleges.values()), 1)}
    types = {OrganisationType(pk=pk, label=label): None for pk, label in TYPES.items()}
    form_kwargs = default_voices | {"instance": draft, "colleges": College.objects.all(), "types": types}
    unbound_form = DraftRuleSetForm(**form_kwargs)
    typed = {name: value for name, value in text.typed.items() if name != "voices"}
    typed |= {f"voices_{colleges[name].pk}": value for name, value in text.typed.get("voices", {}).items()}
    fields = [*unbound_form, *(item for decision in unbound_form.decisions for item in decision)]
    assert {*typed} <= {item.html_name for item in fields}, "the form has no such field"
    form = DraftRuleSetForm(data=build_post_data(fields, typed), **form_kwargs)
    assert form.is_valid(), form.errors
    parsed_statutes = form.statutes()
    assert {
        rule: (whole, needed(parsed_statutes, rule, whole)) for rule, (whole, _) in text.counted.items()
    } == text.counted
    rules_text = " ".join(
        clause.text for chapter in build_chapters(parsed_statutes) for clause in chapter.clauses
    )
    for phrase in text.read:
        assert phrase in rules_text.replace("\u00a0", " "), phrase


def test_form_names_the_rules_that_it_cannot_express(secretary_client, drafts):
    page = get_html(secretary_client.get(f"/admin/ruleset/modifier/{drafts[ASSEMBLY].pk}/"))
    assert [phrase for text in TEXTS for phrase in text.unsaid if phrase not in page] == []
