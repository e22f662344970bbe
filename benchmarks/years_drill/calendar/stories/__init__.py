"""What happens to a network now and then, and brings records to states that chance alone would not reach.

A story takes the few steps that such a state needs, then hands the record's page over to the random actions.
It names no more actions than that, so one that is added to the page is tried without being listed.
"""

from datetime import timedelta
from random import Random

from benchmarks.years_drill.calendar.steps import plan_step
from benchmarks.years_drill.calendar.stories import care, courses, guidelines, mail, meetings, members, pages
from benchmarks.years_drill.engine import Drill

STORIES = (
    members.import_members,
    members.receive_applications,
    members.receive_proposals,
    members.merge_by_mistake,
    members.chase_members,
    members.welcome_hospital,
    guidelines.write_guideline,
    guidelines.import_guideline,
    courses.fund_course,
    courses.welcome_participants,
    courses.hold_congress,
    care.collect_figures,
    care.consult_sentinels,
    care.receive_corrections,
    care.list_trial,
    mail.lose_emails,
    mail.interrupt_issue,
    meetings.move_meeting,
    meetings.convene_group,
    meetings.hold_eventful_meeting,
    meetings.renew_board,
    pages.share_draft,
)
#: The first and the last day of the network's life on which a story may start.
FIRST_DAY = 90
LAST_DAY = 600
#: How many stories a seed draws. Each costs three seconds or so.
STORIES_PER_SEED = 15


def plan(drill: Drill) -> None:
    """Schedule some of the stories. Their own source of chance leaves the first months as they are."""
    random = Random(f"stories {drill.seed}")
    for story in random.sample(STORIES, STORIES_PER_SEED):
        plan_step(drill, drill.start + timedelta(days=random.randint(FIRST_DAY, LAST_DAY)), story)
