package dev.troupe.app.node.http;

import dev.troupe.app.node.NodeService;
import dev.troupe.net.http.HttpConnection;
import dev.troupe.net.http.HttpProtocol;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * An HTTP port for the machines of some networks. A connection carries one request within a time
 * limit, and one from elsewhere is closed at once, so neither keeps a probe out for long.
 */
record MonitoringPort(NodeService.Route pages) implements HttpProtocol {

  @Override
  public CompletionStage<HttpResponse> answer(HttpRequest request, HttpConnection connection) {
    return pages.answer(request).thenApply(HttpConnection::closing);
  }

  @Override
  public boolean isPublic() {
    return true;
  }
}
