"""The editorial calendar (PublicationSchedule) and news monitoring (WatchItem).

services.py reminds owners of what is due, and turns a monitored item into a draft news page.
"""
