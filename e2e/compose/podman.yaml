# What e2e/compose/run changes in compose.yaml for podman, on a machine that can pull no image.
services:
  runner:
    build:
      network: host
      args:
        BASE: localhost/node:24-bookworm-slim
        # Docker sets these itself; podman 4.3 does not.
        BUILDPLATFORM: linux/amd64
        TARGETPLATFORM: linux/amd64
  minio:
    build:
      network: host
      args:
        BASE: localhost/golang:local
