# Outside customers

customers = Clients externes
customers-why = Les personnes sans compte qui ont réservé. Pour réserver pour l’une d’elles, choisissez « Pour un client externe » dans le formulaire de réservation.
customers-none = Aucun client trouvé.
customer-find = Nom ou adresse
customer-last = Dernière réservation
customer-last-booking = dernière réservation : { $date }
customer-new = Nouveau client
customer-known = Cela figurera sur la facture de { $name }, déjà client.
customer-another = C’est un autre client, avec sa propre facture
customer-gets-link = Le client reçoit par e-mail un lien pour signaler son arrivée. Ce lien montre le titre et l’ordre du jour.
customer-no-link = Le client ne reçoit aucun lien par e-mail ; la réservation est donc maintenue même si personne ne signale son arrivée.
customer-no-mail-server = L’e-mail n’est pas configuré ici : aucun lien ne parvient au client, et la réservation est maintenue même si personne ne signale son arrivée.
customer-correct = Corriger le nom ou l’adresse
undelivered = E-mail non remis
undelivered-to = Un e-mail à { $name } n’a pas été remis
undelivered-advice = Vérifiez l’adresse, ou prenez contact autrement.
customer-correct-why = Dans une série, cela vaut pour toutes les dates. Une nouvelle adresse reçoit la confirmation, et le lien envoyé à l’ancienne cesse de fonctionner.
customer-correct-why-no-mail = Dans une série, cela vaut pour toutes les dates.
customer-all-bookings = Page du client
customer-change-hint = Ses réservations suivent. Une nouvelle adresse reçoit les confirmations, et les liens envoyés à l’ancienne cessent de fonctionner.
customer-change-hint-no-mail = Ses réservations suivent.
customer-merge = Fusionner avec un autre client…
customer-merge-title = Fusionner { $name } avec un autre client
customer-merge-why = Le client choisi est conservé et reçoit les réservations et les extras de tous les mois ouverts. Les factures clôturées ne changent pas. Cette action est irréversible.
customer-merge-into = Fusionner avec { $name }
customer-erase = Effacer ce client…
customer-erase-why = Ses réservations à venir sont annulées sans e-mail. Son nom et son adresse ne restent que sur les factures, aussi longtemps que vos réglages y conservent les noms. Cette action est irréversible.
customer-erase-confirm = Effacer définitivement
admin-done-customer-erased = Le client est effacé.
admin-done-customer-merged = Les clients sont fusionnés.
kind-customer-changed = Client externe corrigé
kind-customers-merged = Clients externes fusionnés
kind-customer-erased = Client externe effacé
override-displaces = { $name } a une série ici à cette heure ({ $rule }). Si vous réservez, elle saute cette date.

# The page of a customer's link

customer-questions = Des questions ? Écrivez à
customer-cancel = Annuler cette réservation
customer-cancel-date = Annuler cette date
customer-cancel-confirm = Oui, annuler
