"""The news and the agenda as feeds, and the archive of the news."""
