package dev.troupe.app.zk;

import dev.troupe.app.CommandFailure;
import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.ClientTls;
import dev.troupe.zookeeper.client.ClientSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.common.X509Exception;
import org.apache.zookeeper.common.X509Util;

/** Whether a command speaks TLS with ZooKeeper's port, as properties of ZooKeeper's client. */
public final class ZkTransport {
  public static final ZkTransport PLAIN = of("--", false, null, null);

  private final String prefix;
  private final Optional<ClientTls> tls;
  private final Map<String, String> properties;

  private ZkTransport(String prefix, Optional<ClientTls> tls, Map<String, String> properties) {
    this.prefix = prefix;
    this.tls = tls;
    this.properties = properties;
  }

  /**
   * Reads the files, and ends the command if one cannot be used.
   *
   * @param prefix what the options' names begin with, for messages
   * @param cacert null for Java's authorities
   * @param cert null if the client shows none
   */
  public static ZkTransport of(String prefix, boolean tls, Path cacert, Path cert) {
    if (!tls && cacert == null && cert == null) {
      return new ZkTransport(prefix, Optional.empty(), Map.of());
    }
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put("zookeeper.client.secure", "true");
    properties.put("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
    properties.put("zookeeper.ssl.hostnameVerification", Boolean.toString(cacert == null));
    if (cert != null) {
      checkCertificate(prefix + "cert", cert);
      properties.put("zookeeper.ssl.keyStore.location", cert.toString());
      properties.put("zookeeper.ssl.keyStore.type", "PEM");
    }
    if (cacert == null) {
      return new ZkTransport(prefix, Optional.of(ClientTls.ofSystem()), properties);
    }
    ClientTls trust = trusting(prefix + "cacert", cacert);
    // Nodes' certificates need not name their hosts. Netty checks the name by itself, and has only
    // this switch, which it reads once. Where the property above asks for it, ZooKeeper checks.
    System.setProperty("io.netty.handler.ssl.defaultEndpointVerificationAlgorithm", "NONE");
    properties.put("zookeeper.ssl.trustStore.location", cacert.toString());
    properties.put("zookeeper.ssl.trustStore.type", "PEM");
    return new ZkTransport(prefix, Optional.of(trust), properties);
  }

  private static ClientTls trusting(String option, Path file) {
    try {
      return ClientTls.trusting(file);
    } catch (BadTlsFile e) {
      throw CommandFailure.usage(option + ": " + e.getMessage());
    }
  }

  private static void checkCertificate(String option, Path file) {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw CommandFailure.usage(option + ": " + file + " is no file that can be read");
    }
    try {
      X509Util.createKeyManager(file.toString(), "", "PEM");
    } catch (X509Exception.KeyManagerException e) {
      throw CommandFailure.usage(
          "%s: %s must have a certificate and its key (PEM, PKCS#8, RSA or EC, not encrypted)"
              .formatted(option, file));
    }
  }

  ClientSettings applyTo(ClientSettings settings) {
    ClientSettings all = settings;
    for (Map.Entry<String, String> property : properties.entrySet()) {
      all = all.withProperty(property.getKey(), property.getValue());
    }
    return all;
  }

  /** For the end of a message that no session came about. A server does not tell this reason. */
  public String doubt() {
    return tls.isEmpty()
        ? ""
        : "; over TLS a server may demand a certificate that it trusts (%scert)".formatted(prefix);
  }

  TlsProbe probe() {
    return new TlsProbe(prefix, tls);
  }
}
