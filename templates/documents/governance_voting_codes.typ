// Voting codes, eight an A4 sheet, to cut along the lines: the name stays in sight, the code is folded in. See
// association/governance/votes/code_tickets.py.
#import "letterhead.typ": data, day, line-colour, madder, soft, teal

#set document(title: "Codes de vote – " + data.title, author: data.network.name)
#set text(font: ("Atkinson Hyperlegible Next", "Libertinus Serif"), size: 9pt, fill: rgb("#12303B"), lang: "fr", region: "FR")
#set page(paper: "a4", margin: (x: 15mm, y: 14.5mm))
#set par(leading: 0.5em, spacing: 0.6em)

#let ticket(one) = block(width: 90mm, height: 67mm, stroke: 0.4pt + line-colour, breakable: false, clip: true, {
  block(width: 100%, height: 17mm, inset: (x: 5mm, top: 3.5mm), spacing: 0mm, {
    text(size: if one.member.len() > 40 { 10pt } else { 12pt }, weight: "bold", hyphenate: false, one.member)
    parbreak()
    text(size: 8pt, fill: soft)[#if one.person != "" [#one.person · ]#data.body, #day(data.day)]
  })
  block(width: 100%, height: 25mm, inset: (x: 5mm), spacing: 0mm, align(horizon, grid(
    columns: (1fr, 20mm),
    column-gutter: 3mm,
    align: (left + horizon, center + horizon),
    {
      text(size: 8pt, fill: soft)[Votre code de vote, pour un seul téléphone]
      parbreak()
      text(size: 15pt, weight: "bold", one.code)
      parbreak()
      text(size: 8pt, fill: teal, data.address)
    },
    image(bytes(one.qr), format: "svg", width: 20mm, alt: "Adresse du vote, avec le code"),
  )))
  line(length: 100%, stroke: (paint: line-colour, thickness: 0.4pt, dash: "dashed"))
  block(width: 100%, inset: (x: 5mm, top: 2mm), spacing: 0mm, {
    text(size: 7pt, fill: soft)[À la remise~: repliez ce volet sur le code, et agrafez.]
    parbreak()
    text(size: 8pt, fill: soft)[Si ce billet est déjà ouvert, ou si ce code a déjà servi, signalez-le à la présidence.]
    if data.demo { parbreak(); text(fill: madder, size: 7pt)[Démonstration~: code fictif] }
  })
})

#grid(columns: (90mm, 90mm), ..data.tickets.map(ticket))
