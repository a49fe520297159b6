package dev.troupe.app.vm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.http.LongCalls;
import dev.troupe.app.node.http.LongCalls.Call;
import dev.troupe.cluster.Directory;
import dev.troupe.net.users.Login;
import dev.troupe.vmft.GuestLog;
import dev.troupe.vmft.GuestSpec;
import dev.troupe.vmft.GuestStatus;
import dev.troupe.vmft.Guests;
import dev.troupe.vmft.VmException;
import dev.troupe.vmft.VmNode;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/** The routes below {@code /vm}. A change is answered when it has had its effect. */
final class GuestCalls implements AutoCloseable {
  private static final int MAX_SPEC_BYTES = 64 << 10;
  private static final String USUAL_SECONDS = "300";

  private final Guests guests;
  private final Directory cluster;
  private final long maxProgramBytes;
  private final LongCalls calls;

  /** As for jobs, a node with TLS takes code only from those who may read its files. */
  GuestCalls(NodeContext node, Guests guests) {
    this.guests = guests;
    this.cluster = node.cluster();
    this.maxProgramBytes =
        node.system().settings().config().getBytes("troupe.vm.max-program-bytes");
    this.calls =
        new LongCalls(node, VmNode.ROLE, node.settings().tls().isEmpty(), GuestCalls::statusOf);
  }

  NodeService.Route route() {
    return calls
        .route(
            Map.of(
                "/vm/list",
                call -> call.answer(GuestJson.of(call.await(guests.list()))),
                "/vm/run",
                this::run,
                "/vm/logs",
                this::logs,
                "/vm/move",
                this::move,
                "/vm/stop",
                this::stop,
                "/vm/start",
                call -> finish(call, guests.start(name(call)), this::runs),
                "/vm/start-empty",
                call -> finish(call, guests.startEmpty(name(call)), this::runs),
                "/vm/start-from-checkpoint",
                call -> finish(call, guests.startFromCheckpoint(name(call)), this::runs),
                "/vm/abandon",
                call -> call.answer(GuestJson.of(call.await(guests.abandon(name(call))))),
                "/vm/rm",
                call -> call.answer(GuestJson.of(call.await(guests.remove(name(call)))))))
        .permitting(GuestCalls::permits);
  }

  private static boolean permits(Login user, HttpRequest request) {
    return switch (request.getUri().path()) {
      case "/vm/list", "/vm/logs" -> user.mayRead(VmNode.ROLE);
      default -> user.mayWrite(VmNode.ROLE);
    };
  }

  private static int statusOf(Exception failure) {
    if (failure instanceof VmException vm) {
      return vm.reason() == VmException.Reason.UNAVAILABLE ? 503 : 409;
    }
    return 500;
  }

  private static String name(Call call) {
    return call.query()
        .get("name")
        .orElseThrow(() -> new IllegalArgumentException("name is missing"));
  }

  /** The body is so many bytes of JSON as {@code spec} says, and then the program. */
  private void run(Call call) throws IOException {
    int specBytes = Integer.parseInt(call.query().getOrElse("spec", "0"));
    long programBytes = call.length() - specBytes;
    if (specBytes < 1 || specBytes > MAX_SPEC_BYTES || programBytes < 0) {
      throw new IllegalArgumentException("spec must be the length of the JSON before the program");
    } else if (programBytes > maxProgramBytes) {
      throw new VmException(
          VmException.Reason.BAD_PROGRAM,
          "the program has %s bytes, and troupe.vm.max-program-bytes is %s"
              .formatted(programBytes, maxProgramBytes));
    }
    JsonNode json = Json.MAPPER.readTree(call.body().readNBytes(specBytes));
    GuestSpec spec =
        new GuestSpec(
            json.path("name").asText(),
            json.path("port").asInt(),
            texts(json.path("arguments")),
            texts(json.path("environment")),
            json.path("hasBackup").asBoolean(true));
    byte[] program = new byte[(int) programBytes];
    new DataInputStream(call.body()).readFully(program);
    finish(call, guests.run(spec, program), this::runs);
  }

  private static List<String> texts(JsonNode list) {
    return list.valueStream().map(JsonNode::asText).toList();
  }

  /** With its gateways open, and with a backup if there is a node for one. */
  private boolean runs(GuestStatus guest) {
    long nodes = cluster.playing(VmNode.ROLE).stream().filter(Directory.Node::reachable).count();
    // The arbiter may know of a new node before this one does.
    boolean isOnlyNode = nodes <= 1 && guest.gateways().size() <= 1 && guest.backup().isEmpty();
    return (isOnlyNode ? guest.isServing() : guest.isReady()) && guest.gateways().size() >= nodes;
  }

  private void logs(Call call) throws IOException {
    long from = Long.parseLong(call.query().getOrElse("from", "0"));
    GuestLog log = call.await(guests.logs(name(call), from));
    call.answer(
        Json.MAPPER
            .createObjectNode()
            .put("text", log.text())
            .put("skipped", log.skipped())
            .put("next", log.next()));
  }

  private void move(Call call) throws IOException {
    Optional<String> to = call.query().get("node");
    Optional<String> from = call.await(guests.status(name(call))).primary();
    Predicate<GuestStatus> hasArrived =
        now -> to.isPresent() ? now.primary().equals(to) : !now.primary().equals(from);
    // While it is to move, its detail says so.
    GuestStatus end =
        await(
            call,
            guests.move(name(call), to),
            now ->
                isStopped(now)
                    || (runs(now) && (hasArrived.test(now) || !now.detail().startsWith("moving"))));
    if (!hasArrived.test(end)) {
      throw new VmException(
          VmException.Reason.REFUSED,
          "the move was given up; the guest is %s on %s"
              .formatted(GuestJson.state(end), end.primary().orElse("no node")));
    }
    call.answer(GuestJson.of(end));
  }

  private static boolean isStopped(GuestStatus guest) {
    return guest.state() == GuestStatus.State.STOPPED;
  }

  private void stop(Call call) throws IOException {
    finish(call, guests.stop(name(call)), GuestCalls::isStopped);
  }

  private void finish(Call call, CompletionStage<GuestStatus> change, Predicate<GuestStatus> done)
      throws IOException {
    call.answer(GuestJson.of(await(call, change, done)));
  }

  private GuestStatus await(
      Call call, CompletionStage<GuestStatus> change, Predicate<GuestStatus> done)
      throws IOException {
    Duration limit =
        Duration.ofSeconds(Integer.parseInt(call.query().getOrElse("timeout", USUAL_SECONDS)));
    Predicate<GuestStatus> told =
        now -> {
          call.progress(GuestJson.of(now));
          return done.test(now);
        };
    String name = call.await(change).name();
    try {
      return call.await(guests.await(name, told, limit));
    } catch (VmException e) {
      String hint = "; `troupe vm logs %s` shows its output, and `troupe vm rm %<s` frees its name";
      throw e.reason() == VmException.Reason.ENDED
          ? new VmException(e.reason(), e.getMessage() + hint.formatted(name))
          : e;
    }
  }

  @Override
  public void close() {
    calls.close();
  }
}
