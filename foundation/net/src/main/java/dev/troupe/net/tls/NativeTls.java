package dev.troupe.net.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.interfaces.ECKey;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes BoringSSL's engines with the files and the trust of a {@link MutualTls}, for bulk data.
 * Java's own AES-GCM carries some 10 MB/s until C2 has compiled it, which takes hundreds of
 * megabytes in a new JVM and never happens in a command.
 */
@InternalApi
public final class NativeTls {
  private static final Logger LOG = LoggerFactory.getLogger(NativeTls.class);
  private static final String PROTOCOL = "TLSv1.3";

  /** Pekko's default. BoringSSL lets nobody choose among the ciphers of TLS 1.3. */
  private static final List<String> CIPHERS =
      List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384");

  private final MutualTls tls;
  private final boolean caller;
  private Credentials credentials;
  private Optional<SslContext> context = Optional.empty();

  /** For the side that calls, or for the other one. */
  public NativeTls(MutualTls tls, boolean caller) {
    this.tls = tls;
    this.caller = caller;
  }

  /** Loads the native library, which the first engine would otherwise wait for. */
  public static boolean load() {
    try {
      return !runsOnMusl() && OpenSsl.isAvailable();
    } catch (LinkageError e) { // An application may bring another Netty.
      LOG.debug("Netty and its native TLS do not fit together", e);
      return false;
    }
  }

  /** The library is built for glibc, and can crash a JVM on Alpine as it is loaded. */
  private static boolean runsOnMusl() {
    try (Stream<String> mapped = Files.lines(Path.of("/proc/self/maps"), ISO_8859_1)) {
      return mapped.anyMatch(line -> line.contains("/ld-musl-"));
    } catch (IOException | UncheckedIOException notLinux) {
      return false;
    }
  }

  /** Empty if BoringSSL does not run here, or cannot work with these settings or this key. */
  public synchronized Optional<SSLEngine> engine(ByteBufAllocator buffers) {
    Credentials now = tls.credentials();
    if (!now.equals(credentials)) {
      credentials = now;
      context = context(now);
    }
    return context.map(it -> it.newEngine(buffers));
  }

  private Optional<SslContext> context(Credentials own) {
    if (!tls.enablesExactly(PROTOCOL, CIPHERS)) {
      return none("the settings choose a version or ciphers");
    } else if (!isSupported(own.chain().get(0).getPublicKey())) {
      return none("the key is not RSA, P-256 or P-384");
    } else if (!load()) {
      return none("the library of netty-tcnative cannot be loaded");
    }
    KeyManagerFactory keys = RenewedContext.keys(own);
    try {
      SslContextBuilder builder =
          caller
              ? SslContextBuilder.forClient().keyManager(keys).endpointIdentificationAlgorithm(null)
              : SslContextBuilder.forServer(keys).clientAuth(ClientAuth.REQUIRE);
      return Optional.of(
          builder
              .sslProvider(SslProvider.OPENSSL)
              .protocols(PROTOCOL)
              .trustManager(tls.trust(own))
              .build());
    } catch (SSLException | LinkageError e) {
      return none(e.toString());
    }
  }

  private static boolean isSupported(PublicKey key) {
    return key instanceof ECKey curve
        ? List.of(256, 384).contains(curve.getParams().getOrder().bitLength())
        : key.getAlgorithm().equals("RSA");
  }

  private static Optional<SslContext> none(String why) {
    LOG.info("data connections use Java's TLS, which is slower than BoringSSL: {}", why);
    return Optional.empty();
  }
}
