package dev.troupe.gfs.s3;

import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.s3.body.Documents;
import dev.troupe.gfs.s3.multipart.UploadExpiry;
import dev.troupe.gfs.s3.operations.Storage;
import dev.troupe.gfs.s3.wire.Responses;
import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.transfer.Transfers;
import dev.troupe.net.http.HttpPort;
import dev.troupe.net.http.HttpPortSettings;
import java.net.URI;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.annotation.InternalApi;

/** An open S3 port. */
@InternalApi
public final class S3Server implements AutoCloseable {
  private final HttpPortSettings settings;
  private final HttpPort port;
  private final Transfers transfers;
  private final Cancellable expiry;

  private S3Server(
      HttpPortSettings settings, HttpPort port, Transfers transfers, Cancellable expiry) {
    this.settings = settings;
    this.port = port;
    this.transfers = transfers;
    this.expiry = expiry;
  }

  /**
   * Completes when the port listens at this number, or at any for 0.
   *
   * @param gfs always the same client, with {@link S3Settings#client()}
   */
  public static CompletionStage<S3Server> bind(
      ActorSystem<?> system, S3Settings settings, int number, Supplier<Gfs> gfs) {
    var unused = Responses.contentType("a/b"); // fails now if Pekko HTTP has changed its class
    Transfers transfers = new Transfers(system, settings.transfers(), S3Error.SLOW_DOWN::because);
    Storage storage = new Storage(system, gfs, transfers, new Documents(system));
    UploadExpiry expiry = new UploadExpiry(storage, settings.uploadExpiry());
    S3Protocol protocol = new S3Protocol(storage, new HostNames(settings, system));
    return HttpPort.bind(system, "S3", settings.http(), number, protocol)
        .thenApply(port -> new S3Server(settings.http(), port, transfers, expiry.start()));
  }

  public int port() {
    return port.port();
  }

  URI endpoint() {
    return settings.url("127.0.0.1", port());
  }

  /** How many are open. */
  public int connections() {
    return port.connections();
  }

  /** How many objects are being streamed. */
  public int transfers() {
    return transfers.running();
  }

  @Override
  public void close() {
    expiry.cancel();
    port.close();
  }
}
