"""Lessons learned of a crisis (RETEX), an audit or an indicator: what follows, who does it, until when."""
