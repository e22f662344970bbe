"""The template tag that lists the pinned results on the screen of the search settings."""

from django import template

from cms.site.search.pins import get_pins

register = template.Library()
register.simple_tag(get_pins, name="get_search_pins")
