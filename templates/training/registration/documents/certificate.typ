// The certificate of an attendee. For a training course, it follows the « certificat de réalisation » of the
// ministry of Labour. See training/registration/documents.py for what `data` holds.
#import "/cms/documents/brand.typ": brand
#import "/cms/documents/letterhead.typ": data, letter, mark, soft, teal

// The fractional spaces spread the text over the page, and vanish when it is long.
#let cover = {
  grid(columns: (1fr, auto), brand(data.network, teal), text(fill: soft, size: 9pt, data.code))
  v(4pt)
  mark
  v(10pt)
  v(2fr)
  align(center, {
    heading(level: 1, text(size: 28pt, data.title))
    v(4pt)
    line(length: 40mm, stroke: 1.5pt + teal)
  })
  v(1fr)
}

#show: letter.with(
  title: data.title,
  cover: cover,
  footnote: if data.declared { "* Identité déclarée à l’inscription, non vérifiée par le réseau." } else { "" },
)
#set align(center)
#set text(size: 12pt)

#let provider = [*#data.provider*#if data.is_training and data.activity_number != "" [ (déclaration d’activité n°~#data.activity_number)]]

#if data.signatory == "" [
  #provider atteste que
] else if data.is_training [
  Je soussigné(e) #data.signatory, représentant légal du dispensateur de l’action concourant au développement des compétences #provider, atteste que
] else [
  Je soussigné(e) #data.signatory, représentant #provider, atteste que
]

#v(10pt)
#text(size: 24pt, weight: "bold", fill: teal, data.person)#if data.declared { text(fill: soft, baseline: -8pt, "\u{a0}*") }
#if data.organisation != "" [#linebreak() #text(size: 10.5pt)[Employeur ou lieu d’exercice~: #data.organisation]]
#v(10pt)

#if data.is_training [a suivi l’action] else [a participé à l’événement]

#v(6pt)
#text(size: 18pt, weight: "bold", data.course)
#v(6pt)

#if data.is_training [qui s’est déroulée ]#data.dates#if data.where != "" [, #data.where], pour une durée de *#data.hours* (présences constatées).

#set text(size: 10.5pt)
#data.at("days", default: ()).map(day => [#day]).join(linebreak())

#if data.is_training [
  Nature de l’action concourant au développement des compétences~: *action de formation*.

  #text(size: 9pt)[Sans préjudice des délais imposés par les règles fiscales, comptables ou commerciales, je m’engage à conserver l’ensemble des pièces justificatives qui ont permis d’établir le présent certificat pendant une durée de 3~ans à compter de la fin de l’année du dernier paiement. En cas de cofinancement des fonds européens, la durée de conservation est étendue conformément aux obligations conventionnelles spécifiques.]
]

#v(10pt)
#v(1fr)
Fait #if data.city != "" [à #data.city, ]le #if data.duplicated_on == "" [#data.issued_on.] else [#data.duplicated_on (duplicata du document délivré le #data.issued_on).]

#if data.signatory == "" and not data.has_stamp [
  Délivré #if data.issued_by != "" [par #data.issued_by, pour] else [par] #data.provider.
] else { align(center, block(width: 85mm, inset: 8pt, stroke: 0.5pt + soft, breakable: false, align(left)[
  #text(size: 9pt, fill: soft)[Cachet et signature#if data.is_training [ du responsable du dispensateur de formation]]

  #data.signatory

  #if data.has_stamp { image("/stamp.png", width: 100%, height: 28mm, fit: "contain", alt: "Cachet et signature") } else { v(28mm) }
])) }
#v(10pt)
#v(2fr)
#set align(left)
#grid(
  columns: (26mm, 1fr),
  column-gutter: 6mm,
  align: horizon,
  image(bytes(data.qr), format: "svg", width: 26mm, alt: "Adresse de vérification de ce certificat"),
  text(size: 9pt, fill: soft)[Pour vérifier ce certificat~: #link(data.address) \ Code *#data.code*],
)
