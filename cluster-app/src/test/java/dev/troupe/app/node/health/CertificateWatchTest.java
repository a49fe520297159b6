package dev.troupe.app.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.node.ServiceStatus;
import dev.troupe.net.tls.PemFiles;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

public class CertificateWatchTest {

  private static final Path PEM =
      Path.of("../foundation/net/src/test/resources/dev/troupe/net/tls");
  private static final Instant END = Instant.parse("2120-01-01T00:00:00Z");

  public static CertificateWatch watch(String certificate, Instant now) {
    PemFiles files =
        new PemFiles(
            PEM.resolve(certificate), PEM.resolve("ec.key"), Optional.of(PEM.resolve("ca.pem")));
    return new CertificateWatch("tls", files, () -> now);
  }

  private static ServiceStatus status(CertificateWatch watch) {
    return watch.status(List.of(), Duration.ZERO).toCompletableFuture().join();
  }

  @Test
  void theEndIsToldThirtyDaysBefore() {
    ServiceStatus early = status(watch("ec.pem", END.minus(Duration.ofDays(31))));
    assertThat(early.problem()).isEmpty();
    assertThat(early.details()).hasToString("{\"expires\":\"2120-01-01T00:00:00Z\"}");
    ServiceStatus late = status(watch("ec.pem", END.minus(Duration.ofDays(29))));
    assertThat(late.problem()).isEmpty();
    assertThat(late.details().path("renew").asText()).endsWith("ec.pem");
  }

  @Test
  void afterTheEndTheNodeIsNotWell() {
    assertThat(status(watch("expired.pem", END)).problem().orElseThrow())
        .contains("expired.pem expired on 2020-02-01");
  }

  @Test
  void theEndIsMeasured() {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    watch("ec.pem", END).bindTo(registry);
    assertThat(registry.get("troupe.certificate.expires").tag("of", "tls").gauge().value())
        .isEqualTo(END.getEpochSecond());
  }

  @Test
  void anAuthorityThatEndsFirstIsNamed() {
    PemFiles files =
        new PemFiles(
            PEM.resolve("ec.pem"), PEM.resolve("ec.key"), Optional.of(PEM.resolve("short-ca.pem")));
    ServiceStatus status =
        status(new CertificateWatch("tls", files, () -> END.minus(Duration.ofDays(31))));
    assertThat(status.problem()).isEmpty();
    assertThat(status.details().path("renew").asText()).endsWith("short-ca.pem");
    assertThat(Instant.parse(status.details().path("expires").asText())).isBefore(END);
  }
}
