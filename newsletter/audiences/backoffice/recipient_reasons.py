"""« Pourquoi cette personne ? »: who a letter would reach among some names, why, and why not the others."""

from django import forms
from django.urls import reverse
from django.views.generic import TemplateView
from wagtail.admin.views.generic import PermissionCheckedMixin, WagtailAdminTemplateMixin

from association.people.models import Person
from association.records.names import folded
from cms.backoffice.search import ADDRESSES, search_words
from newsletter.audiences.criteria import facts_of, labels
from newsletter.audiences.models import Contact, Segment
from newsletter.audiences.rules.segment_conditions import excluding_conditions
from newsletter.audiences.services.recipients import Recipient, conditions_text, recipients
from newsletter.letters.models import Letter

MOST = 50
NOT_NAMED = "n’est nommé ni par le segment, ni par un abonnement"
NOT_TICKED = "est un contact, et ni le segment ni un abonnement ne le nomme"


class ReasonForm(forms.Form):
    lettre = forms.ModelChoiceField(label="Lettre", queryset=Letter.objects.filter(in_use=True))
    segment = forms.ModelChoiceField(
        label="Segment",
        queryset=Segment.objects.all(),
        required=False,
        empty_label="Aucun\u00a0: ses abonnés",
    )
    qui = forms.CharField(label="Nom ou adresse", max_length=120, min_length=2)


class ReasonView(PermissionCheckedMixin, WagtailAdminTemplateMixin, TemplateView):
    """GET; the names sought stay in the address of the back office alone."""

    model = Segment
    permission_required = "view"
    page_title = "Pourquoi cette personne\u00a0?"
    header_icon = "help"
    index_url_name = None
    template_name = "backoffice/audiences/reasons.html"

    def get_breadcrumbs_items(self):
        index = {"url": reverse(self.index_url_name), "label": "Segments"}
        return [*self.breadcrumbs_items, index, {"url": "", "label": self.page_title}]

    def get_context_data(self, **kwargs):
        form = ReasonForm(self.request.GET if "qui" in self.request.GET else None)
        found = sought(**form.cleaned_data) if form.is_bound and form.is_valid() else None
        return super().get_context_data(**kwargs) | {"form": form, "found": found, "most": MOST}


def sought(*, lettre, segment, qui):
    """The Recipients of a letter who have these words in their name or address, those it leaves out included,
    then the people of the network and the contacts that it does not think of."""
    words = folded(qui).split()
    everybody = recipients(lettre, *([segment] if segment else []))
    found = [one for one in everybody if all(word in folded(f"{one.name} {one.address}") for word in words)]
    thought_of = {one.person for one in found}
    people = search_words(Person.objects.all(), (ADDRESSES,), qui).exclude(pk__in=thought_of - {None})[:MOST]
    away = _taken_away(segment, [person.pk for person in people])
    others = [
        Recipient(person.formal_name, "", person=person.pk, out=away.get(person.pk, NOT_NAMED))
        for person in people
    ]
    contacts = Contact.objects.exclude(pk__in={one.contact for one in found} - {None})
    for word in words:
        contacts = contacts.filter(search_text__contains=word)
    others += [Recipient(one.name, one.address, contact=one.pk, out=NOT_TICKED) for one in contacts[:MOST]]
    return [*found, *others][:MOST]


def _taken_away(segment, people):
    """{person: what the « sauf » of a segment says of them}."""
    lines = segment.lines if segment else []
    words, facts = labels(lines), facts_of(people, {line["is"] for line in lines})
    found = {person: excluding_conditions(lines, held) for person, held in facts.items()}
    return {
        person: f"est écarté par le segment ({conditions_text(ways, words)})"
        for person, ways in found.items()
        if ways
    }
