# Build it from the root of the repository:
#
#   docker build --file packaging/docker/Dockerfile --build-arg MESTO_COMMIT=$(git rev-parse --short HEAD) --tag mesto .

FROM rust:1.95-bookworm AS build
RUN rustup component add llvm-tools
WORKDIR /source
COPY . .
ARG MESTO_COMMIT=unknown
RUN scripts/dist

FROM debian:bookworm-slim
# The certificates are for webhooks and the mail server.
RUN apt-get update \
    && apt-get install --yes --no-install-recommends ca-certificates \
    && rm -rf /var/lib/apt/lists/* \
    && useradd --uid 8101 --user-group --no-create-home --home-dir /var/lib/mesto --shell /usr/sbin/nologin mesto \
    && install -d -m 700 -o mesto -g mesto /var/lib/mesto /var/lib/mesto-secrets
COPY --from=build /source/target/dist/mesto /usr/bin/mesto
USER 8101:8101
WORKDIR /var/lib/mesto
ENV MESTO_CONFIG=/var/lib/mesto/cluster.toml
EXPOSE 8101 8201
ENTRYPOINT ["mesto"]
CMD ["serve"]
