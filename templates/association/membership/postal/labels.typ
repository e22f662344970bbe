// Address labels on A4 sheets. See render_labels() in association/membership/postal/documents.py.
#import "/association/membership/postal/address.typ": address
#import "/cms/documents/letterhead.typ": data, madder

#let sheet = data.sheet
#let (width, height, gap) = (sheet.width * 1mm, sheet.height * 1mm, sheet.gap * 1mm)
#let left-margin = (210mm - sheet.columns * width - (sheet.columns - 1) * gap) / 2
#let top-margin = (297mm - sheet.rows * height) / 2
// Printers draw a sheet in a little askew.
#let inset = 3mm

#set document(title: "Étiquettes d’adresse", author: data.network.name)
#set text(font: ("Atkinson Hyperlegible Next", "Libertinus Serif"), lang: "fr", region: "FR")
#set page(
  paper: "a4",
  margin: 0mm,
  background: if data.demo {
    place(top + center, dy: 7mm, text(size: 8pt, fill: madder)[Démonstration~: document inventé])
  },
)

#for labels in ((none,) * data.skipped + data.addresses).chunks(sheet.columns * sheet.rows) {
  page(for (position, lines) in labels.enumerate() {
    if lines != none {
      place(
        dx: left-margin + calc.rem(position, sheet.columns) * (width + gap) + inset,
        dy: top-margin + calc.quo(position, sheet.columns) * height + inset,
        address(lines, width - 2 * inset, height - 2 * inset),
      )
    }
  })
}
