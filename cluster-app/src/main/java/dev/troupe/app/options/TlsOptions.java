package dev.troupe.app.options;

import java.nio.file.Path;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Whether a command speaks TLS with a client port, and whom it trusts. */
public final class TlsOptions {
  @Option(
      names = "--tls",
      scope = ScopeType.INHERIT,
      description = "Speak TLS; without it the password and the data travel in the clear.")
  public boolean tls;

  @Option(
      names = "--cacert",
      scope = ScopeType.INHERIT,
      paramLabel = "FILE",
      description =
          "Trust every certificate of the authorities in this PEM file; implies --tls (default: "
              + "Java's authorities, and the certificate must name the host).")
  public Path cacert;
}
