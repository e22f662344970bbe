from django.test import RequestFactory
from django.urls import resolve

from association.involvements.asking import Asking
from association.questions.answers import Answerer
from association.questions.question import Group, dump_question, load_question
from cms.core.dated import today


def ask(model, user, *parts, on=None):
    """Return the set of records that match all the parts, once these have been through an address."""
    question = load_question(dump_question(Group(parts)))
    answerer = Answerer(Asking(model, user, on or today()))
    return set(model.objects.filter(answerer.build_filter(question)))


def open_url(url, user):
    """Return the list view of an address, without a request to the site."""
    request = RequestFactory().get(url)
    request.user = user
    return resolve(request.path).func.view_initkwargs["viewset"].build_index_view(request)
