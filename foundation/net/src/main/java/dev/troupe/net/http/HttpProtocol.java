package dev.troupe.net.http;

import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.DefaultParsingErrorHandler$;
import org.apache.pekko.http.ParsingErrorHandler;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** A protocol behind an {@link HttpPort}. */
public interface HttpProtocol {

  /**
   * Never fails. The request has unparsed headers, and its target in {@code Raw-Request-URI};
   * {@link RequestLines} adds further ones.
   */
  CompletionStage<HttpResponse> answer(HttpRequest request, HttpConnection connection);

  /** The protocol's error for a request that the guard against browsers refuses. */
  default HttpResponse forbidden(HttpRequest request, String why) {
    return HttpResponse.create().withStatus(403).withEntity(why);
  }

  /** The system whose data it serves, which a restore may close. */
  default String role() {
    return "";
  }

  /** Whether each client must log in. Only then does the port answer under any host's name. */
  default boolean authenticates() {
    return false;
  }

  /** Safe only while each request needs a secret that no browser adds by itself. */
  default boolean admitsWebPages() {
    return false;
  }

  /** Whether anybody may ask, so that neither the guard nor the list of users matters. */
  default boolean isPublic() {
    return false;
  }

  /** Answers what is not HTTP, or too long. */
  default Class<? extends ParsingErrorHandler> malformed() {
    return DefaultParsingErrorHandler$.class;
  }

  /** Keys of {@code pekko.http.server.parsing} that differ from the port's. */
  default String parsing() {
    return "";
  }
}
