"""Random questions, whose answers are compared with a plain Python reading of the same facts."""

from dataclasses import replace
from decimal import Decimal
from random import Random

import pytest
from dateutil.relativedelta import relativedelta

from association.involvements.asking import EVER, NOW, Period
from association.organisations.models import Organisation
from association.people.models import Person
from association.questions.question import Condition, Group, dump_question
from cms.core.dated import today
from tests.association.questions.helpers import ask
from tests.association.questions.random_network import MONTHS, NUMBERS, Fact, Network, to_keys
from tests.factories import UserFactory

SEED = 117
QUESTION_COUNT = 100
MODELS = {"person": Person, "organisation": Organisation}
OTHER_SIDES = {"person": "organisation", "organisation": "person"}
LINKS = ("post", "seat")
LASTING = (*LINKS, "licence", "group", "membership", "consent")
DATED = (*LASTING, "training")
#: What a legal entity has if one of its sites has it.
FROM_SITES = ("post", "seat", "licence", "group", "training")
#: What the workplace of a person does not get from its legal entity.
NOT_FOR_SITES = ("post", "licence", "department")
MEMBER_ROLES = ["lead", "member"]


class Reader:
    """Answers a question on one day, record by record, without the database."""

    def __init__(self, network, day):
        self.network = network
        self.day = day
        self.facts = {}
        for fact in (*network.facts, *self.iter_workplace_facts()):
            if fact.code == "membership":
                status = "active" if fact.holds_on(day) else "resigned"
                fact = replace(fact, values={"status": {status if fact.start <= day else None}})
            self.facts.setdefault(fact.code, []).append(fact)

    def iter_workplace_facts(self):
        """Yield what people have through the posts that they hold."""
        facts = [fact for fact in self.network.facts if fact.holds_on(self.day)]
        for post in (fact for fact in facts if fact.code == "post"):
            workplace = post.organisation
            yield Fact(
                "organisation", post.person, values={"organisation": to_keys(workplace, workplace.parent)}
            )
            if workplace.department_id:
                yield Fact("department", post.person, values={"department": {workplace.department_id}})
            for fact in facts:
                if fact.code == "college" and fact.organisation in (workplace, workplace.parent):
                    yield Fact("college", post.person, values=fact.values)

    def select(self, part, side, *, is_workplace=False):
        everybody = set(self.network.people if side == "person" else self.network.organisations)
        if isinstance(part, Group):
            answers = [self.select(child, side, is_workplace=is_workplace) for child in part.parts]
            return set().union(*answers) if part.is_any else everybody.intersection(*answers)
        holders = self.find_holders(part, side)
        if side == "organisation" and part.code in FROM_SITES:
            holders |= {holder.parent for holder in holders if holder.parent}
        if is_workplace and part.code not in NOT_FOR_SITES:
            holders |= {site for site in everybody if site.parent in holders}
        return everybody - holders if part.is_negated else holders

    def find_holders(self, condition, side):
        facts = [
            fact
            for fact in self.facts.get(condition.code, ())
            if self.is_in_period(fact, condition.period) and has_values(fact, condition)
        ]
        if condition.linked:
            other_side = OTHER_SIDES[side]
            others = self.select(condition.linked, other_side, is_workplace=side == "person")
            facts = [fact for fact in facts if getattr(fact, other_side) in others]
        holders = {getattr(fact, side) for fact in facts}
        if (condition.code, side) == ("group", "organisation"):
            for role in (fact for fact in facts if fact.organisation is None):
                days = filter(role.holds_on, self.list_days(condition.period))
                holders |= {self.find_main_workplace(role.person, day) for day in days}
        return holders - {None}

    def list_days(self, period):
        """Return the first day of a period, and each of its days on which something may change."""
        if period.is_now:
            return [self.day]
        first_day = period.first_day or self.network.days[0]
        if period.months:
            first_day = self.day - relativedelta(months=period.months)
        last_day = period.last_day or self.day
        return [day for day in (first_day, *self.network.days) if first_day <= day <= last_day]

    def is_in_period(self, fact, period):
        if fact.code not in DATED:
            return fact.holds_on(self.day)
        if fact.code == "consent" and period.is_now:
            return fact is self.find_last_answer(fact)
        return any(map(fact.holds_on, self.list_days(period)))

    def find_last_answer(self, consent):
        answers = [
            fact
            for fact in self.facts["consent"]
            if (fact.person, fact.values["purpose"]) == (consent.person, consent.values["purpose"])
            and fact.start <= self.day
        ]
        return max(reversed(answers), key=lambda fact: fact.start, default=None)

    def find_main_workplace(self, person, day):
        posts = [post for post in self.facts["post"] if post.person == person and post.holds_on(day)]
        post = max(posts, key=lambda post: ("main" in post.values["rank"], post.start), default=None)
        return post and post.organisation


def has_values(fact, condition):
    asked = {"role": MEMBER_ROLES} if fact.code == "group" else {}
    for code, values in {**asked, **condition.values}.items():
        own = fact.values[code]
        if isinstance(own, Decimal):
            lowest, highest = values
            if not Decimal(lowest or "-inf") <= own <= Decimal(highest or "inf"):
                return False
        elif own.isdisjoint(values):
            return False
    return True


class Asker:
    """Draws questions about the kinds of facts of a network, and the values that these have."""

    def __init__(self, network):
        self.random = network.random
        self.day = today()
        self.days = network.days
        self.values = {side: {} for side in MODELS}
        for facts in Reader(network, today()).facts.values():
            for fact in facts:
                for side in (side for side in MODELS if getattr(fact, side)):
                    qualifiers = self.values[side].setdefault(fact.code, {})
                    for code, values in fact.values.items():
                        choices = qualifiers.setdefault(code, set())
                        choices.update(values if isinstance(values, set) else ())

    def draw_question(self):
        """Return a list, the day as of which it is read, and a question."""
        side = self.random.choice(list(MODELS))
        self.day = self.random.choice([today(), self.random.choice(self.days)])
        return side, self.day, self.draw_group(side)

    def draw_group(self, side, depth=0):
        parts = [
            self.draw_group(side, depth + 1)
            if depth == 0 and self.random.random() < 0.2
            else self.draw_condition(side, depth)
            for _ in range(self.random.choice([1, 1, 2, 3] if depth == 0 else [1, 1, 2]))
        ]
        return Group(parts, is_any=self.random.random() < 0.4)

    def draw_condition(self, side, depth):
        is_link = depth < 2 and self.random.random() < 0.25
        code = self.random.choice(LINKS if is_link else list(self.values[side]))
        values = {
            name: self.draw_values(name, sorted(choices))
            for name, choices in self.values[side][code].items()
            if self.random.random() < (0.2 if is_link else 0.5)
        }
        linked = self.draw_group(OTHER_SIDES[side], depth + 1) if is_link else None
        return Condition(code, values, self.draw_period(code), self.random.random() < 0.3, linked)

    def draw_values(self, name, choices):
        if name == "function":
            return [self.random.choice(choices)]
        if choices:
            return self.random.sample(choices, self.random.randint(1, min(2, len(choices))))
        lowest, highest = sorted(self.random.choices(NUMBERS, k=2), key=Decimal)
        return self.random.choice([[lowest, ""], ["", highest], [lowest, highest]])

    def draw_period(self, code):
        if code not in DATED:
            return EVER
        first_day, last_day = sorted(self.random.choices(self.days, k=2))
        periods = [
            EVER,
            Period(months=self.random.choice(MONTHS)),
            Period(first_day=min(first_day, self.day)),
            Period(last_day=last_day),
            Period(first_day=first_day, last_day=last_day),
        ]
        return self.random.choice([*periods, NOW, NOW] if code in LASTING else periods)


@pytest.mark.django_db
@pytest.mark.slow
@pytest.mark.both_databases
def test_random_questions_agree_with_a_plain_reading():
    network = Network(Random(SEED))
    asker = Asker(network)
    user = UserFactory(is_superuser=True)
    sizes = {"person": len(network.people), "organisation": len(network.organisations)}
    telling_count = 0

    for _ in range(QUESTION_COUNT):
        side, day, question = asker.draw_question()
        expected = Reader(network, day).select(question, side)

        assert ask(MODELS[side], user, question, on=day) == expected, (side, day, dump_question(question))
        if 0 < len(expected) < sizes[side]:
            telling_count += 1

    assert telling_count > QUESTION_COUNT / 2
