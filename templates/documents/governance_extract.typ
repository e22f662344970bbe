// One decision, taken out of the minutes of its meeting: association/governance/votes/decision_documents.py.
#import "letterhead.typ": data, letter, line-colour, lines, soft

#show: letter.with(title: data.body + ", " + data.day, reference: "Extrait de délibération")

#let fact(label, value) = if value != "" {
  grid(columns: (40mm, 1fr), text(fill: soft, label), value)
}

#fact("Séance", data.title)
#fact("Lieu", data.place)
#fact("Point", data.item)
#fact("Électeurs", data.voters)
#fact("Registre", data.register)

== Objet du vote
#lines(data.text)

== Résultat
*#data.state*
#for term in data.terms { par(strong(term)) }
#for ballot in data.ballots [
  - #ballot
]
#if data.quorum != "" [Le quorum est atteint~: #data.quorum.]

#if data.approved != "" [Procès-verbal approuvé le #data.approved.] else [Le procès-verbal de cette séance n’est pas encore approuvé.]

#let signature(role, name) = block(width: 100%, height: 34mm, inset: 8pt, radius: 3pt, stroke: 0.5pt + line-colour)[
  *#role* \
  #name
  #v(1fr)
  #text(size: 9pt, fill: soft)[Pour extrait conforme, date et signature]
]
#block(above: 18pt, breakable: false, grid(
  columns: (1fr, 1fr),
  column-gutter: 8mm,
  ..data.signatures.map(((role, name)) => signature(role, name)),
))
