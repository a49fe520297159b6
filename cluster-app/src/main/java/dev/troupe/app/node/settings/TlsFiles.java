package dev.troupe.app.node.settings;

import dev.troupe.net.tls.PemFiles;
import java.nio.file.Path;
import java.util.Optional;

/**
 * PEM files for mutual TLS between nodes.
 *
 * @param certificate this node's
 * @param key its private key
 * @param ca the authority that issued every node's certificate
 */
public record TlsFiles(Path certificate, Path key, Path ca) {

  public PemFiles forClients() {
    return new PemFiles(certificate, key, Optional.empty());
  }

  /** For whatever speaks TLS. */
  public PemFiles forAll() {
    return new PemFiles(certificate, key, Optional.of(ca));
  }
}
