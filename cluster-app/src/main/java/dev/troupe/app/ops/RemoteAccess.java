package dev.troupe.app.ops;

import dev.troupe.net.LaneSettings;
import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.ClientTls;
import dev.troupe.net.tls.PemFiles;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.apache.pekko.annotation.InternalApi;

/**
 * The administrator's access to the nodes' admin ports.
 *
 * @param sockets of {@code tls}; Java reuses a connection only for the same factory
 */
@InternalApi
public record RemoteAccess(
    int port, LaneSettings.Tls files, SSLContext tls, SSLSocketFactory sockets) {

  static RemoteAccess of(int port, LaneSettings.Tls files) throws BadTlsFile {
    SSLContext tls =
        ClientTls.mutual(new PemFiles(files.certificate(), files.key(), Optional.of(files.ca())));
    return new RemoteAccess(port, files, tls, tls.getSocketFactory());
  }
}
