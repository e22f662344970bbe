"""The submission of a form as a browser makes it, with the values and the rows that the page shows."""

from bs4 import BeautifulSoup


def read_form(client, url: str) -> dict[str, list[str]]:
    """Return what the form of an action's page would submit if nobody touched it."""
    form = BeautifulSoup(client.get(url).text, "html.parser").select_one(".bo-transition form")
    for template in form.select("template"):
        template.extract()
    data: dict[str, list[str]] = {}
    for control in form.select("input[name], textarea[name], select[name]"):
        if control.name == "select":
            options = control.select("option[selected]") or control.select("option")[:1]
            values = [option["value"] for option in options]
        elif control.name == "textarea":
            values = [control.text.strip()]
        elif control["type"] in ("checkbox", "radio"):
            values = [control.get("value", "on")] if control.has_attr("checked") else []
        else:
            values = [control.get("value", "")]
        data.setdefault(control["name"], []).extend(values)
    return data


def build_rows(prefix: str, *rows: dict) -> dict:
    """Return the data of the new rows of a formset that had none."""
    data = {f"{prefix}-TOTAL_FORMS": len(rows), f"{prefix}-INITIAL_FORMS": 0}
    for rank, row in enumerate(rows):
        data |= {f"{prefix}-{rank}-{name}": value for name, value in row.items()}
    return data
