# MinIO, built from its Go module, because its vendor's images may be unavailable. The context is this folder.
# For trials only: this version is no longer maintained, and lets anyone who knows an access key write objects
# (GO-2026-5284, GO-2026-5437). For results that matter, use a maintained S3 server, such as Garage.
ARG BASE=docker.io/library/golang:1.26-bookworm

# Go compiles for other platforms, so none has to be emulated.
FROM --platform=$BUILDPLATFORM $BASE AS build
ARG TARGETARCH
ENV CGO_ENABLED=0 GOARCH=$TARGETARCH
# testing/minio-server reads the version from this line.
RUN go install -trimpath -ldflags '-s -w' github.com/minio/minio@v0.0.0-20260212201848-7aac2a2c5b7c
COPY probe.go /
# `go install` puts the program of another platform into a subfolder.
RUN go build -trimpath -ldflags '-s -w' -o /image/bin/mc /probe.go && \
    cp "$(find /go/bin -name minio)" /image/bin && mkdir -m 1777 /image/tmp

# The user stays root: the vendor's image wrote its volumes as root, and MinIO opens only files that it owns.
FROM scratch
COPY --from=build /image /
ENV PATH=/bin HOME=/tmp MINIO_UPDATE=off
ENTRYPOINT ["minio"]
LABEL org.opencontainers.image.source=https://github.com/minio/minio \
      org.opencontainers.image.licenses=AGPL-3.0-or-later
