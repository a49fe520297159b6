package com.example.cart;

import com.example.cart.ShoppingCart.Command;
import com.example.cart.ShoppingCart.Contents;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** A node: the carts behind HTTP on loopback. */
public final class CartServer {
  private static final Pattern GET = Pattern.compile("GET /carts/([\\w-]{1,64})");
  private static final Pattern PUT =
      Pattern.compile("PUT /carts/([\\w-]{1,64})/([\\w-]{1,64})/(\\d{1,9})");
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final ActorSystem<Carts.Request> carts;

  private CartServer(ActorSystem<Carts.Request> carts) {
    this.carts = carts;
  }

  public static void main(String[] args) throws IOException {
    Config config = ConfigFactory.load();
    int port = config.getInt("cart.http-port");
    HttpServer http =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    ActorSystem<Carts.Request> carts = ActorSystem.create(Carts.create(), "shop", config);
    http.setExecutor(
        new ThreadPoolExecutor(8, 8, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(256)));
    http.createContext("/", new CartServer(carts)::route);
    http.start();
    carts.log().info("Carts at http://127.0.0.1:{}/carts/", http.getAddress().getPort());
  }

  private void route(HttpExchange exchange) throws IOException {
    String request = exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
    Matcher get = GET.matcher(request);
    Matcher put = PUT.matcher(request);
    if (get.matches()) {
      ask(exchange, get.group(1), ShoppingCart.Get::new);
    } else if (put.matches()) {
      String item = put.group(2);
      int quantity = Integer.parseInt(put.group(3));
      ask(exchange, put.group(1), replyTo -> new ShoppingCart.SetQuantity(item, quantity, replyTo));
    } else {
      respond(exchange, 400, Map.of("error", "use GET /carts/ID or PUT /carts/ID/ITEM/QUANTITY"));
    }
  }

  private void ask(
      HttpExchange exchange, String cartId, Function<ActorRef<Contents>, Command> command)
      throws IOException {
    var reply =
        AskPattern.<Carts.Request, Contents>askWithStatus(
            carts,
            replyTo -> new Carts.Request(cartId, command, replyTo),
            TIMEOUT,
            carts.scheduler());
    try {
      respond(exchange, 200, reply.toCompletableFuture().join().items());
    } catch (CompletionException e) {
      carts.log().warn("No answer from cart {}: {}", cartId, e.getCause().getMessage());
      respond(exchange, 503, Map.of("error", "not confirmed; repeat the request"));
    }
  }

  private static void respond(HttpExchange exchange, int status, Object body) throws IOException {
    try (exchange) {
      byte[] bytes = (JSON.writeValueAsString(body) + "\n").getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(status, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }
}
