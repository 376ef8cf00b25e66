## What nobody pays for without having agreed to it

extras-lapse = These extras are cancelled with the booking.
display-book-elsewhere = To book this room, sign in on your phone or ask the front desk.
display-extend-elsewhere = To extend, open your booking on your phone or ask the front desk.
seat-unavailable = You cannot book for this address. It may have no account, or the booking would cost that person money or included time. Ask them to book it themselves.
