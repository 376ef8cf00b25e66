# Build it from the root of the repository, from the source:
#
#   docker build --file packaging/docker/Dockerfile --build-arg MESTO_COMMIT=$(git rev-parse --short HEAD) --tag mesto .
#
# Or in seconds, from a folder that holds a built `mesto`:
#
#   docker build --file packaging/docker/Dockerfile --build-context binary=FOLDER --tag mesto .

# Debian or a relative, with a C library at least as new as the one that the binary was built with.
ARG BASE=debian:bookworm-slim

FROM rust:1.100-bookworm AS build
RUN rustup component add llvm-tools
WORKDIR /source
COPY . .
ARG MESTO_COMMIT=unknown
RUN scripts/dist

FROM scratch AS binary
COPY --from=build /source/target/dist/mesto /mesto

FROM $BASE
# The certificates are for webhooks, the mail server, ACME and S3.
RUN if [ ! -s /etc/ssl/certs/ca-certificates.crt ]; then \
        apt-get update && apt-get install --yes --no-install-recommends ca-certificates && rm -rf /var/lib/apt/lists/*; \
    fi \
    && useradd --uid 8101 --user-group --no-create-home --home-dir /var/lib/mesto --shell /usr/sbin/nologin mesto \
    && install -d -m 700 -o mesto -g mesto /var/lib/mesto /var/lib/mesto-secrets
COPY --chmod=755 packaging/docker/entrypoint /usr/bin/mesto-entrypoint
COPY --chmod=755 --from=binary /mesto /usr/bin/mesto
USER 8101:8101
WORKDIR /var/lib/mesto
VOLUME /var/lib/mesto
ENV MESTO_CONFIG=/var/lib/mesto/cluster.toml
EXPOSE 8101 8201
ENTRYPOINT ["mesto-entrypoint"]
CMD ["serve"]
