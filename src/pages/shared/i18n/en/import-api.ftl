## The audit log entry and the problem of imports

kind-invited = Invitation sent
kind-invitation-copied = Invitation link copied
problem-invalid-file = The file cannot be imported
problem-invalid-file-why = Check the file and try again. Nothing has changed.
