// A member's statement for one year. See association/membership/year_statement/documents.py for what `data` holds.
#import "/cms/documents/letterhead.typ": data, letter, soft, teal

#show: letter.with(
  title: data.title,
  reference: data.reference,
  footnote: data.name + " · " + data.period + ". Ce relevé ne certifie aucune conformité.",
)
#set text(size: 10pt)
#show heading.where(level: 2): it => block(
  above: 14pt,
  below: 7pt,
  sticky: true,
  text(size: 12pt, weight: "bold", fill: teal, it.body),
)

#let note(sentences) = if sentences.len() > 0 {
  block(above: 6pt, text(size: 8pt, fill: soft, sentences.join(" ")))
}

#block(inset: (left: 5mm, y: 2mm), stroke: (left: 2pt + teal))[
  #text(size: 13pt, weight: "bold", data.name)
  #for line in (data.address, data.numbers).filter(line => line != "") [#linebreak() #line]
  #linebreak() #strong(data.period)
]
#note(data.scope)
#if data.is_extract [*Extrait~: le relevé complet est sur la page de l’organisation auprès du réseau.*]

// A short table is not split between two pages.
#let chapter(section) = block(above: 14pt, width: 100%, breakable: section.rows.len() > 5, {
  heading(level: 2, section.heading)
  par(section.sentences.join(" "))
  if section.rows.len() > 0 {
    set text(size: 8.5pt)
    set par(leading: 0.5em)
    // A column of short texts takes the width that it needs, and the others share the rest.
    let widths = range(section.headings.len()).map(index => {
      let longest = calc.max(..section.rows.map(row => row.at(index).len()))
      if longest > 26 { calc.min(longest, 90) * 1fr } else { auto }
    })
    if widths.all(width => width == auto) { widths = widths.map(_ => 1fr) }
    block(above: 6pt, table(
      columns: widths,
      align: left + top,
      inset: (x: 4pt, y: 3.5pt),
      table.header(..section.headings.map(strong)),
      ..section.rows.flatten().map(cell => table.cell(breakable: false, cell)),
    ))
  }
  note(section.notes)
})
#let chapters = data.sections.map(chapter)
#if data.next_steps.len() > 0 {
  chapters.push([
    == Prochaines étapes
    #list(..data.next_steps)
  ])
}

// The last chapter stays with the signature, which must not be alone on its page.
#let last = chapters.pop()
#chapters.join()
#block(above: 14pt, breakable: false, sticky: true, last)

#block(above: 16pt, breakable: false, grid(
  columns: (1fr, 64mm),
  column-gutter: 8mm,
  [
    Fait le #data.day, pour servir et valoir ce que de droit.

    #text(size: 8.5pt, fill: soft)[
      Ce relevé énonce les faits inscrits ce jour dans les registres du réseau. Il ne certifie aucune conformité aux
      conditions d’autorisation ni aux critères d’agrément. Pour le vérifier, contactez le réseau aux coordonnées
      ci-dessous.
    ]
  ],
  block(width: 100%, inset: 8pt, stroke: 0.5pt + soft)[
    #text(size: 8.5pt, fill: soft)[Pour le réseau, cachet et signature]

    #data.signatory
    #v(15mm)
  ],
))
