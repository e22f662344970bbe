"""The editorial calendar (PublicationSchedule), news monitoring (WatchItem) and yearly publication counts.

services.py reminds owners of what is due, and turns a monitored item into a news page or a newsletter entry.
"""
