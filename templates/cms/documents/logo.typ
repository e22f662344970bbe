// A logo, PNG or SVG, as a picture for a Word file. data: logo, the bytes of its file.
#import "/cms/documents/letterhead.typ": data

#set page(width: auto, height: auto, margin: 0mm, fill: none)
#image(bytes(data.logo), height: 30mm)
