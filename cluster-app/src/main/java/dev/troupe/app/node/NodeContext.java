package dev.troupe.app.node;

import com.typesafe.config.Config;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.node.settings.SettingsReader;
import dev.troupe.app.node.settings.TlsFiles;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Directory;
import dev.troupe.cluster.Masters;
import dev.troupe.net.Network;
import dev.troupe.net.port.PortAccess;
import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.ClientPortTls;
import dev.troupe.net.tls.PemFiles;
import io.netty.channel.ChannelPipeline;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * What a node gives to its services at the start of an ActorSystem.
 *
 * @param settings the node's own
 * @param member the node in its cluster
 */
public record NodeContext(NodeSettings settings, ClusterNode member) {

  /** The ActorSystem, whose configuration has all settings. */
  public ActorSystem<?> system() {
    return member.system();
  }

  /** The data lane, which all services share: begin the names that you register with your own. */
  public Network network() {
    return member.network();
  }

  /** Who else is there, and what they play. */
  public Directory cluster() {
    return member.directory();
  }

  /** Runs what a cluster has only once. */
  public Masters masters() {
    return member.masters();
  }

  /** The folder of a service below the node's own; it is for the service to make it. */
  public Path folder(NodeService service) {
    return settings.data().resolve(service.name());
  }

  /**
   * TLS for a client port, by the settings of the Redis port's; nothing without a certificate.
   * Clients may show a certificate of the node's authority.
   *
   * @param port what the log calls it
   */
  public Consumer<ChannelPipeline> clientTls(String port) throws BadTlsFile {
    return clientTls(port, settings.tls().map(TlsFiles::ca));
  }

  public Consumer<ChannelPipeline> clientTls(String port, Optional<Path> ca) throws BadTlsFile {
    Config config = system().settings().config();
    SettingsReader in = new SettingsReader(config);
    Optional<PemFiles> files =
        in.redisTls().map(own -> new PemFiles(own.certificate(), own.key(), ca));
    boolean beyondLoopback = !settings.clientHost(false).equals(settings.bindHost());
    boolean byDefault = beyondLoopback && config.getBoolean(PortAccess.DEFAULTS + ".tls-required");
    boolean required = in.redisTlsRequired().orElse(byDefault) || in.clients().tlsRequired();
    return files.isPresent()
        ? ClientPortTls.askingForCertificates(port, files.get(), required)
        : connection -> {};
  }

  /** The number of a port that one of the node's services declares. */
  public int port(String name) {
    return settings.port(DeclaredPort.named(name));
  }

  /** For a declared port without a host of its own, which takes the node's if it is protected. */
  public PortAccess access(String port, boolean hasSecret) {
    Config config = system().settings().config();
    PortAccess access = PortAccess.of(config, DeclaredPort.named(port).section());
    return config.getString(PortAccess.DEFAULTS + ".host").isEmpty()
        ? access.at(settings.clientHost(hasSecret))
        : access;
  }

  /** The certificate that the client ports of a node with these settings show, if it has one. */
  public static Optional<PemFiles> certificateForClients(Config config) {
    return new SettingsReader(config).redisTls();
  }

  /**
   * Runs a blocking task once some node has the role, so that other clusters pay nothing for it.
   */
  public void oncePlayed(String role, Runnable task) {
    AtomicBoolean started = new AtomicBoolean();
    cluster()
        .subscribe(
            all -> {
              if (all.values().stream().anyMatch(it -> it.roles().contains(role))
                  && !started.getAndSet(true)) {
                system().dispatchers().lookup(DispatcherSelector.blocking()).execute(task);
              }
            });
  }
}
