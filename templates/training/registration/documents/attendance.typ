// The attendance sheet of a session: a page a half-day, each signed by hand or noted already.
// See training/registration/documents.py.
#import "/cms/documents/letterhead.typ": data, letter, line-colour, soft

#show: letter.with(title: data.title, reference: "Feuille d’émargement")

#text(fill: soft)[#data.provider \ #data.timetable.join(linebreak())]

#for (number, slot) in data.slots.enumerate() {
  if number > 0 { pagebreak(weak: true) }
  heading(level: 2, slot.name)
  [#slot.where]
  if slot.trainers != "" [ \ Intervenants~: #slot.trainers]
  parbreak()
  if slot.rows.len() == 0 [Aucune inscription.] else {
    table(
      columns: (1.4fr, 1.4fr, 1.6fr),
      rows: (auto,) + (11mm,) * slot.rows.len(),
      align: left + horizon,
      stroke: (x, y) => (bottom: 0.5pt + line-colour, left: if x > 1 { 0.5pt + line-colour }),
      table.header[*Participant*][*Organisation*][*Signature*],
      ..slot.rows.map(row => (strong(row.at(0)), row.at(1), text(size: 9pt, fill: soft, row.at(2)))).flatten(),
    )
  }
  v(8pt)
  if slot.signature != "" [#slot.signature.] else [Signature de l’intervenant~:]
}
