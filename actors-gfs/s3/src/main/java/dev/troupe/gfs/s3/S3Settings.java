package dev.troupe.gfs.s3;

import com.typesafe.config.Config;
import dev.troupe.gfs.ClientSettings;
import dev.troupe.gfs.transfer.TransferSettings;
import dev.troupe.net.CheckedConfig;
import dev.troupe.net.http.HttpPortSettings;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/** {@code troupe.s3}, read once and checked; {@code reference.conf} says what each key means. */
@InternalApi
public record S3Settings(
    HttpPortSettings http,
    TransferSettings transfers,
    Duration uploadExpiry,
    List<String> hostNames) {
  public static final String SECTION = "troupe.s3";

  /** Throws a {@code ConfigException} that names a wrong key. */
  public static S3Settings of(Config application) {
    HttpPortSettings http = HttpPortSettings.of(application, SECTION);
    http.access()
        .demandBeyondLoopback(
            http.access().loginRequired() && http.isEncrypted(),
            "troupe.clients.login-required and troupe.clients.certificate");
    CheckedConfig own = new CheckedConfig(application, SECTION);
    return new S3Settings(
        http,
        TransferSettings.of(application, SECTION),
        own.duration("upload-expiry"),
        own.config().getStringList(SECTION + ".host-names"));
  }

  /** For the port's own client of GFS. */
  public ClientSettings client() {
    return transfers.client();
  }

  /** The memory that the port's transfers may take. */
  public long heapBytes() {
    return transfers.heapBytes();
  }
}
