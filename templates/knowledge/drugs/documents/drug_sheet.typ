// A drug sheet on paper. `data`: title, reference, parts (the text of its page) and address.
#import "/cms/documents/letterhead.typ": data, letter, soft
#import "/cms/documents/html_parts.typ": drawn

#show: letter.with(title: data.title, reference: data.reference)

#drawn(data.parts)
#v(8pt)
#par(text(fill: soft)[La version à jour : #link(data.address)])
