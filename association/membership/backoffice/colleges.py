"""Back-office views for colleges, the categories of members defined by the statutes."""

from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel
from wagtail.admin.ui.tables import BooleanColumn, Column, NumberColumn

from association.membership.conditions import IS_ACTIVE, in_college
from association.membership.models import College
from association.questions.lists import build_list_url
from cms.backoffice.display import link
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import format_count


def link_to_members(college: College) -> str:
    url = build_list_url("organisation", IS_ACTIVE, in_college(college.pk))
    return link(format_count(college.member_count, "membre"), url)


class CollegeViewSet(RecordViewSet):
    model = College
    icon = "list-ol"
    add_label = "Ajouter un collège"
    search_fields = ("name", "short_name")
    ordering = "order"
    panels = [
        MultiFieldPanel(
            [
                FieldPanel("name"),
                FieldPanel("short_name"),
                FieldPanel("description"),
            ],
            heading="Identité",
        ),
        MultiFieldPanel(
            [
                FieldRowPanel([FieldPanel("order"), FieldPanel("board_seats")]),
                FieldPanel("voting_right"),
                FieldPanel("in_use"),
            ],
            heading="Droits dans le réseau",
        ),
    ]
    list_display = [
        "name",
        Column("order", label="Ordre", sort_key="order"),
        Column("get_voting_right_display", label="Voix", sort_key="voting_right"),
        NumberColumn("board_seats", label="Sièges au CA", sort_key="board_seats"),
        NumberColumn("member_count", label="Membres actifs"),
        BooleanColumn("in_use", label="En vigueur", sort_key="in_use"),
    ]
    export = [
        ("Ordre", "order"),
        ("Nom", "name"),
        ("Nom court", "short_name"),
        ("Voix", "get_voting_right_display"),
        ("Sièges au conseil d’administration", "board_seats"),
        ("Membres actifs", "member_count"),
        ("En vigueur", "in_use"),
    ]
    sections = [
        ("Identité", ["name", "short_name", "description", ("Membres actifs", link_to_members)]),
        ("Droits dans le réseau", ["order", "voting_right", "board_seats", "in_use"]),
    ]

    def get_queryset(self, request):
        return College.objects.with_member_count()


colleges = CollegeViewSet()
