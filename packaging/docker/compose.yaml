# Three nodes on one machine, on http://localhost:8101, 8102 and 8103:
#
#   docker compose up --detach
#   docker compose logs node-1      has the first administrator's link
#   docker compose exec node-1 mesto cluster status
#
# The image is `mesto`, or MESTO_IMAGE; the Dockerfile says how to build it.

name: mesto

x-mesto: &mesto
  image: ${MESTO_IMAGE:-mesto}
  pull_policy: never
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: [no-new-privileges]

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
    test: [CMD-SHELL, mesto cluster wait --node "$$MESTO_NODE" --timeout-s 2]
    interval: 10s
    start_period: 60s

services:
  # Creates the cluster secret, the operator token and the data key, unless they exist.
  secrets:
    <<: *mesto
    build: { context: ../.., dockerfile: packaging/docker/Dockerfile }
    entrypoint: [sh, -ec]
    command:
      - |
        mesto cluster secrets
        cd /var/lib/mesto-secrets
        umask 077
        [ -s data.key ] || { head -c 32 /dev/urandom | base64 >data.key && sync data.key; }
    environment: *environment
    volumes: [*config, *secrets]

  node-1:
    <<: *node
    environment: { <<: *environment, MESTO_NODE: "1" }
    networks: { default: { aliases: [node-1.localhost] } }
    ports: ["127.0.0.1:8101:8101"]
    volumes: [*config, *secrets, "node-1:/var/lib/mesto"]

  node-2:
    <<: *node
    environment: { <<: *environment, MESTO_NODE: "2" }
    networks: { default: { aliases: [node-2.localhost] } }
    ports: ["127.0.0.1:8102:8102"]
    volumes: [*config, *secrets, "node-2:/var/lib/mesto"]

  node-3:
    <<: *node
    environment: { <<: *environment, MESTO_NODE: "3" }
    networks: { default: { aliases: [node-3.localhost] } }
    ports: ["127.0.0.1:8103:8103"]
    volumes: [*config, *secrets, "node-3:/var/lib/mesto"]

volumes:
  secrets:
  node-1:
  node-2:
  node-3:
