package dev.troupe.net.http;

import java.util.concurrent.CompletionStage;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.http.ParsingErrorHandler;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** A protocol behind an {@link HttpPort}. */
@InternalApi
public interface HttpProtocol {

  /** Never fails. The request has unparsed headers, and its target in {@code Raw-Request-URI}. */
  CompletionStage<HttpResponse> answer(HttpRequest request, HttpConnection connection);

  /** The protocol's error for a request that the guard against browsers refuses. */
  HttpResponse forbidden(HttpRequest request, String why);

  /** Whether each client must log in. Only then does the port answer under any host's name. */
  boolean authenticates();

  /** Safe only while each request needs a secret that no browser adds by itself. */
  default boolean admitsWebPages() {
    return false;
  }

  /** Answers what is not HTTP, or too long. */
  Class<? extends ParsingErrorHandler> malformed();

  /** Keys of {@code pekko.http.server.parsing} that differ from the port's. */
  default String parsing() {
    return "";
  }
}
