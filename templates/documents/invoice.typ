#import "letterhead.typ": data, letter

#show: letter.with(title: data.title, reference: data.subject)

#for line in data.customer [#line #linebreak()]

#data.total

#data.how_to_pay
