"""Queries for the pages that a view restriction covers: its page, the descendants, and their aliases.

An alias has the same content as its source, so the source's restrictions apply to the alias and its
descendants, and to their aliases in turn. Restrictions are looked up in a single recursive SQL query.
"""

from __future__ import annotations

from django.db.models import BooleanField, Func, QuerySet
from django.db.models.expressions import RawSQL
from wagtail.models import Page, PageViewRestriction

# Selects the ids of restricted pages: those at or below a restriction, or at or below an alias of such a
# page. IsUnrestricted appends the join condition.
RESTRICTED_PAGES_SQL = """
WITH RECURSIVE closed(path) AS (
  SELECT page.path FROM wagtailcore_pageviewrestriction AS restriction
    JOIN wagtailcore_page AS page ON page.id = restriction.page_id
  UNION
  SELECT alias.path FROM closed
    JOIN wagtailcore_page AS alias ON alias.alias_of_id > 0
    JOIN wagtailcore_page AS source ON source.id = alias.alias_of_id
  WHERE substr(source.path, 1, length(closed.path)) = closed.path
)
SELECT below.id FROM closed JOIN wagtailcore_page AS below ON
"""


class IsUnrestricted(Func):
    """A database expression that is true if no view restriction covers the page with the given id.

    The subquery is not correlated with the outer row, so it runs once: SQLite would otherwise run it for each
    page. On SQLite, descendants are found with an indexed range on `path`. Other databases compare prefixes,
    because their collation may sort paths differently.
    """

    template = (
        f"%(expressions)s NOT IN ({RESTRICTED_PAGES_SQL} "
        "substr(below.path, 1, length(closed.path)) = closed.path)"
    )
    sqlite_template = (
        f"%(expressions)s NOT IN ({RESTRICTED_PAGES_SQL} below.path "
        ">= closed.path AND below.path < closed.path || 'a')"
    )
    arity = 1
    output_field = BooleanField()

    def as_sqlite(self, compiler, connection, **context):
        return self.as_sql(compiler, connection, template=self.sqlite_template, **context)


# Selects the ids of the pages whose restrictions apply: those at the given paths, the sources of any aliases
# among them, the ancestors of those sources, and so on.
ANCESTORS_AND_SOURCES_SQL = """
WITH RECURSIVE concerned(id, source) AS (
  SELECT page.id, page.alias_of_id FROM wagtailcore_page AS page WHERE page.path IN ({})
  UNION
  SELECT above.id, above.alias_of_id FROM concerned
    JOIN wagtailcore_page AS source ON source.id = concerned.source
    JOIN wagtailcore_page AS above ON above.path = substr(source.path, 1, length(above.path))
)
SELECT id FROM concerned
"""


def get_page_restrictions(page: Page) -> QuerySet[PageViewRestriction]:
    """Return the view restrictions that cover a page, including those of ancestors and alias sources."""
    paths = [page.path[:end] for end in range(page.steplen, len(page.path) + 1, page.steplen)]
    placeholders = ", ".join(["%s"] * len(paths))
    page_ids = RawSQL(ANCESTORS_AND_SOURCES_SQL.format(placeholders), paths)  # noqa: S611 (the paths are parameters)
    return PageViewRestriction.objects.filter(page__in=page_ids)


def get_subtree_and_alias_ids(page: Page) -> set[int]:
    """Return the ids of the page, its descendants, and recursively their aliases with their descendants."""
    page_ids = set()
    paths = [page.path]
    while paths:
        subtree_ids = set()
        for path in paths:
            subtree_ids.update(Page.objects.filter(path__startswith=path).values_list("pk", flat=True))
        new_ids = subtree_ids - page_ids
        page_ids |= new_ids
        paths = (
            list(Page.objects.filter(alias_of__in=new_ids).values_list("path", flat=True)) if new_ids else []
        )
    return page_ids
