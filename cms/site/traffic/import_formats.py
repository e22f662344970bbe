"""The import format for historical figures: one per row, matched by measure, year and month."""

from import_export import resources

from cms.imports.columns import Column, normalise_label
from cms.imports.formats import register
from cms.imports.keyed_records import KeyedFormat
from cms.imports.widgets import CellWidget, ChoiceCellWidget, DecimalCellWidget, TextCellWidget
from cms.site.traffic.models import HistoricalFigure

Month = HistoricalFigure.Month


class WholeNumber(DecimalCellWidget):
    def __init__(self, minimum, maximum):
        super().__init__(0, minimum, maximum)

    def clean(self, value, row=None, **kwargs):
        number = super().clean(value, row)
        return None if number is None else int(number)


class MonthOfYear(CellWidget):
    """A widget that reads a month by name or number. An empty cell or 0 stands for the whole year."""

    names = {normalise_label(label): value for value, label in Month.choices}

    def clean(self, value, row=None, **kwargs):
        word = normalise_label(value)
        if word.isdecimal() and int(word) in Month.values:
            return int(word)
        if word not in self.names:
            raise ValueError(
                "Indiquez le mois en lettres (mars) ou en chiffres (3), ou laissez vide pour l’année entière."
            )
        return self.names[word]

    def render(self, value, obj=None, **kwargs):
        return "" if value is None else str(Month(value).label)


class HistoricalFigureResource(resources.ModelResource):
    measure = Column(
        "Mesure",
        "measure",
        widget=ChoiceCellWidget(HistoricalFigure.Measure),
        required=True,
        help=", ".join(str(label) for label in HistoricalFigure.Measure.labels) + ".",
        example="Visiteurs uniques par mois",
    )
    year = Column(
        "Année",
        "year",
        widget=WholeNumber(1990, 2100),
        required=True,
        help="Quatre chiffres.",
        example="2010",
    )
    month = Column(
        "Mois",
        "month",
        widget=MonthOfYear(),
        essential=True,
        help="En lettres ou en chiffres ; vide pour l’année entière.",
        example="mars",
    )
    value = Column("Valeur", "value", widget=WholeNumber(0, 2_000_000_000), required=True, example="2543")
    source = Column(
        "Source",
        "source",
        widget=TextCellWidget(250),
        required=True,
        help="Origine du chiffre.",
        example="Rapport 2016",
    )

    class Meta:
        model = HistoricalFigure
        fields = ("measure", "year", "month", "value", "source")
        import_order = export_order = fields


class HistoricalFiguresFormat(KeyedFormat):
    name = "traffic"
    label = "Fréquentation des années précédentes"
    description = (
        "Visiteurs, visites et téléchargements antérieurs à ce site, un chiffre par ligne. Un chiffre déjà "
        "saisi pour la même mesure et la même période est mis à jour."
    )
    icon = "history"
    model = HistoricalFigure
    resource_class = HistoricalFigureResource
    is_exportable = True
    singular_noun = "chiffre"
    plural_noun = "chiffres"
    is_noun_feminine = False
    keys = {"period": "year"}

    def get_field_values(self, line, cells, line_result, reader):
        values = {"month": Month.WHOLE_YEAR.value} | cells
        for name in ("measure", "year", "value", "source"):
            if values.get(name) in (None, ""):
                line_result.add_error("Cette valeur est obligatoire.", reader.columns[name].column_name)
        if values.get("measure") and values.get("year"):
            values["period"] = f"{values['measure']}/{values['year']}/{values['month'] or 0}"
        if values.get("measure") == HistoricalFigure.Measure.DOCUMENTS and values["month"]:
            line_result.add_error("Les documents proposés se comptent par année.", "Mois")
        return values

    def find_records_by_key(self, values_list):
        years = {values["year"] for values in values_list if values.get("period")}
        figures = HistoricalFigure.objects.filter(year__in=years) if years else ()
        return {"period": {f"{figure.measure}/{figure.year}/{figure.month}": figure for figure in figures}}

    def title(self, values, record):
        if record or not values.get("period"):
            return str(record or "")
        fields = {name: values[name] for name in ("measure", "year", "month")}
        return str(HistoricalFigure(**fields))

    def export_rows(self):
        data = HistoricalFigureResource().export(
            HistoricalFigure.objects.order_by("measure", "year", "month")
        )
        return data.headers, list(data)


register(HistoricalFiguresFormat())
