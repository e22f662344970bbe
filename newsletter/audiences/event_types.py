"""What newsletters add to the events of a person."""

from association.involvements.events import DEPARTURES
from association.life_events.registry import add_action
from newsletter.audiences.outcomes import StopNewsletters

add_action(DEPARTURES, StopNewsletters())
