package dev.troupe.app.ops;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/** One question to one node of this machine. */
public final class LocalHttp {

  private LocalHttp() {}

  /** What a node answers at its HTTP port; nothing if it does not, in time and well. */
  public static Optional<JsonNode> get(int port, String path, Duration limit) {
    try {
      HttpURLConnection http =
          (HttpURLConnection)
              URI.create("http://" + Ports.HTTP_HOST + ":" + port + path)
                  .toURL()
                  .openConnection(Proxy.NO_PROXY);
      http.setInstanceFollowRedirects(false);
      http.setConnectTimeout((int) limit.toMillis());
      http.setReadTimeout((int) limit.toMillis());
      try (InputStream body = http.getInputStream()) {
        return http.getResponseCode() == HttpURLConnection.HTTP_OK
            ? Optional.of(Json.MAPPER.readTree(body))
            : Optional.empty();
      }
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
