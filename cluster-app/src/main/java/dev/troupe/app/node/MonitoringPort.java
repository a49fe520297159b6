package dev.troupe.app.node;

import com.typesafe.config.ConfigFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.IncomingConnection;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * An HTTP port for the machines of some networks. A connection carries one request within a time
 * limit, and one from elsewhere is closed at once, so neither keeps a probe out for long.
 */
final class MonitoringPort {

  /** A load balancer's check may speak HTTP/1.0 without a host. */
  private static final String HTTP =
      """
      pekko.http.server {
        default-host-header = localhost
        idle-timeout = %s ms
        linger-timeout = %<s ms
        request-timeout = infinite
        parsing { illegal-header-warnings = off, error-logging-verbosity = off }
      }""";

  private final MonitoringSettings settings;
  private final Function<HttpRequest, CompletionStage<HttpResponse>> pages;
  private final Materializer streams;

  private MonitoringPort(
      ActorSystem<?> system,
      MonitoringSettings settings,
      Function<HttpRequest, CompletionStage<HttpResponse>> pages) {
    this.settings = settings;
    this.pages = pages;
    this.streams = Materializer.matFromSystem(system);
  }

  static CompletionStage<ServerBinding> bind(
      ActorSystem<?> system,
      MonitoringSettings settings,
      Function<HttpRequest, CompletionStage<HttpResponse>> pages) {
    MonitoringPort port = new MonitoringPort(system, settings, pages);
    ServerSettings http =
        ServerSettings.create(
            ConfigFactory.parseString(HTTP.formatted(settings.timeLimit().toMillis()))
                .withFallback(system.settings().config()));
    return Http.get(system)
        .newServerAt(settings.host(), settings.port())
        .withSettings(http)
        .connectionSource()
        .mapAsyncUnordered(settings.maxConnections(), port::serve)
        .to(Sink.ignore())
        .run(port.streams);
  }

  /** Completes at the connection's end, and never fails: that would end the listening. */
  private CompletionStage<Done> serve(IncomingConnection connection) {
    if (!settings
        .networks()
        .admit(connection.remoteAddress(), connection.localAddress(), "monitoring")) {
      connection.handleWith(Flow.fromSinkAndSource(Sink.cancelled(), Source.empty()), streams);
      return CompletableFuture.completedFuture(Done.done());
    }
    return connection
        .handleWith(
            Flow.of(HttpRequest.class)
                .mapAsync(1, pages::apply)
                .map(response -> response.addHeader(Connection.create("close")))
                .takeWithin(settings.timeLimit())
                .watchTermination(Keep.right()),
            streams)
        .exceptionally(broken -> Done.done());
  }
}
