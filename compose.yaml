# Five node services, a runner that simulates gossip on them, MinIO for the results, and the web UI.
#   docker compose up                 starts everything; the web UI is at http://localhost:8080
#   docker compose run --rm runner    simulates again
#   docker compose down               removes the containers; with --volumes, also the results
# If a port is taken or reserved, set GOSSIP_WEB_PORT, GOSSIP_NODE_PORT or GOSSIP_MINIO_PORT, in your shell or in .env.
# For your own graph, change its edges, the node services, --hosts and the runner's depends_on.
name: gossip

configs:
  example:
    content: |
      a b
      a c
      b c
      c d
      d e

# Only the runner builds the image, because concurrent builds of one name can fail.
x-gossip: &gossip
  image: localhost/gossip:compose
  pull_policy: never

x-hosts: &hosts --hosts=a:50051,b:50051,c:50051,d:50051,e:50051

x-health: &health
  interval: 5s
  start_period: 2m

x-node: &node
  <<: *gossip
  command: [node]
  healthcheck:
    <<: *health
    # The image has no shell or curl. The script has no spaces, at which podman 4 would split it.
    test: [CMD, node, -e, "fetch('http://127.0.0.1:50051/healthz').then(r=>process.exit(r.ok?0:1))"]

x-variables: &variables
  ALGORITHM: default
  PEER_PORT: 50052 # The default, 90, can require root.

# Anyone who can read this file knows the password, and neither the nodes nor the web UI require a token.
# Keep the ports on 127.0.0.1.
x-storage: &storage
  MINIO_ENDPOINT: minio:9000
  MINIO_USER: &user gossip
  MINIO_PASSWORD: &password only-to-try

services:
  a:
    <<: *node
    environment: { <<: *variables, HOSTNAME: a, NEIGHBORS: 'b,c' }
    ports: ['127.0.0.1:${GOSSIP_NODE_PORT:-50051}:50051']
  b:
    <<: *node
    environment: { <<: *variables, HOSTNAME: b, NEIGHBORS: 'a,c' }
  c:
    <<: *node
    environment: { <<: *variables, HOSTNAME: c, NEIGHBORS: 'a,b,d' }
  d:
    <<: *node
    environment: { <<: *variables, HOSTNAME: d, NEIGHBORS: 'c,e' }
  e:
    <<: *node
    environment: { <<: *variables, HOSTNAME: e, NEIGHBORS: 'd' }

  runner:
    <<: *gossip
    build: .
    command: [runner, /example, *hosts, --results=s3://simulations, --seed=1]
    configs: [example]
    environment: *storage
    depends_on:
      minio: &healthy { condition: service_healthy }
      a: *healthy
      b: *healthy
      c: *healthy
      d: *healthy
      e: *healthy

  web:
    <<: *gossip
    command: [serve, *hosts, --allow-step, --results=s3://simulations, --host=0.0.0.0, --server-name=web, '--public-url=http://localhost:${GOSSIP_WEB_PORT:-8080}']
    environment: *storage
    ports: ['127.0.0.1:${GOSSIP_WEB_PORT:-8080}:8080']
    depends_on:
      minio: *healthy
    healthcheck:
      <<: *health
      test: [CMD, node, -e, "fetch('http://127.0.0.1:8080/healthz').then(r=>process.exit(r.ok?0:1))"]

  minio:
    # For trials only: this MinIO is no longer maintained, and has known vulnerabilities. For results that matter, use a
    # maintained S3 server, such as Garage (docs/operate/storage.md).
    # The first start compiles MinIO, which takes minutes. To use an existing image instead, set MINIO_IMAGE.
    extends: { file: deploy/minio/images.yaml, service: '${MINIO_IMAGE:+pre}built' }
    command: [server, /data, --quiet]
    environment: { MINIO_ROOT_USER: *user, MINIO_ROOT_PASSWORD: *password, MINIO_BROWSER: 'off' }
    ports: ['127.0.0.1:${GOSSIP_MINIO_PORT:-9000}:9000']
    volumes: ['results:/data']
    healthcheck:
      <<: *health
      test: [CMD, mc, ready, local]

volumes:
  results:
