package dev.troupe.app.craq;

import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.http.RouteGuard;
import dev.troupe.app.routes.RouteSecret;
import dev.troupe.craq.CraqAdmin.Entry;
import dev.troupe.craq.CraqAdmin.Page;
import dev.troupe.craq.CraqNode;
import dev.troupe.craq.Item;
import dev.troupe.craq.Key;
import dev.troupe.craq.Result;
import dev.troupe.craq.memcached.MemcachedSettings;
import dev.troupe.net.Failures;
import dev.troupe.net.users.Login;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * The items, for {@code backup} and {@code restore}. {@code GET /items?chain=N&after=HEX} reads a
 * page, and its header {@code Next} has the next {@code after}. A {@code POST} of a page adds those
 * items whose keys have none.
 *
 * <p>A page is a count of four bytes, and for each item the key's length (1), the key, the flags
 * (4), the expiry (8), the value's length (4) and the value. Backups store it, so it must not
 * change.
 *
 * @param admits whether a request may pass
 */
record ItemsRoute(ActorSystem<?> system, CraqNode craq, Predicate<HttpRequest> admits)
    implements NodeService.Route {
  /** So that a restore's writes of one page are answered within the HTTP port's time limit. */
  private static final int MAX_ITEMS = 1000;

  private static final int MAX_BYTES = 4 << 20;
  private static final int READ_MILLIS = 4000;
  private static final int BESIDE_KEY_AND_VALUE = 17;

  /** Where the memcached port demands certificates, the route demands the {@link RouteSecret}. */
  static ItemsRoute of(ActorSystem<?> system, CraqNode craq, Path data) {
    boolean open = !MemcachedSettings.of(system.settings().config()).demandsCertificates();
    return new ItemsRoute(system, craq, RouteGuard.of(new RouteSecret(data, CraqNode.ROLE), open));
  }

  @Override
  public boolean permits(Login user, HttpRequest request) {
    return request.method().equals(HttpMethods.POST)
        ? user.mayWrite(CraqNode.ROLE)
        : user.mayRead(CraqNode.ROLE);
  }

  @Override
  public CompletionStage<HttpResponse> answer(HttpRequest request) {
    if (!admits.test(request)) {
      request.discardEntityBytes(system);
      return CompletableFuture.completedFuture(
          text(403, "the items need the file craq.secret from the node's folder"));
    }
    return CompletableFuture.completedFuture(request)
        .thenCompose(it -> it.method().equals(HttpMethods.POST) ? restore(it) : read(it))
        .exceptionally(
            failure -> {
              Throwable cause = Failures.cause(failure);
              boolean bad =
                  cause instanceof IllegalArgumentException
                      || cause instanceof BufferUnderflowException;
              return text(bad ? 400 : 503, String.valueOf(cause.getMessage()));
            });
  }

  private CompletionStage<HttpResponse> read(HttpRequest request) {
    request.discardEntityBytes(system);
    Query query = request.getUri().query();
    int chain = Integer.parseInt(query.getOrElse("chain", ""));
    Optional<Key> after = query.get("after").map(hex -> new Key(HexFormat.of().parseHex(hex)));
    return craq.admin().scan(chain, after).thenApply(ItemsRoute::response);
  }

  private static HttpResponse response(Page page) {
    boolean cut = page.entries().size() > MAX_ITEMS;
    List<Entry> entries = cut ? page.entries().subList(0, MAX_ITEMS) : page.entries();
    Optional<Key> next = cut ? Optional.of(entries.get(MAX_ITEMS - 1).key()) : page.next();
    int bytes = Integer.BYTES;
    for (Entry entry : entries) {
      bytes += BESIDE_KEY_AND_VALUE + entry.key().bytes().length + entry.item().value().length;
    }
    ByteBuffer out = ByteBuffer.allocate(bytes).putInt(entries.size());
    for (Entry entry : entries) {
      Item item = entry.item();
      out.put((byte) entry.key().bytes().length).put(entry.key().bytes());
      out.putInt(item.flags()).putLong(item.expiresAtMillis());
      out.putInt(item.value().length).put(item.value());
    }
    HttpResponse response = HttpResponse.create().withEntity(out.array());
    return next.map(key -> RawHeader.create("Next", HexFormat.of().formatHex(key.bytes())))
        .map(header -> response.addHeader(header))
        .orElse(response);
  }

  private CompletionStage<HttpResponse> restore(HttpRequest request) {
    return request
        .entity()
        .withSizeLimit(MAX_BYTES)
        .toStrict(READ_MILLIS, MAX_BYTES, system)
        .thenCompose(body -> add(entries(ByteBuffer.wrap(body.getData().toArray()))));
  }

  private CompletionStage<HttpResponse> add(List<Entry> entries) {
    List<CompletableFuture<Result>> results = new ArrayList<>();
    for (Entry entry : entries) {
      Item item = entry.item();
      results.add(
          craq.client()
              .add(entry.key(), item.value(), item.flags(), item.expiry())
              .toCompletableFuture());
    }
    return CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
        .thenApply(
            all ->
                results.stream().anyMatch(it -> it.join().status() == Result.Status.NO_ROOM)
                    ? text(507, "a node's disk is full")
                    : HttpResponse.create());
  }

  private static List<Entry> entries(ByteBuffer in) {
    List<Entry> entries = new ArrayList<>();
    for (int left = in.getInt(); left > 0; left--) {
      Key key = new Key(take(in, Byte.toUnsignedInt(in.get())));
      int flags = in.getInt();
      long expiry = in.getLong();
      entries.add(new Entry(key, new Item(take(in, in.getInt()), flags, expiry, 0)));
    }
    return entries;
  }

  private static byte[] take(ByteBuffer in, int length) {
    if (length < 0 || length > Item.MAX_BYTES) {
      throw new IllegalArgumentException("no value has " + length + " bytes");
    }
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  private static HttpResponse text(int status, String why) {
    return HttpResponse.create().withStatus(status).withEntity(why);
  }
}
