"""The template filter that gives the positions of the columns to align right in a table's rows."""

from django import template

from cms.backoffice.display import find_number_columns

register = template.Library()
register.filter("number_columns", find_number_columns)
