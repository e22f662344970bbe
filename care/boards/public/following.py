"""The page of « Mon agenda » where a person chooses the tumour boards to follow."""

from typing import Any, cast

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.views.generic import FormView, View

from association.people.espace.pages import PersonalAreaMixin
from association.people.models import Person
from association.people.personal_calendar.services import CalendarPageLink
from association.people.personal_calendar.views import CalendarLinkMixin
from care.boards.public.pages import BoardsPage
from care.boards.services.following import follow_board, unfollow_board
from care.models import TumorBoard
from cms.core.primary_keys import parse_pk
from cms.site.pages.sections.site_sections import get_section_page


class FollowBoardForm(forms.Form):
    board = forms.ModelChoiceField(
        label="RCP à ajouter",
        queryset=TumorBoard.objects.none(),
        empty_label="Choisissez une RCP",
        error_messages={
            "required": "Choisissez une RCP.",
            "invalid_choice": "Cette RCP ne figure pas dans l’annuaire.",
        },
    )

    def __init__(self, *args: Any, is_directory_public: bool, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        boards = TumorBoard.objects.public() if is_directory_public else TumorBoard.objects.none()
        self.boards = boards.select_related("organisation").order_by("title", "organisation__search_text")
        cast(forms.ModelChoiceField, self.fields["board"]).queryset = self.boards


class FollowedBoardsView(CalendarLinkMixin, FormView):
    """The boards that a person follows, each with a button to stop, and a form to follow another."""

    template_name = "care/boards/followed_boards.html"
    form_class = FollowBoardForm

    def get_initial(self) -> dict[str, Any]:
        return {"board": self.request.GET.get("rcp")}

    def get_form_kwargs(self) -> dict[str, Any]:
        page = get_section_page(self.request, BoardsPage)
        return super().get_form_kwargs() | {"is_directory_public": page is not None}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**kwargs) | {
            "token": self.kwargs["token"],
            "boards": self.person.followed_boards.select_related("organisation"),
        }

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if "unfollow" not in request.POST:
            return super().post(request, *args, **kwargs)
        board_id = parse_pk(request.POST["unfollow"]) or 0
        if board := self.person.followed_boards.filter(pk=board_id).first():
            unfollow_board(board=board, person=self.person)
            messages.success(request, f"Vous ne suivez plus « {board} ».")
        return redirect(request.path)

    def form_valid(self, form: FollowBoardForm) -> HttpResponse:
        board = form.cleaned_data["board"]
        follow_board(board=board, person=self.person)
        messages.success(self.request, f"Les séances de « {board} » sont ajoutées à votre agenda.")
        return redirect("personal_calendar", self.kwargs["token"])


class FollowBoardRedirectView(PersonalAreaMixin, View):
    """The way from a board's public page, which is cached, to the form of the signed-in person."""

    needs_person = True

    def get(self, request: HttpRequest) -> HttpResponse:
        link = CalendarPageLink(cast(Person, self.person))
        return redirect(reverse("followed_boards", args=[link.token], query=request.GET))
