// The proof of a signature given online. See association/membership/documents.py for what `data` holds.
#import "/cms/documents/letterhead.typ": data, letter, soft

#show: letter.with(title: data.title, reference: data.reference)

#block(inset: (left: 8mm))[#for line in data.organisation [#line #linebreak()]]

a signé en ligne le texte du réseau#sym.space.nobreak: *#data.text*.

#v(8pt)
#set terms(separator: [~: ])
/ Signé par: #data.signatory
/ Le: #data.at, #data.time_zone
/ Engagement: #data.statement
/ Par le lien envoyé à: #data.address
#if data.account != "" [/ Compte connecté: #data.account]
#if data.scan [/ Exemplaire signé à la main: versé au dossier]

#v(16pt)
#text(fill: soft, size: 9pt)[Cette preuve reprend ce que le réseau a enregistré au moment de la signature. Le lien n’a été envoyé qu’à l’adresse ci-dessus.]
