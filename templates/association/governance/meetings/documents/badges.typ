// Badges, ten an A4 sheet (85 × 54 mm), to cut along the lines. Meetings and course sessions share them.
#import "/cms/documents/letterhead.typ": data, line-colour, madder, soft, teal

#set document(title: "Badges – " + data.title, author: data.network.name)
#set text(font: ("Atkinson Hyperlegible Next", "Libertinus Serif"), size: 9pt, fill: rgb("#12303B"), lang: "fr", region: "FR")
#set page(paper: "a4", margin: (x: 20mm, y: 13.5mm))
#set par(leading: 0.5em, spacing: 0.6em)

#let badge(one) = block(width: 85mm, height: 54mm, inset: 5mm, stroke: 0.4pt + line-colour, breakable: false, clip: true, {
  grid(
    columns: (2fr, 3fr),
    column-gutter: 2mm,
    align: (left, right),
    text(fill: teal, weight: "bold", size: 8pt)[#data.network.name],
    text(fill: soft, size: 8pt)[#data.heading],
  )
  v(1fr)
  grid(
    columns: (1fr, 24mm),
    column-gutter: 3mm,
    align: (left + horizon, center + horizon),
    {
      text(size: if one.person.len() > 26 { 12pt } else { 15pt }, weight: "bold", hyphenate: false, if one.person != "" { one.person } else { one.organisation })
      if one.person != "" and one.organisation != "" { parbreak(); text(size: 9.5pt, one.organisation) }
      parbreak()
      text(size: 8pt, fill: soft)[#one.detail]
    },
    {
      image(bytes(one.qr), format: "svg", width: 24mm, alt: "Code du badge " + one.code)
      text(size: 6.5pt, fill: soft, one.code)
    },
  )
  v(1fr)
  if data.demo { text(fill: madder, size: 7pt)[Démonstration~: badge fictif] }
})

#if data.badges.len() == 0 [Aucun badge~: personne n’a encore confirmé sa présence.] else {
  grid(columns: (85mm, 85mm), ..data.badges.map(badge))
}
