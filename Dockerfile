# One image for every command: the arguments of the container are those of `gossip`.
# The digest covers all platforms; `docker buildx imagetools inspect node:24-bookworm-slim` shows the newest.
ARG BASE=node:24.21.0-bookworm-slim@sha256:d6aa754f16b3197301076f047b5def2f02ea1dbbc2ca920407d46d7ec7f87b20

# Every build step runs on the platform of the build machine, so that no other platform has to be emulated.
FROM --platform=$BUILDPLATFORM $BASE AS build
WORKDIR /build
COPY package.json package-lock.json ./
COPY scripts/own-node scripts/own-node
RUN npm ci --ignore-scripts --no-audit --no-fund
COPY . .
ARG REVISION=unknown
RUN GOSSIP_COMMIT=$REVISION node build.ts && mv dist /gossip && install -d -o node -g node /gossip/compiled

# The platform that the image is for.
FROM --platform=$TARGETPLATFORM $BASE AS system

# Copies only what Gossip needs from the system: Node, its shared libraries, and the lists of users and groups.
# Their licenses come too, unless the base has been stripped of its documentation, as in tests without a registry.
FROM --platform=$BUILDPLATFORM $BASE AS image
COPY --from=system / /system
RUN mkdir /image && cd /system && cp --parents -d lib*/ld-linux-* /image && \
    cp --parents -L usr/local/bin/node etc/passwd etc/group lib/*-linux-gnu/ld-linux-* \
      $(ldd /usr/local/bin/node | sed -n 's|^\t\(lib[^ ]*\) .*|lib/*-linux-gnu/\1|p') /image && \
    { [ ! -d usr/share/doc ] || cp --parents -rL usr/local/LICENSE usr/share/common-licenses \
      usr/share/doc/libc6/copyright usr/share/doc/gcc-*-base/copyright /image; } && \
    cd /image && mkdir -p -m 1777 tmp && install -d -o node -g 0 -m 775 home/node
COPY --from=build /gossip /image/gossip
# Fills V8's compile cache, which makes commands start faster. The cache applies only to this user and this Node, and is
# only read afterward. If the Node of another platform cannot run here, the image has no cache.
ARG BUILDARCH
ARG TARGETARCH
RUN export NODE_COMPILE_CACHE=/gossip/compiled && \
    for command in '' node; do \
      chroot --userspec=1000:1000 /image /usr/local/bin/node /gossip/bin/gossip.js $command --help || \
        [ "$BUILDARCH" != "$TARGETARCH" ] || exit 1; \
    done

FROM scratch
COPY --from=image /image /
ENV PATH=/usr/local/bin HOME=/home/node NODE_COMPILE_CACHE=/gossip/compiled
# Numeric, so that Kubernetes can tell that it is not root. Any other user works too; with group 0 it can write to HOME.
USER 1000:1000
WORKDIR /home/node
# A node with a period saves its entries in its working directory.
VOLUME /home/node
ENTRYPOINT ["node", "/gossip/bin/gossip.js"]
ARG BASE
ARG VERSION=unknown
ARG REVISION=unknown
LABEL org.opencontainers.image.title=gossip \
      org.opencontainers.image.description="A gossip node service with its runner and Kubernetes operator, and a simulator of gossip protocols" \
      org.opencontainers.image.licenses=MIT \
      org.opencontainers.image.base.name=$BASE \
      org.opencontainers.image.version=$VERSION \
      org.opencontainers.image.revision=$REVISION
