package dev.troupe.frangipani.sftp;

import dev.troupe.frangipani.nio.FrangipaniFileSystem;
import java.io.IOException;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousSocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import org.apache.sshd.common.compression.BuiltinCompressions;
import org.apache.sshd.common.io.IoAcceptor;
import org.apache.sshd.common.io.IoSession;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.ServerBuilder;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.auth.UserAuthFactory;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.channel.ChannelSessionFactory;
import org.apache.sshd.server.command.Command;
import org.apache.sshd.server.forward.RejectAllForwardingFilter;
import org.apache.sshd.server.session.ServerSessionImpl;
import org.apache.sshd.server.session.SessionFactory;
import org.apache.sshd.sftp.SftpModuleProperties;
import org.apache.sshd.sftp.common.SftpConstants;
import org.apache.sshd.sftp.server.SftpSubsystemFactory;

/** SSHD, set up for files alone: no shell, no programs, no forwarding. */
final class SshService extends SshServer {
  private static final int MAX_CHANNELS = 10;

  /**
   * Of one read or write, so that it fits a packet of OpenSSH. sshfs would take a shortened read
   * for the end of the file.
   */
  private static final int MAX_BYTES = 255 << 10;

  private final AsynchronousChannelGroup sockets;
  private final ExecutorService threads;
  private final Logins logins;
  private SocketAdopter adopter;

  private SshService(AsynchronousChannelGroup sockets, ExecutorService threads, Logins logins) {
    this.logins = logins;
    this.sockets = sockets;
    this.threads = threads;
  }

  static SshService start(
      SftpSettings settings,
      Logins logins,
      HostKeys hostKeys,
      Supplier<FrangipaniFileSystem> files,
      AsynchronousChannelGroup sockets,
      ExecutorService threads,
      int port)
      throws IOException {
    SshService ssh = new SshService(sockets, threads, logins);
    ServerBuilder.builder()
        .factory(() -> ssh)
        .channelFactories(List.of(ChannelSessionFactory.INSTANCE))
        // Plain zlib would inflate what a stranger sends before the login.
        .compressionFactories(List.of(BuiltinCompressions.none, BuiltinCompressions.delayedZlib))
        .forwardingFilter(RejectAllForwardingFilter.INSTANCE)
        .build();
    ssh.setPort(port);
    ssh.setKeyPairProvider(hostKeys);
    // By default SSHD would admit the keys of the account that runs it.
    ssh.setPublickeyAuthenticator(ssh.logins::byKey);
    ssh.setPasswordAuthenticator(ssh.logins::byPassword);
    ssh.addSessionListener(ssh.logins);
    ssh.limit(settings);
    ssh.offer(settings, new LazyMount(files));
    ssh.start();
    return ssh;
  }

  IoSession adopt(AsynchronousSocketChannel socket) throws Exception {
    return adopter.adopt(socket);
  }

  @Override
  protected IoAcceptor createAcceptor() {
    adopter = new SocketAdopter(this, sockets, threads);
    return adopter;
  }

  @Override
  protected SessionFactory createSessionFactory() {
    return new SessionFactory(this) {
      @Override
      protected ServerSessionImpl doCreateSession(IoSession socket) throws Exception {
        return new Connection(getServer(), socket);
      }
    };
  }

  @Override
  public List<UserAuthFactory> getUserAuthFactories() {
    return logins.methods();
  }

  private void limit(SftpSettings settings) {
    CoreModuleProperties.AUTH_TIMEOUT.set(this, settings.loginTimeLimit());
    CoreModuleProperties.MAX_CONCURRENT_CHANNELS.set(this, MAX_CHANNELS);
    SftpModuleProperties.MAX_OPEN_HANDLES_PER_SESSION.set(this, settings.maxHandles());
    SftpModuleProperties.MAX_READDATA_PACKET_LENGTH.set(this, MAX_BYTES);
    SftpModuleProperties.MAX_WRITEDATA_PACKET_LENGTH.set(this, MAX_BYTES);
    CoreModuleProperties.TCP_NODELAY.set(this, true);
    // A mount may be idle for days. The heartbeats let TCP notice a client that is gone.
    CoreModuleProperties.IDLE_TIMEOUT.set(this, Duration.ZERO);
    CoreModuleProperties.NIO2_READ_TIMEOUT.set(this, Duration.ZERO);
    setSessionHeartbeat(HeartbeatType.IGNORE, Duration.ofMinutes(1));
  }

  private void offer(SftpSettings settings, LazyMount mount) {
    SftpModuleProperties.SFTP_VERSION.set(this, SftpConstants.SFTP_V3);
    setFileSystemFactory(mount);
    setSubsystemFactories(
        List.of(
            new SftpSubsystemFactory() {
              @Override
              public Command createSubsystem(ChannelSession channel) {
                return new SftpChannel(
                    channel,
                    this,
                    new Volume(
                        mount.createFileSystem(channel.getSession()).client(),
                        mount.getUserHomeDir(channel.getSession()),
                        settings.sync()));
              }
            }));
    setCommandFactory(
        (channel, line) ->
            ScpRequest.parse(line)
                .<Command>map(
                    request ->
                        new ScpChannel(
                            request,
                            mount.createFileSystem(channel.getSession()),
                            mount.getUserHomeDir(channel.getSession()),
                            settings.sync()))
                .orElseGet(() -> new Refusal(line)));
    setShellFactory(channel -> new Refusal(""));
  }
}
