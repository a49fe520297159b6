package dev.troupe.app.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.net.users.Login;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * A tab of the node's page. The browser runs {@code page/NAME.js}, a resource beside the class
 * {@code owner}. That script shows what {@link Data} answers at {@code /page/NAME/KEY}.
 *
 * <p>The script's default export is an async function of {@code (query, read)} that returns a
 * {@code title} and a {@code body}. The frame calls it every two seconds, and shows its errors.
 *
 * @param name lower-case letters
 * @param title the tab's text
 * @param owner null for a {@link #link}
 * @param data by key, in lower-case letters
 * @param ofUser the data as a user may see them, who then needs only some right to the service
 * @param contents by key; they check the user's rights themselves
 */
public record Panel(
    String name,
    String title,
    Class<?> owner,
    Map<String, Data> data,
    Optional<Function<Login, Map<String, Data>>> ofUser,
    Map<String, Content> contents) {

  /** For a panel that shows nothing of what users have stored. */
  public Panel(
      String name,
      String title,
      Class<?> owner,
      Map<String, Data> data,
      Optional<Function<Login, Map<String, Data>>> ofUser) {
    this(name, title, owner, data, ofUser, Map.of());
  }

  /** For the readers of a whole service. */
  public Panel(String name, String title, Class<?> owner, Map<String, Data> data) {
    this(name, title, owner, data, Optional.empty());
  }

  /** Reads something for the panel's script. It must neither block nor change anything. */
  @FunctionalInterface
  public interface Data {
    /**
     * The page shows the message of a failure. An {@link IllegalArgumentException} becomes status
     * 400, a {@link java.util.NoSuchElementException} 404, and any other 503.
     *
     * @param query the address's parameters, which may be anything
     */
    CompletionStage<? extends JsonNode> read(Map<String, String> query);
  }

  /**
   * Like {@link Data}, for what users have stored. It may take longer and need not be JSON, and a
   * node with TLS gives it only to a user who has logged in.
   */
  @FunctionalInterface
  public interface Content {
    /** The user is empty in a cluster without users. */
    CompletionStage<HttpResponse> answer(Optional<Login> user, Map<String, String> query);
  }

  /** A tab that leads to {@code /NAME}, a {@link NodeService.Route} with HTML of its own. */
  public static Panel link(String name, String title) {
    return new Panel(name, title, null, Map.of());
  }
}
