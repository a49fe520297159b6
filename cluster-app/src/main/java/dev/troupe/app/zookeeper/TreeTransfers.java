package dev.troupe.app.zookeeper;

import dev.troupe.app.node.http.ResponseStream;
import dev.troupe.zookeeper.ZooKeeperMember;
import dev.troupe.zookeeper.admin.ZooKeeperAdmin;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.stream.javadsl.StreamConverters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backups and restores over HTTP. They block, so they have a thread, and take turns.
 *
 * <p>A transfer has no size limit, and ends when its client is silent for a minute. Status 401
 * means that the caller is no super-user, and 429 that another transfer is running.
 */
final class TreeTransfers implements AutoCloseable {
  static final String SNAPSHOT = "snapshot";
  static final String RESTORE = "restore";

  private static final Logger LOG = LoggerFactory.getLogger(TreeTransfers.class);

  /** For a client that neither sends nor takes anything. */
  private static final Duration STALL_LIMIT = Duration.ofSeconds(60);

  /** How {@link ZooKeeperMember#restore} begins a refusal, unlike a failure of the group. */
  private static final String REFUSED = "nothing was restored";

  private final ActorSystem<?> system;
  private final ZooKeeperMember member;
  private final Semaphore turn = new Semaphore(1);
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(new DefaultThreadFactory("troupe-zookeeper-backup", true));

  TreeTransfers(ActorSystem<?> system, ZooKeeperMember member) {
    this.system = system;
    this.member = member;
  }

  CompletionStage<HttpResponse> snapshot(HttpRequest request) {
    if (!turn.tryAcquire()) {
      return busy(request, SNAPSHOT);
    }
    request.discardEntityBytes(system);
    ResponseStream out = new ResponseStream(system, STALL_LIMIT);
    thread.execute(
        () -> {
          try {
            long znodes = backup(out);
            LOG.info("a backup of {} znodes was sent", znodes);
            out.close();
          } catch (IOException | RuntimeException e) {
            LOG.warn("a backup has failed: {}", e.toString());
            out.fail(CommandRoutes.error(StatusCodes.SERVICE_UNAVAILABLE, SNAPSHOT, reason(e)), e);
          }
        });
    return out.response();
  }

  /** The turn ends before the answer does, so that its client may ask again at once. */
  private long backup(OutputStream out) throws IOException {
    try {
      return member.backup(out);
    } finally {
      turn.release();
    }
  }

  CompletionStage<HttpResponse> restore(HttpRequest request) {
    if (!turn.tryAcquire()) {
      return busy(request, RESTORE);
    }
    return CompletableFuture.supplyAsync(
        () -> {
          try (InputStream body =
              request
                  .entity()
                  .withoutSizeLimit()
                  .getDataBytes()
                  .runWith(StreamConverters.asInputStream(STALL_LIMIT), system)) {
            return restore(body);
          } catch (IOException | RuntimeException e) {
            LOG.warn("a restore has failed: {}", e.toString());
            return CommandRoutes.error(
                reason(e).startsWith(REFUSED)
                    ? StatusCodes.BAD_REQUEST
                    : StatusCodes.SERVICE_UNAVAILABLE,
                RESTORE,
                reason(e));
          } finally {
            turn.release();
          }
        },
        thread);
  }

  private HttpResponse restore(InputStream body) throws IOException {
    try {
      long znodes = member.restore(body);
      LOG.info("{} znodes were restored", znodes);
      return CommandRoutes.json(
          StatusCodes.OK, ZooKeeperAdmin.answerOf(RESTORE, null, Map.of("znodes", znodes)));
    } catch (IOException e) {
      try { // a client that is still sending would not get to see the reason
        body.transferTo(OutputStream.nullOutputStream());
      } catch (IOException gone) {
        LOG.debug("the client of a failed restore is gone", gone);
      }
      throw e;
    }
  }

  private static String reason(Exception e) {
    return e.getMessage() == null ? e.toString() : e.getMessage();
  }

  private CompletionStage<HttpResponse> busy(HttpRequest request, String command) {
    return CommandRoutes.afterBody(
        request,
        system,
        CommandRoutes.error(
            StatusCodes.TOO_MANY_REQUESTS,
            command,
            "another backup or restore is under way at this node"));
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
