name: Bug report
description: Something does not work as the docs say.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: Report a vulnerability privately, as SECURITY.md says. Leave out tokens, keys and your members' data.
  - type: input
    attributes:
      label: Version
      description: The output of `mesto --version`.
    validations:
      required: true
  - type: textarea
    attributes:
      label: What you did
      description: The steps, the request, or a few rows of the imported file.
    validations:
      required: true
  - type: textarea
    attributes:
      label: What happened, and what you expected
      description: If there was an error, include its request id and the log lines with that id.
    validations:
      required: true
  - type: textarea
    attributes:
      label: The cluster
      description: For a problem with nodes or backups, the output of `mesto doctor`.
      render: text
