# Three nodes on one machine, on http://127.0.0.1:8101, 8102 and 8103:
#
#   docker compose up --detach --build
#   docker compose exec node-1 mesto cluster status

name: mesto

x-mesto: &mesto
  image: mesto:local
  pull_policy: never

x-secrets: &secrets secrets:/var/lib/mesto-secrets
x-config: &config ./cluster.toml:/etc/mesto/cluster.toml:ro
x-environment: &environment
  MESTO_CONFIG: /etc/mesto/cluster.toml

x-node: &node
  <<: *mesto
  restart: unless-stopped
  stop_grace_period: 60s
  depends_on:
    secrets: { condition: service_completed_successfully }
  healthcheck:
    test: [CMD, mesto, cluster, wait, --server, "127.0.0.1:8101", --timeout-s, "2"]
    interval: 10s
    start_period: 60s

services:
  # Creates the secrets, unless they exist.
  secrets:
    <<: *mesto
    build: { context: ../.., dockerfile: packaging/docker/Dockerfile }
    command: cluster secrets
    environment: *environment
    volumes: [*config, *secrets]

  node-1:
    <<: *node
    environment: { <<: *environment, MESTO_NODE: "1" }
    ports: ["127.0.0.1:8101:8101"]
    volumes: [*config, *secrets, "node-1:/var/lib/mesto"]

  node-2:
    <<: *node
    environment: { <<: *environment, MESTO_NODE: "2" }
    ports: ["127.0.0.1:8102:8101"]
    volumes: [*config, *secrets, "node-2:/var/lib/mesto"]

  node-3:
    <<: *node
    environment: { <<: *environment, MESTO_NODE: "3" }
    ports: ["127.0.0.1:8103:8101"]
    volumes: [*config, *secrets, "node-3:/var/lib/mesto"]

  # Bootstraps the cluster, unless it exists.
  init:
    <<: *mesto
    command: cluster init --if-needed --timeout-s 60
    environment: *environment
    depends_on: [node-1, node-2, node-3]
    volumes: [*config, *secrets]

volumes:
  secrets:
  node-1:
  node-2:
  node-3:
