package dev.troupe.gfs.s3;

import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.net.port.BrowserGuard;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/**
 * Refuses a host name that may begin with a bucket. Such a request is validly signed, and the first
 * part of its key would be taken for the bucket.
 */
final class HostNames {
  private final List<String> own;

  HostNames(S3Settings settings, ActorSystem<?> system) {
    own = new ArrayList<>(settings.hostNames());
    own.add(settings.http().access().host());
    system.address().getHost().ifPresent(own::add);
  }

  void requireOwn(HttpRequest request) {
    String host = request.getUri().getHost().address().replaceFirst("\\.$", "");
    if (host.contains(".")
        && BrowserGuard.isForeign(host)
        && Stream.concat(own.stream(), certified(request)).noneMatch(host::equalsIgnoreCase)) {
      throw S3Error.NOT_IMPLEMENTED.because(
          "Troupe does not implement buckets in host names; switch on the client's path style."
              + " If %s has no bucket in it, add it to troupe.s3.host-names".formatted(host));
    }
  }

  /** The names in the port's certificate. A wildcard among them equals no host. */
  private static Stream<String> certified(HttpRequest request) {
    return request
        .getAttribute(AttributeKeys.sslSession)
        .map(tls -> tls.getSession().getLocalCertificates())
        .map(chain -> alternativeNames((X509Certificate) chain[0]))
        .stream()
        .flatMap(Collection::stream)
        .map(typeAndName -> typeAndName.get(1).toString());
  }

  private static Collection<List<?>> alternativeNames(X509Certificate certificate) {
    try {
      return certificate.getSubjectAlternativeNames();
    } catch (CertificateParsingException e) {
      return List.of();
    }
  }
}
