"""The console from which secretaries run a meeting: check-in, quorum, agenda and projector screen.

urls.py lists the views (namespace "console"). `LiveMeeting` (live_state.py) gathers what they display. The
pages refresh with htmx, and their forms also work without JavaScript.
"""
