"""Lessons learned of a crisis (RETEX): what happened, what follows, who does it, when."""
