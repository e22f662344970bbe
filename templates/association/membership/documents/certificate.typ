// The membership certificate. See association/membership/documents.py for what `data` holds.
#import "/cms/documents/letterhead.typ": data, letter, soft, teal

#show: letter.with(title: data.title, reference: data.reference)
#set text(size: 11.5pt)

#v(14pt)
Nous attestons que l’organisation

#block(inset: (left: 6mm, y: 3mm), stroke: (left: 2pt + teal), above: 16pt, below: 16pt)[
  #text(size: 14pt, weight: "bold", data.name)
  #for line in data.details [#linebreak() #line]
]

// A start date of which only the year is known takes no article.
#let since = if data.since == "" { "" } else if data.since.len() == 4 { " depuis " + data.since } else { " depuis le " + data.since }
est membre du réseau#since#if data.college != "" [, dans le collège «~#data.college~»].

#if data.until != "" [Son adhésion prend fin le #data.until.]

#if data.paid_year != "" [Sa cotisation de l’année #data.paid_year est réglée.]

#v(14pt)
Fait le #data.day, pour servir et valoir ce que de droit.

#align(right, block(width: 85mm, inset: 8pt, stroke: 0.5pt + soft, breakable: false, align(left)[
  #text(size: 9pt, fill: soft)[Pour le réseau, cachet et signature]

  #data.signatory
  #v(24mm)
]))

#v(16pt)
#text(fill: soft, size: 9pt)[Cette attestation décrit la situation inscrite ce jour au registre des membres. Pour la vérifier, contactez le réseau aux coordonnées ci-dessous.]
