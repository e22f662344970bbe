// The minutes of a governing body, or its record of non-quorum: association/governance/meetings/minutes_document.py.
#import "letterhead.typ": data, letter, line-colour, lines, soft

#show: letter.with(
  title: data.body + ", " + data.day,
  reference: data.reference,
)

#let small(body) = text(size: 9pt, fill: soft, body)
#let number(value) = align(right)[#value]
#let plural(count) = if count > 1 { "s" } else { "" }

#for (label, value) in data.facts {
  grid(columns: (40mm, 1fr), text(fill: soft, label), value)
}

#if data.without_quorum [
  == Carence
  Le quorum n’est pas atteint~: l’instance n’a pas pu délibérer, et aucune décision n’a été prise. Une seconde séance peut être convoquée sur le même ordre du jour.
]

== Présence et quorum
Les arrivées et les départs ont été enregistrés. Le tableau compte tous les participants~; le quorum ne compte que les présents à l’heure indiquée.
#if data.colleges.len() > 0 {
  let rows = data.colleges
  table(
    columns: (1fr, auto, auto, auto),
    table.header[*Collège*][*Membres ayant voix délibérative*][*Présents*][*Représentés*],
    ..rows.slice(0, -1).map(((name, ..counts)) => (name, ..counts.map(number))).flatten(),
    ..rows.last().enumerate().map(((place, value)) => if place == 0 { strong(value) } else { number(strong(str(value))) }),
  )
}
#for sentence in data.stamps [
  - #sentence
]

#if not data.without_quorum [
  == Délibérations
  #for (heading, items) in data.items [
    #if heading != "" [=== #heading]
    #for (number, item) in items.enumerate(start: 1) [
      #block(above: 14pt, below: 6pt, sticky: true)[*#number. #item.title*#small[#if item.kind != "" [ – #lower(item.kind)]#if item.hour != "" [, à #item.hour]]]
      #if item.confidential [
        Point confidentiel~: les débats ne sont pas reproduits dans ce procès-verbal.
      ] else if item.said != "" { lines(item.said) } else if item.votes.len() == 0 [
        Rien à consigner.
      ]
      #if item.unannounced != "" { par(item.unannounced) }
      #for who in item.withdrawn [
        Se retire de ce point en raison d’un lien d’intérêts~: #who.

      ]
      #if item.quorum != "" { par(small(item.quorum)) }
      #for vote in item.votes [
        #block(above: 8pt, below: 6pt, inset: (left: 8pt), stroke: (left: 1.5pt + line-colour))[
          #block(sticky: true)[#lines(vote.text) *#vote.state*]
          #for ballot in vote.ballots [
            - #ballot
          ]
        ]
      ]
    ]
  ]
]

#block(above: 18pt)[
  #if data.closed != "" [La séance est levée à #data.closed.]
  #if data.approved != "" [Procès-verbal approuvé le #data.approved.]
]

#let signature(role, name) = block(width: 100%, height: 34mm, inset: 8pt, radius: 3pt, stroke: 0.5pt + line-colour)[
  *#role* \
  #name
  #v(1fr)
  #small[Date et signature]
]
#block(above: 14pt, breakable: false, grid(
  columns: (1fr, 1fr),
  column-gutter: 8mm,
  ..data.signatures.map(((role, name)) => signature(role, name)),
))

== Annexe~: feuille de présence
#if data.present.len() == 0 [Personne n’a émargé.]
#for (college, (headings, ..rows)) in data.present [
  === #college (#rows.len())
  #table(
    columns: (..(1fr,) * (headings.len() - 1), auto),
    table.header(..headings.map(strong)),
    ..rows.flatten(),
  )
]
#if data.guests.len() > 0 [
  === Invité#plural(data.guests.len()), sans droit de vote (#data.guests.len())
  #data.guests.join(", ").
]
#if data.proxies.len() > 0 [
  === Pouvoir#plural(data.proxies.len()) (#data.proxies.len())
  #table(
    columns: (1fr, 1fr),
    table.header[*Mandant*][*Mandataire*],
    ..data.proxies.flatten(),
  )
]
#if data.excused.len() > 0 [
  === Excusé#plural(data.excused.len()) (#data.excused.len())
  #data.excused.join(", ").
]
#if data.absent.len() > 0 [
  === Absent#plural(data.absent.len()) (#data.absent.len())
  #data.absent.join(", ").
]

#v(10pt)
#small[#data.rules.]
