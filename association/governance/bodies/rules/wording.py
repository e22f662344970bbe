"""The rules of a body as French sentences with their articles, and the differences between two versions."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, cast

from association.governance.bodies.rules.articles import format_article
from association.governance.bodies.rules.statutes import Statutes, VoteWeight
from association.governance.votes.rules.seat_allocation import ElectionMethod
from cms.core.french import format_count

if TYPE_CHECKING:
    from association.governance.meetings.rules.quorum import QuorumRule
    from association.governance.models import DecisionRule, RuleSet


#: The label of each clause, by key. Keys are the same in every version, so versions are compared by key.
CLAUSE_LABELS = {
    "notice": "Délai",
    "callers": "Auteur de la convocation",
    "speaking": "Parole des patients",
    "quorum": "Quorum",
    "second": "Seconde convocation",
    "majority": "Majorité",
    "proxies": "Pouvoirs",
    "blank": "Pouvoirs en blanc",
    "delegates": "Délégués",
    "voices": "Nombre de voix",
    "casting": "Partage des voix",
    "secret": "Scrutin secret",
    "election": "Élections",
    "withdrawal": "Liens d’intérêts",
    "remote": "À distance",
    "advance": "Vote par correspondance",
}


@dataclass(frozen=True)
class Clause:
    """One rule as a French sentence, with its article.

    Attributes:
        topic: A key of CLAUSE_LABELS.
        regime: The regime (kind of decision) that the rule applies to, if any.
    """

    topic: str
    text: str
    article: str = ""
    regime: str = ""

    @property
    def key(self) -> str:
        return f"{self.regime}_{self.topic}" if self.regime else self.topic

    @property
    def subject(self) -> str:
        return CLAUSE_LABELS[self.topic]


def get_clause_labels() -> dict[str, str]:
    """Return the label of every possible clause, by key: « quorum (décisions extraordinaires) »."""
    regimes = {
        "ordinary": "décisions ordinaires",
        "extraordinary": "décisions extraordinaires",
        "dissolution": "dissolution",
    }
    names = {about: subject[0].lower() + subject[1:] for about, subject in CLAUSE_LABELS.items()}
    by_regime = {
        f"{regime}_{about}": f"{names[about]} ({regime_label})"
        for regime, regime_label in regimes.items()
        for about in ("quorum", "second", "majority")
    }
    return names | by_regime


@dataclass(frozen=True)
class StatutesChapter:
    key: str
    heading: str
    clauses: tuple[Clause, ...]


@dataclass(frozen=True)
class ClauseChange:
    """A clause that differs between two versions. `before` or `after` is None if that version lacks it."""

    heading: str
    before: Clause | None
    after: Clause | None

    @property
    def _clause(self) -> Clause:
        return cast(Clause, self.after or self.before)

    @property
    def key(self) -> str:
        return self._clause.key

    @property
    def subject(self) -> str:
        return self._clause.subject


def build_chapters(statutes: Statutes) -> list[StatutesChapter]:
    """Return all the rules in French, in the order of a meeting: convocation, quorum, proxies, voting."""
    rules = statutes.rules
    return [
        StatutesChapter(
            "calling",
            "Convocation",
            (_describe_notice(rules), _describe_callers(rules), _describe_patient_slot(statutes)),
        ),
        *(_build_decision_chapter(rule) for rule in statutes.decisions),
        StatutesChapter("proxies", "Pouvoirs", _describe_proxies(rules) + _describe_delegates(statutes)),
        StatutesChapter(
            "voting",
            "Vote",
            (
                _describe_vote_weights(statutes),
                _describe_casting_vote(rules),
                _describe_secret_ballot(rules),
                _describe_election(rules),
                _describe_withdrawal(rules),
                _describe_remote_attendance(rules),
                _describe_advance_voting(rules),
            ),
        ),
    ]


def compare_statutes(before: Statutes, after: Statutes) -> list[ClauseChange]:
    """Return the clauses that differ between two versions, in chapter order, with removed clauses last."""
    old = _index_clauses(before)
    new = _index_clauses(after)
    differences = []
    for key in [*new, *(key for key in old if key not in new)]:
        heading, new_clause = new.get(key, ("", None))
        former_heading, old_clause = old.get(key, ("", None))
        if old_clause != new_clause:
            differences.append(ClauseChange(heading or former_heading, old_clause, new_clause))
    return differences


def _index_clauses(statutes: Statutes) -> dict[str, tuple[str, Clause]]:
    return {
        clause.key: (chapter.heading, clause)
        for chapter in build_chapters(statutes)
        for clause in chapter.clauses
    }


def _describe_notice(rules: RuleSet) -> Clause:
    days = rules.notice_days
    if days:
        text = (
            f"La convocation est envoyée au moins {_format_days(days)} avant la séance, avec l’ordre du jour."
        )
    else:
        text = "La convocation peut être envoyée jusqu’au jour de la séance."
    return Clause("notice", text, format_article(rules.notice_article))


def _describe_callers(rules: RuleSet) -> Clause:
    callers = []
    if rules.president_can_convene:
        callers.append("la présidence")
    if rules.board_can_convene:
        callers.append("le conseil d’administration")
    if rules.callers:
        callers.append(f"{rules.callers} des membres")
    if callers:
        text = f"La séance est convoquée par {_join_alternatives(callers)}."
    else:
        text = "Indiquez qui peut convoquer la séance."
    return Clause("callers", text, format_article(rules.callers_article))


def _describe_patient_slot(statutes: Statutes) -> Clause:
    if statutes.rules.speaking_slot:
        text = (
            "Chaque séance réserve un temps de parole aux associations de patients : il est obligatoire "
            "pour envoyer la convocation."
        )
    else:
        text = "Le temps de parole des associations de patients est facultatif."
    return Clause("speaking", text, format_article(statutes.rules.speaking_article))


def _build_decision_chapter(rule: DecisionRule) -> StatutesChapter:
    first = rule.quorum_rule()
    majority = rule.majority_rule
    clauses = [Clause("quorum", _describe_quorum(first), format_article(rule.quorum_article), rule.regime)]
    if first.share:
        clauses.append(
            Clause("second", _describe_second_call(rule), format_article(rule.quorum_article), rule.regime)
        )
    base_note = {
        "cast": " : les blancs et les abstentions ne comptent pas",
        "ballots": "",
        "present": " : ne pas voter revient à voter contre",
        "members": " : une absence équivaut à un vote contre",
    }[majority.base]
    text = f"Une décision est adoptée avec {majority}{base_note}."
    clauses.append(Clause("majority", text, format_article(rule.majority_article), rule.regime))
    return StatutesChapter(rule.regime, rule.get_regime_display(), tuple(clauses))


def _describe_quorum(rule: QuorumRule) -> str:
    if not rule.share:
        return "Aucun quorum n’est exigé."
    per_college = ", dans l’ensemble et dans chaque collège" if rule.per_college else ""
    return f"Il faut {rule} {_describe_quorum_base(rule)}{per_college}."


def _describe_second_call(rule: DecisionRule) -> str:
    second_rule = rule.quorum_rule(second_call=True)
    if second_rule.share:
        threshold = f"avec {second_rule} {_describe_quorum_base(second_rule)}"
    else:
        threshold = "quel que soit le nombre de présents"
    return (
        f"À défaut, une seconde séance, tenue au moins {_format_days(rule.second_call_days)} après, "
        f"délibère {threshold}."
    )


def _describe_quorum_base(rule: QuorumRule) -> str:
    if rule.in_person:
        base = "des voix" if rule.by_weight else "des membres ayant voix délibérative"
        return f"{base}, sans compter les pouvoirs"
    if rule.by_weight:
        return "des voix, présentes ou représentées"
    return "des membres ayant voix délibérative, présents ou représentés"


def _describe_proxies(rules: RuleSet) -> tuple[Clause, ...]:
    article = format_article(rules.proxies_article)
    if not rules.proxy_cap:
        return (Clause("proxies", "Le vote par procuration n’est pas autorisé.", article),)
    holder = "un autre membre de son collège" if rules.proxies_same_college else "un autre membre"
    cap = "un seul pouvoir" if rules.proxy_cap == 1 else f"{rules.proxy_cap} pouvoirs au plus"
    if rules.takes_blank_proxies:
        blank = "Un pouvoir en blanc est attribué au membre présent qui en détient le moins."
    else:
        blank = "Les pouvoirs en blanc ne sont pas autorisés : le mandataire doit être désigné."
    return (
        Clause(
            "proxies",
            f"Un membre absent peut donner pouvoir à {holder}. Chaque membre peut détenir {cap}, en plus de "
            "sa propre voix.",
            article,
        ),
        Clause("blank", blank, article),
    )


def _describe_delegates(statutes: Statutes) -> tuple[Clause, ...]:
    if not statutes.is_assembly:
        return ()
    if statutes.rules.allows_delegates:
        text = "Un membre peut envoyer un délégué de son choix, nommé pour une seule séance."
    else:
        text = "Seuls le représentant d’un membre et ses suppléants peuvent siéger pour lui."
    return (Clause("delegates", text, format_article(statutes.rules.proxies_article)),)


def _describe_vote_weights(statutes: Statutes) -> Clause:
    """Describe the vote weights. Colleges are named only if their weights differ."""
    voter_noun = "membre" if statutes.is_assembly else "siège"
    numbers = {entry.number for entry in statutes.college_weights} or {1}
    if len(numbers) == 1:
        text = f"Chaque {voter_noun} {_format_vote_count(*numbers)}."
    else:
        text = _format_weight_groups(statutes.college_weights, voter_noun)
    if statutes.type_weights:
        text += (
            f" Exceptions par type d’organisation, {_format_weight_groups(statutes.type_weights, voter_noun)}"
        )
    return Clause("voices", text, format_article(statutes.rules.weights_article))


def _format_weight_groups(weights: Sequence[VoteWeight], voter_noun: str) -> str:
    """Group names by weight: « Hôpitaux · CHU : chaque membre a 2 voix. Libéraux : … »"""
    names: dict[int, list[str]] = {}
    for entry in weights:
        names.setdefault(entry.number, []).append(entry.name)
    return " ".join(
        f"{' · '.join(names[number])} : chaque {voter_noun} {_format_vote_count(number)}."
        for number in sorted(names, reverse=True)
    )


def _format_vote_count(number: int) -> str:
    if number == 0:
        return "a voix consultative"
    return "a une voix" if number == 1 else f"a {number} voix"


def _describe_casting_vote(rules: RuleSet) -> Clause:
    if rules.casting_vote:
        text = "En cas d’égalité des voix, celle de la présidence est prépondérante."
    else:
        text = "En cas d’égalité des voix, la décision n’est pas adoptée."
    return Clause("casting", text, format_article(rules.casting_article))


def _describe_secret_ballot(rules: RuleSet) -> Clause:
    min_requests = rules.secret_ballot_min_requests
    method = "à main levée"
    if min_requests == 1:
        method += ", ou au scrutin secret dès qu’un membre le demande"
    elif min_requests:
        method += f", ou au scrutin secret dès que {min_requests} membres le demandent"
    if rules.has_secret_elections:
        text = f"Les élections ont lieu au scrutin secret. Les autres votes ont lieu {method}."
    else:
        text = f"Les votes ont lieu {method}."
    return Clause("secret", text, format_article(rules.secret_article))


def _describe_election(rules: RuleSet) -> Clause:
    if rules.election_method in ElectionMethod.proportional():
        text = f"L’instance élit {ElectionMethod(rules.election_method).label}, dans l’ordre de chaque liste."
    else:
        if rules.first_round_absolute:
            text = (
                "La majorité absolue des suffrages exprimés est requise au premier tour, puis la majorité "
                "relative suffit."
            )
        else:
            text = "La majorité relative suffit dès le premier tour."
        if rules.election_method == ElectionMethod.WINNER:
            text = f"L’instance élit {ElectionMethod.WINNER.label}. {text}"
    voters = "le collège de leur siège" if rules.college_elects_officers else "toute l’instance"
    text += f" Les membres du bureau sont élus par {voters}."
    return Clause("election", text, format_article(rules.election_article))


def _describe_withdrawal(rules: RuleSet) -> Clause:
    counts = "compte toujours" if rules.withdrawn_count_in_quorum else "ne compte plus"
    text = (
        f"Un membre ayant un lien d’intérêts avec un point se retire et ne vote pas ; il {counts} dans le "
        "quorum de ce point."
    )
    return Clause("withdrawal", text, format_article(rules.withdrawal_article))


def _describe_remote_attendance(rules: RuleSet) -> Clause:
    text = {
        (True, True): (
            "La participation à distance est autorisée et compte dans le quorum. Le vote électronique à "
            "distance est autorisé."
        ),
        (True, False): (
            "La participation à distance est autorisée et compte dans le quorum. Le vote électronique a "
            "lieu sur place uniquement."
        ),
        (False, True): ("La participation a lieu sur place. Le vote électronique à distance est autorisé."),
        (False, False): "La participation et le vote ont lieu sur place uniquement.",
    }[rules.remote_attendance, rules.remote_voting]
    return Clause("remote", text, format_article(rules.remote_article))


def _describe_advance_voting(rules: RuleSet) -> Clause:
    if rules.advance_voting:
        text = "Le vote par correspondance avant la séance est autorisé, sauf pour les élections."
    else:
        text = "Le vote par correspondance avant la séance n’est pas autorisé."
    return Clause("advance", text, format_article(rules.advance_article))


def format_article_reference(article: str) -> str:
    """Return « (article 12 des statuts) » with a leading space, or "" if there is no article."""
    return f" ({format_article(article)})" if article else ""


def _format_days(number: int) -> str:
    return format_count(number, "jour")


def _join_alternatives(names: Sequence[str]) -> str:
    *first, last = names
    return f"{', par '.join(first)} ou par {last}" if first else last
