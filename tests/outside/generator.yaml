# What openapi-python-client has no type for, and what to take it for: then it has nothing to warn of, and every warning counts.
content_type_overrides:
  application/openmetrics-text: text/plain
  application/toml: application/octet-stream
  image/jpeg: application/octet-stream
  image/png: application/octet-stream
  image/svg+xml: text/plain
# The code is run, not read.
post_hooks: []
