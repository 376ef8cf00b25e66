name: Feature request
description: Something that your space needs and Mesto lacks.
labels: [enhancement]
body:
  - type: textarea
    attributes:
      label: The need
      description: Who wants to do what, and how do they manage today?
    validations:
      required: true
  - type: textarea
    attributes:
      label: A possible solution
      description: If another product does this well, name it.
