// The signed charter of a course. See training/charter/documents.py for what `data` holds.
#import "/cms/documents/letterhead.typ": data, letter, line-colour, soft

#show: letter.with(title: data.title, reference: data.reference)

#data.provider#if data.because != "" [ – #data.because]

#if data.reviewed_on != "" [
  == Engagements
  Selon le texte de la charte, version #data.text~:
  #for sentence in data.commitments [
    - #sentence
  ]
] else if data.commitments.len() > 0 [
  == Déclaration
  #data.commitments.first()
]

== Financement
#if data.reviewed_on != "" [
  Budget~: *#data.budget*. Part des entreprises de produits de santé~: *#data.share*.
]
#for change in data.budget_changes [
  - #change
]

#if data.nothing_received [
  *Aucun financement industriel*~: le réseau le déclare et le signe.
]
#if data.funding.len() > 0 {
  table(
    columns: (1.2fr, 2fr, 1fr, auto),
    align: (left, left, left, right),
    table.header([*Financeur*], [*Objet*], [*Convention*], [*Montant*]),
    ..data.funding.flatten().map(cell => [#cell]),
  )
}

== Intervenants
#for one in data.team [
  *#one.name*, #one.titles (#lower(one.role)) \
  #if not one.has_declared [Déclaration de liens d’intérêts non reçue à la publication.] else if one.interests.len() == 0 [Aucun lien déclaré.] else [
    #for link in one.interests [
      - #link
    ]
    #if one.mitigation != "" [Mesure prise~: #lower(one.mitigation).]
  ]

]

== Signature
#if data.reviewed_on == "" [Publié sur la déclaration de la personne qui signe.] else [Dossier lu le #data.reviewed_on par une personne qui ne l’a pas préparé.]
Valable jusqu’au #data.valid_until.

#block(width: 100%, inset: 8pt, radius: 3pt, stroke: 0.5pt + line-colour, breakable: false)[
  *#data.signatory*, #data.capacity \
  Signé le #data.signed_on
]

#text(fill: soft, size: 8.5pt)[Empreinte SHA-256 du contenu signé~: #data.checksum]
