# The mail settings, and the notice that leads to them
mail-not-set-up = Email is not set up.
mail-not-set-up-why = Invitations, confirmations and password resets reach nobody.
mail-set-up = Set up email
mail-summary = So that invitations and confirmations reach your members
mail-settings = Email settings
mail-why = Email is not set up yet. Connect a mail server, so that members get invitations, confirmations and password resets.
mail-in-use = Emails are sent from { $from } through { $host }.
mail-saved = Saved. Send a test email to see that it arrives.
mail-outbox = Undelivered emails

# What only the operator can put right. A command or a key follows the colon.
mail-needs-upgrade = These settings can be saved once a system upgrade is finished. Ask the person who runs your servers to finish it with:
mail-needs-data-key = A password or secret cannot be saved yet, because there is no key to encrypt it. Ask the person who runs your servers to create one with:
mail-kept-off = This server's configuration file turns sending off, so this form would have no effect. Ask the person who runs your servers to remove this line from it:
mail-overridden = These settings are fixed in the configuration of some of your servers. There, they take precedence over this page:
mail-on-servers = on node { $nodes }
mail-locked = Fixed in this server's configuration file or environment.
mail-ask-operator = The person who runs your servers must act first; see above.

# The form
mail-server = Mail server
mail-smtp-how = Your email provider lists these details under “SMTP” or “outgoing mail”.
mail-gmail-how = Gmail and Google Workspace need an app password, not your usual one. Turn on 2-Step Verification for the account, then create one at
mail-microsoft-how = Microsoft 365 is retiring passwords for sending, so you connect it as an app (OAuth). An administrator of your Microsoft 365 registers the app once.
mail-microsoft-steps = How to register the app
mail-microsoft-register = In the Microsoft Entra admin center, open App registrations and add one. Under Certificates & secrets, create a client secret.
mail-microsoft-permit = Under API permissions, add the application permission SMTP.SendAsApp of Office 365 Exchange Online, and grant admin consent.
mail-microsoft-powershell = In Exchange Online PowerShell, let the app use the mailbox. Take the object ID from Enterprise applications, not from App registrations.
mail-host = Server name
mail-host-hint = For example, smtp.example.com
mail-port = Port
mail-tls = Encryption
mail-tls-starttls = STARTTLS (usually port 587)
mail-tls-implicit = SSL/TLS (usually port 465)
mail-tls-none = None
mail-user = User name
mail-user-hint = Leave blank if the server needs no login.
mail-mailbox = Email address of the account that sends
mail-app-password = App password
mail-tenant = Directory (tenant) ID
mail-client-id = Application (client) ID
mail-id-hint = From the app's Overview page.
mail-secret-hint = It is stored encrypted and never shown again.
mail-client-secret-hint = The secret's value, not its ID. Note when it expires: emails stop then, until you enter a new one.
mail-secret-kept = Leave blank to keep the saved one. For another server, enter it again.
mail-secret-again = Enter it again: it was not saved.
mail-from = Sender
mail-from-hint = An address, with a name if you like: Our Space <desks@example.com>
mail-from-hint-mailbox = Leave blank to use the account's address, or add a name to it: Our Space <desks@example.com>
mail-public-url = Web address of this site
mail-public-url-hint = Links in emails lead here, so it must work for your members.
mail-advanced = Server and port
mail-save = Check and save
mail-save-hint = The check can take ten seconds.

# The test email
mail-test = Test email
mail-test-to = Send to
mail-test-send = Send test email
mail-test-sent = The mail server accepted the email to { $to }.
mail-test-look = If it does not arrive, look in the spam folder.
mail-test-failed = The test email failed

# Errors
mail-not-saved = Nothing was changed
mail-advice-name = No server has this name. Check its spelling.
mail-advice-private = This server is in a private network. Only the person who runs your servers can allow it.
mail-advice-connection = The mail server cannot be reached. Check its name, port and encryption. Some hosting providers block outgoing email until you ask them.
mail-advice-encryption = A secure login to the mail server is not possible. Check that the encryption fits the port, and that the server's name is the one that your provider gives.
mail-advice-password = The mail server rejects the user name or password. Many providers need an app password here.
mail-advice-token = The app could not sign in to Microsoft. Check the tenant ID, the client ID and the secret, which may have expired.
mail-advice-permission = The app may not send from this mailbox. Check steps 2 and 3 of its registration. New permissions can take half an hour to apply.
mail-advice-sender = The mail server refuses to send. Check whether it needs a login, and whether that account may use the sender's address.
mail-advice-recipient = The mail server refuses this recipient. Check the address, and whether the server needs a login.
mail-advice-unconfirmed = The mail server did not confirm the email in time. It may still arrive.
field-secret-missing = Please fill in this field. A saved password or secret is never sent to another server.
field-no-data-key = This cannot be saved until there is a key to encrypt it; see above.
field-smtp-host-malformed = Enter only the server's name, without a port or “smtp://”.
field-smtp-port-malformed = Enter a number from 1 to 65535.
field-smtp-user-malformed = Check the user name. A login also needs encryption.
field-tenant-malformed = Enter the tenant's ID or domain, or a whole https token URL.
field-public-url-malformed = Enter an address without a path, such as https://desks.example.com
field-smtp-password-malformed = Enter one line of at most 2,048 characters.
field-smtp-oauth-client-secret-malformed = { field-smtp-password-malformed }
field-smtp-oauth-client-id-malformed = Enter one line of at most 512 characters.

# The emails of an example cluster
mailbox = Example emails
mailbox-why = This example has no mail server, so the emails that it would send are here, newest first. Their links work.
mailbox-empty = No email has been written yet. Book a desk, and its confirmation appears here.
mailbox-to = To { $address }
mailbox-note = This is an example, so the email is not sent. Sign in as its administrator to read it:
