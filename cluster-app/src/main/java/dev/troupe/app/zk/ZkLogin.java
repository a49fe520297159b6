package dev.troupe.app.zk;

import dev.troupe.app.CommandFailure;
import dev.troupe.zookeeper.client.ClientSettings;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.X509Util;
import org.apache.zookeeper.server.auth.DigestLoginModule;

/** How a command proves its USER:PASSWORD, if it has one: by the scheme digest, or by SASL. */
public final class ZkLogin {
  private static final AtomicInteger SECTIONS = new AtomicInteger();

  private final Optional<String> secret;
  private final boolean sasl;

  /**
   * Ends the command if SASL lacks a user.
   *
   * @param prefix what the options' names begin with, for messages
   */
  public ZkLogin(String prefix, Optional<String> secret, boolean sasl) {
    if (sasl && secret.isEmpty()) {
      throw CommandFailure.usage(
          prefix + "sasl needs a user; " + prefix + "auth names a file with USER:PASSWORD");
    }
    this.secret = secret;
    this.sasl = sasl;
  }

  boolean isAnonymous() {
    return secret.isEmpty();
  }

  ClientSettings applyTo(ClientSettings settings) {
    if (!sasl) {
      return secret.map(settings::withAuth).orElse(settings);
    }
    return settings
        .withProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "true")
        .withProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, newSection(secret.orElseThrow()))
        // Only Kerberos needs the name, which the client would look up in the DNS.
        .withProperty(ZKClientConfig.ZOOKEEPER_SERVER_PRINCIPAL, "zookeeper")
        // In that mode, which is its default, the client refuses DIGEST-MD5.
        .withProperty(X509Util.FIPS_MODE_PROPERTY, "false");
  }

  /** ZooKeeper's client takes its user only from the JAAS configuration of the whole JVM. */
  private static synchronized String newSection(String secret) {
    String section = "TroupeZk" + SECTIONS.incrementAndGet();
    String[] parts = secret.split(":", 2);
    AppConfigurationEntry entry =
        new AppConfigurationEntry(
            DigestLoginModule.class.getName(),
            AppConfigurationEntry.LoginModuleControlFlag.REQUIRED,
            Map.of("username", parts[0], "password", parts[1]));
    Configuration others = present();
    Configuration.setConfiguration(
        new Configuration() {
          @Override
          public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
            if (name.equals(section)) {
              return new AppConfigurationEntry[] {entry};
            }
            return others == null ? null : others.getAppConfigurationEntry(name);
          }
        });
    return section;
  }

  private static Configuration present() {
    try {
      return Configuration.getConfiguration();
    } catch (SecurityException unreadable) {
      return null;
    }
  }
}
