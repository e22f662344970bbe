// The attendance sheet, one college after the other, each on pages of its own: several tables, several queues.
// See association/governance/meetings/attendance_sheet.py.
#import "/cms/documents/letterhead.typ": data, letter, line-colour, soft

#set page(flipped: true)
#show: letter.with(title: data.title, reference: "Feuille d’émargement")

#text(fill: soft)[#data.body · #data.when · #data.place]

#text(size: 9pt, fill: soft)[#data.proxies La présence d’un membre annule le pouvoir qu’il a donné.]

#if data.colleges.len() == 0 [Personne n’est convoqué.]

#for (number, (college, rows)) in data.colleges.enumerate() {
  if number > 0 { pagebreak(weak: true) }
  heading(level: 2)[#college (#rows.len())]
  table(
    columns: (1.7fr, 1.4fr, auto, 1.2fr, 1.6fr),
    rows: (auto,) + (11.5mm,) * rows.len(),
    align: (left + horizon, left + horizon, center + horizon, left + horizon, left + horizon),
    stroke: (x, y) => (bottom: 0.5pt + line-colour, left: if x > 2 { 0.5pt + line-colour }),
    table.header[*Membre*][*Représentant*][*Voix*][*Donne pouvoir à*][*Signature*],
    ..rows.map(row => (
      strong(row.title),
      if row.substitute != "" [#row.substitute #text(size: 8.5pt, fill: soft)[(#row.capacity)]] else [#row.about],
      [#row.voices],
      [#row.proxy],
      if row.barred != "" { text(size: 8pt, fill: soft)[Ne vote pas] } else [],
    )).flatten(),
  )
}
