"""Test helpers that build saved lists, and read them as the newsletter manager."""

from django.contrib.auth.models import Group as RoleGroup

from association.involvements.asking import EVER
from association.people.models import User
from association.questions.question import Condition, Group, dump_question
from cms.backoffice.models import SavedList
from cms.backoffice.roles import Role
from newsletter.audiences.services.recipients import get_recipients
from newsletter.audiences.services.saved_lists import select_lists

NOBODY = Group(is_any=True)


def get_sender():
    """Return an account that has only the role of newsletter manager."""
    user, is_new = User.objects.get_or_create(email="envois@reseau.invalid")
    if is_new:
        user.groups.add(RoleGroup.objects.get(name=Role.NEWSLETTER_MANAGER.label))
    return user


def having(code, *values, qualifier="", period=EVER, is_negated=False):
    """Return the condition on some values or records, for the qualifier that is named like its criterion."""
    keys = [str(getattr(value, "pk", value)) for value in values]
    return Condition(code, {qualifier or code: keys}, period, is_negated)


def build_list(*parts, name="Essai", list_name="person", user=None, **parameters):
    """Return an unsaved list. Without a part, it has everybody."""
    if parts:
        parameters["question"] = [dump_question(Group(parts))]
    return SavedList(name=name, list_name=list_name, user=user, parameters=parameters)


def create_list(*parts, **fields):
    saved_list = build_list(*parts, **fields)
    saved_list.save()
    return saved_list


def find_recipients(newsletter, *saved_lists, less=(), user=None, **options):
    selection = select_lists(saved_lists, less, user=user or get_sender())
    return get_recipients(newsletter, selection, **options)


def add_list(campaign, saved_list):
    """Add a list to a campaign that a factory stored, and make its sender somebody who can read it."""
    campaign.saved_lists.create(saved_list=saved_list, name=saved_list.name)
    campaign.approved_by = get_sender()
    campaign.save(update_fields=["approved_by"])
