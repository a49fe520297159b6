# One node, from the archive that `mvn package` has made (docs/start/install.md):
#   docker build -t troupe packaging/distribution
ARG BASE=debian:bookworm-slim
FROM $BASE AS unpacked
ADD target/troupe-*.tar.gz /unpacked/
# Fails if target has the archives of several versions.
RUN mv -T /unpacked/troupe-* /opt/troupe

FROM $BASE
# bubblewrap is the sandbox of users' jobs.
RUN apt-get update \
    && apt-get install -y --no-install-recommends openjdk-17-jre-headless bubblewrap curl tini \
    && rm -rf /var/lib/apt/lists/*
COPY --from=unpacked /opt/troupe /opt/troupe
RUN useradd --uid 7410 --user-group --home-dir /var/lib/troupe --shell /usr/sbin/nologin troupe \
    && install -d -o troupe -g troupe -m 750 /var/lib/troupe /var/cache/troupe \
    && install -D -m 644 /opt/troupe/conf/node.conf /etc/troupe/node.conf \
    && ln -s /opt/troupe/bin/troupe /usr/local/bin/troupe
USER 7410:7410
WORKDIR /var/lib/troupe
ENV TROUPE_CACHE=/var/cache/troupe
# The first command fills the cache, so that no container has to.
RUN troupe --version

VOLUME /var/lib/troupe
HEALTHCHECK --start-period=60s CMD curl --fail --silent http://127.0.0.1:7411/health || exit 1
# tini reaps the processes that jobs leave behind.
ENTRYPOINT ["tini", "--", "troupe"]
CMD ["node", "--config", "/etc/troupe/node.conf"]
