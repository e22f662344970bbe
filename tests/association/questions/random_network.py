"""A small random network, written both to the database and as the plain facts that it stands for."""

from dataclasses import dataclass, field
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from random import Random

from dateutil.relativedelta import relativedelta
from django.utils import timezone

from association.custom_fields.models import CustomField
from association.membership.services import memberships
from association.organisations.models import CancerActivity, Organisation
from association.people.models import Person, Profession
from cms.core.dated import today
from tests import factories
from tests.association.privacy.services.factories import create_row

DAY = timedelta(days=1)
MONTHS = (3, 12, 24)
DEPARTMENTS = ("09", "31", "34")
#: Each function, with the words that find it.
FUNCTIONS = {"Cadre de santé": {"cadre", "SANTE cadre"}, "Cadre supérieur": {"cadre", "superieur"}, "": set()}
#: Each activity, with those that it is part of.
ACTIVITIES = {"MO008": [], "ME032": ["MO008"], "PTS03": ["ME032", "MO008"], "MO010": []}
NUMBERS = ("-1", "9", "10", "10.5")


@dataclass(frozen=True)
class Fact:
    """One thing that a person, an organisation or both have, from `start` until the exclusive `end`.

    Attributes:
        values: For each qualifier, the values that find the fact, or its number.
    """

    code: str
    person: Person | None = None
    organisation: Organisation | None = None
    start: date = date.min
    end: date | None = None
    values: dict = field(default_factory=dict)

    def holds_on(self, day):
        return self.start <= day and (self.end is None or day < self.end)


def to_keys(*records):
    return {str(record.pk) for record in records if record}


class Network:
    """Its rows begin and end on a few neighbouring days, which questions use too: bounds are often met."""

    def __init__(self, random: Random):
        self.random = random
        self.facts = []
        anchors = [today() - relativedelta(months=months) for months in (0, *MONTHS)]
        self.days = sorted(anchor + shift * DAY for anchor in anchors for shift in (-1, 0, 1))
        self.past_days = [day for day in self.days if day <= today()]
        entities = [self.add_organisation() for _ in range(6)]
        sites = [self.add_organisation(kind="site", parent=parent) for parent in entities[:3] * 2]
        self.organisations = entities + sites
        self.people = factories.PersonFactory.create_batch(20)
        self.add_custom_values(self.people, "person")
        self.add_custom_values(self.organisations, "organisation")
        self.add_professions()
        self.add_memberships(entities[:5])
        self.add_posts()
        self.add_licences()
        self.add_group_roles()
        self.add_seats()
        self.add_trainings()
        self.add_consents()

    def add(self, *args, **options):
        self.facts.append(Fact(*args, **options))

    def draw_period(self, days=None):
        start, end = sorted(self.random.sample(days or self.days, 2))
        return start, self.random.choice([end, None])

    def add_organisation(self, **values):
        department = self.random.choice([*DEPARTMENTS, None])
        organisation = factories.OrganisationFactory(department_id=department, **values)
        if department:
            self.add("department", organisation=organisation, values={"department": {department}})
        return organisation

    def add_custom_values(self, records, side):
        def define(label, kind, **values):
            target = records[0]._meta.label_lower
            return CustomField.objects.create(target=target, label=label, kind=kind, **values).key

        tags = [define(label, "tag") for label in ("Pilote", "Relecteur")]
        choice = define("GHT", "choice", choices=[["n", "Nord"], ["s", "Sud"]])
        number = define("Lits", "number")
        for record in records:
            if self.random.random() < 0.6:
                code = record.custom_values[choice] = self.random.choice("ns")
                self.add(choice, values={choice: {code}}, **{side: record})
            if self.random.random() < 0.6:
                text = record.custom_values[number] = self.random.choice(NUMBERS)
                self.add(number, values={number: Decimal(text), "equals": {text}}, **{side: record})
            for tag in tags:
                if self.random.random() < 0.3:
                    record.custom_values[tag] = "oui"
                    self.add("tag", values={"tag": {tag}}, **{side: record})
            record.save()

    def add_professions(self):
        professions = list(Profession.objects.all()[:3])
        for person in self.people:
            for profession in self.random.sample(professions, self.random.randrange(3)):
                person.professions.add(profession)
                self.add("profession", person, values={"profession": to_keys(profession)})

    def add_memberships(self, entities):
        colleges = factories.CollegeFactory.create_batch(2)
        for entity in entities:
            college = self.random.choice(colleges)
            start, end = self.draw_period(self.past_days)
            membership = factories.create_member(entity, college, on=start)
            if end:
                memberships.resign(membership=membership, on=end)
            self.add("membership", None, entity, start, end)
            self.add("college", None, entity, start, end, {"college": to_keys(college)})

    def add_posts(self):
        for person in self.people:
            for rank, workplace in enumerate(
                self.random.sample(self.organisations, self.random.randrange(4))
            ):
                start, end = self.draw_period()
                function = self.random.choice(list(FUNCTIONS))
                is_main = rank == 1
                factories.create_affiliation(
                    person, workplace, start, end_on=end, function=function, main=is_main
                )
                values = {"function": FUNCTIONS[function], "rank": {"main" if is_main else "other"}}
                self.add("post", person, workplace, start, end, values)

    def add_licences(self):
        activities = CancerActivity.objects.in_bulk(ACTIVITIES, field_name="code")
        for number in range(10):
            holder = self.random.choice(self.organisations)
            code = self.random.choice(list(ACTIVITIES))
            start, end = self.draw_period()
            holder.licences.create(activity=activities[code], number=number, start_on=start, end_on=end)
            keys = to_keys(*(activities[each] for each in (code, *ACTIVITIES[code])))
            self.add("licence", None, holder, start, end, {"activity": keys})

    def add_group_roles(self):
        for group in (factories.create_working_group(), factories.create_working_group()):
            for person in self.random.sample(self.people, 8):
                role = self.random.choice(["lead", "member", "guest"])
                represented = self.random.choice([None, self.random.choice(self.organisations)])
                start, end = self.draw_period()
                factories.create_group_role(group, person, role, start, end_on=end, organisation=represented)
                self.add("group", person, represented, start, end, {"group": to_keys(group), "role": {role}})

    def add_seats(self):
        for kind in ("board", "committee"):
            body = create_row("governance.Body", kind=kind)
            for person in self.random.sample(self.people, 5):
                represented = self.random.choice([None, *self.organisations])
                start, end = self.draw_period()
                seat = create_row("governance.Seat", body=body)
                seat.mandates.create(person=person, organisation=represented, start_on=start, end_on=end)
                self.add("seat", person, represented, start, end, {"body": to_keys(body)})

    def add_trainings(self):
        for course in (create_row("catalogue.Course"), create_row("catalogue.Course")):
            for day in self.random.sample(self.past_days, 3):
                ends_at = timezone.make_aware(datetime.combine(day, time(0, 30)))
                session = create_row("catalogue.CourseSession", course=course, ends_at=ends_at)
                for person in self.random.sample(self.people, 3):
                    employer = self.random.choice([None, *self.organisations])
                    state = self.random.choice(["attended", "attended", "absent"])
                    create_row(
                        "registration.Registration",
                        session=session,
                        person=person,
                        organisation=employer,
                        state=state,
                    )
                    if state == "attended":
                        self.add("training", person, employer, day, day + DAY, {"course": to_keys(course)})

    def add_consents(self):
        for _ in range(30):
            person = self.random.choice(self.people[:8])
            day = self.random.choice(self.past_days)
            purpose = self.random.choice(["surveys", "image"])
            answer = self.random.choice(["given", "refused"])
            at = timezone.make_aware(datetime.combine(day, time.min))
            create_row("people.Consent", person=person, purpose=purpose, given=answer == "given", at=at)
            self.add("consent", person, None, day, day + DAY, {"purpose": {purpose}, "answer": {answer}})
