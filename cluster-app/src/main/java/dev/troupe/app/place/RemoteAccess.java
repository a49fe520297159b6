package dev.troupe.app.place;

import dev.troupe.net.LaneSettings;
import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.ClientTls;
import dev.troupe.net.tls.PemFiles;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/**
 * A command's access to the nodes' admin ports.
 *
 * @param files the administrator's certificate; empty for a user who has only a login
 * @param sockets of {@code tls}; Java reuses a connection only for the same factory
 */
public record RemoteAccess(
    int port, Path ca, Optional<LaneSettings.Tls> files, SSLContext tls, SSLSocketFactory sockets) {

  public static RemoteAccess of(int port, LaneSettings.Tls files) throws BadTlsFile {
    SSLContext tls =
        ClientTls.mutual(new PemFiles(files.certificate(), files.key(), Optional.of(files.ca())));
    return new RemoteAccess(port, files.ca(), Optional.of(files), tls, tls.getSocketFactory());
  }

  public static RemoteAccess ofLogin(int port, Path ca) throws BadTlsFile {
    SSLContext tls = ClientTls.anonymous(ca);
    return new RemoteAccess(port, ca, Optional.empty(), tls, tls.getSocketFactory());
  }

  /** Whether the command has no certificate, and so cannot use the data port. */
  public boolean isLogin() {
    return files.isEmpty();
  }
}
