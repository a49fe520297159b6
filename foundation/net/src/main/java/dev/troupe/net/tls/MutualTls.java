package dev.troupe.net.tls;

import com.typesafe.config.Config;
import dev.troupe.net.audit.Audit;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;

/**
 * TLS between processes, where both sides show a certificate: it must come from the same authority,
 * and have a name in common with the other side's own. Pekko's remoting finds this class by its
 * name; versions, ciphers and times are those of Pekko's own engine for renewed files.
 */
public final class MutualTls implements SSLEngineProvider {

  private static final Logger LOG = LoggerFactory.getLogger(MutualTls.class);
  private static final String SECTION = "pekko.remote.artery.ssl.rotating-keys-engine";
  private static final Complaints REFUSED = new Complaints();

  private final String protocol;
  private final String[] ciphers;
  private final BiConsumer<SSLEngine, String> refused;
  private final RenewedContext context;

  /**
   * For Pekko's remoting, with the files that its configuration names.
   *
   * @throws BadTlsFile if they cannot be used
   */
  public MutualTls(ActorSystem system) throws BadTlsFile {
    this(
        system.settings().config(),
        filesOf(system.settings().config().getConfig(SECTION)),
        (peer, why) -> tell(Audit.get(Adapter.toTyped(system)), peer, why));
  }

  /**
   * For others, who tell of refused peers themselves.
   *
   * @throws BadTlsFile if the files cannot be used
   */
  public MutualTls(Config config, PemFiles files) throws BadTlsFile {
    this(config, files, (peer, why) -> {});
  }

  /** The same, with a listener for refused peers. */
  @InternalApi
  public MutualTls(Config config, PemFiles files, BiConsumer<SSLEngine, String> refused)
      throws BadTlsFile {
    Config section = config.getConfig(SECTION);
    this.protocol = section.getString("protocol");
    this.ciphers = section.getStringList("enabled-algorithms").toArray(String[]::new);
    this.refused = refused;
    this.context =
        new RenewedContext(
            files,
            section.getDuration("ssl-context-cache-ttl"),
            read -> new TrustManager[] {trust(read)},
            true);
  }

  TrustManager trust(Credentials own) {
    return new PeerTrust(own.authorities(), Certificates.names(own.chain().get(0)), refused);
  }

  Credentials credentials() {
    return context.credentials();
  }

  boolean enablesExactly(String version, List<String> suites) {
    return protocol.equals(version) && List.of(ciphers).equals(suites);
  }

  private static PemFiles filesOf(Config section) {
    return new PemFiles(
        Path.of(section.getString("cert-file")),
        Path.of(section.getString("key-file")),
        Optional.of(Path.of(section.getString("ca-cert-file"))));
  }

  /** Pekko does not say who has called. */
  private static void tell(Audit audit, SSLEngine peer, String why) {
    if (!peer.getUseClientMode()) {
      audit.certificateRefused("cluster", null);
    }
    String who =
        peer.getUseClientMode()
            ? "the node at " + peer.getPeerHost() + ":" + peer.getPeerPort()
            : "a node that calls the cluster port";
    if (REFUSED.may(who + why)) {
      LOG.warn("refuses {}: {}", who, why);
    }
  }

  @Override
  public SSLEngine createServerSSLEngine(String host, int port) {
    SSLEngine engine = engine(host, port);
    engine.setUseClientMode(false);
    engine.setNeedClientAuth(true);
    return engine;
  }

  @Override
  public SSLEngine createClientSSLEngine(String host, int port) {
    SSLEngine engine = engine(host, port);
    engine.setUseClientMode(true);
    return engine;
  }

  private SSLEngine engine(String host, int port) {
    SSLEngine engine = context.get().createSSLEngine(host, port);
    engine.setEnabledProtocols(new String[] {protocol});
    engine.setEnabledCipherSuites(ciphers);
    return engine;
  }

  // Who is not taken has been refused in the handshake already.

  @Override
  public Option<Throwable> verifyClientSession(String host, SSLSession session) {
    return Option.empty();
  }

  @Override
  public Option<Throwable> verifyServerSession(String host, SSLSession session) {
    return Option.empty();
  }
}
