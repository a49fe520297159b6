package dev.troupe.app.zk;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.zookeeper.client.ClientSettings;
import java.io.IOException;
import java.util.Optional;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/** Opens ZooKeeper's own client with a login. */
public final class ZkClients {
  private ZkClients() {}

  public static ZooKeeper open(int port, String nameAndSecret, boolean sasl) throws IOException {
    String address = "127.0.0.1:" + port;
    ZKClientConfig config = new ZKClientConfig();
    config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
    new ZkLogin("--", Optional.of(nameAndSecret), sasl)
        .applyTo(ClientSettings.of(address))
        .properties()
        .forEach(config::setProperty);
    ZooKeeper client = new ZooKeeper(address, 40_000, event -> {}, config);
    if (!sasl) {
      client.addAuthInfo("digest", nameAndSecret.getBytes(UTF_8));
    }
    return client;
  }
}
