package dev.troupe.gfs.webhdfs;

import java.io.IOException;
import java.net.URI;
import java.security.PrivilegedExceptionAction;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.security.UserGroupInformation;

/** Hadoop's own client. */
final class HadoopClients {

  /** Each new Configuration would parse Hadoop's defaults again. */
  private static final Configuration DEFAULTS = new Configuration();

  private HadoopClients() {}

  static Configuration defaults() {
    DEFAULTS.size(); // loads them
    return new Configuration(DEFAULTS);
  }

  static URI uri(WebHdfsServer port) {
    return URI.create("webhdfs://127.0.0.1:" + port.port());
  }

  static FileSystem of(URI uri, String user, Map<String, String> settings) throws IOException {
    return of(uri, UserGroupInformation.createRemoteUser(user), settings);
  }

  static FileSystem of(URI uri, UserGroupInformation user, Map<String, String> settings)
      throws IOException {
    Configuration conf = defaults();
    settings.forEach(conf::set);
    PrivilegedExceptionAction<FileSystem> connect = () -> FileSystem.newInstance(uri, conf);
    try {
      return user.doAs(connect);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }
}
