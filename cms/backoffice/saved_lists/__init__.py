"""The lists that staff save under a name, for themselves or for the team."""
