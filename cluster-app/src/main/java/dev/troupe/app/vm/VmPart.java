package dev.troupe.app.vm;

import dev.troupe.app.local.NodeStopper;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.Panel;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.app.process.Waits;
import dev.troupe.raft.RaftStatus;
import dev.troupe.vmft.GuestStatus;
import dev.troupe.vmft.VmNode;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What a node with the role shows of it. */
final class VmPart implements NodeService.Running {
  /** For copies that neither end nor fail. */
  private static final Duration SAVE_LIMIT = Duration.ofMinutes(4);

  private final Optional<String> self;
  private final VmNode vm;
  private final GuestCalls calls;
  private volatile boolean isSaving;
  private volatile Optional<VmMeters> meters = Optional.empty();

  VmPart(String self, VmNode vm, GuestCalls calls) {
    this.self = Optional.of(self);
    this.vm = vm;
    this.calls = calls;
  }

  @Override
  public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
    boolean isReady = vm.isReady();
    List<GuestStatus> known = vm.local();
    List<GuestStatus> primaries = known.stream().filter(it -> it.primary().equals(self)).toList();
    List<GuestStatus> backups = known.stream().filter(it -> it.backup().equals(self)).toList();
    meters.ifPresent(it -> it.show(known));
    ServiceStatus status =
        isReady ? ServiceStatus.ready() : ServiceStatus.unready("does not hear the arbiter");
    status
        .details()
        .put("arbiter", vm.arbiterNode().orElse(null))
        .put("primaries", listed(primaries, VmPart::describe))
        .put("backups", listed(backups, GuestStatus::name))
        .put("failing", listed(known.stream().filter(VmPart::isFailing).toList(), VmPart::describe))
        .setAll(GuestJson.of(primaries));
    known.stream()
        .filter(GuestStatus::needsAttention)
        .map(guest -> "guest " + guest.name() + " (" + guest.detail() + ")")
        .reduce((some, next) -> some + ", " + next)
        .map(guests -> guests + "; see `troupe vm list`, and make room, or start or remove them")
        .ifPresent(status::degrade);
    vm.lackOfSpace()
        .ifPresent(
            why ->
                status.degrade(
                    "no room is kept for the guests' checkpoints at a stop ("
                        + why
                        + "); make room"));
    if (isSaving) {
      Optional<String> failure = vm.unwrittenCheckpoint();
      status.details().put(NodeStopper.SAVING, failure.orElse(""));
      failure.ifPresent(why -> status.degrade("the node's stop waits, as " + why + "; make room"));
    }
    return CompletableFuture.completedFuture(status);
  }

  @Override
  public void save() {
    isSaving = true;
    CompletableFuture<?> saved = vm.writeCheckpoints().toCompletableFuture();
    boolean isRefused = true;
    while (isRefused && !Waits.until(SAVE_LIMIT, Duration.ofMillis(20), saved::isDone)) {
      isRefused = vm.unwrittenCheckpoint().isPresent() && !Thread.currentThread().isInterrupted();
    }
    isSaving = false;
  }

  /** These may have no primary, or one whose node cannot tell. */
  private static boolean isFailing(GuestStatus guest) {
    return guest.state() == GuestStatus.State.FAILED
        || guest.state() == GuestStatus.State.UNAVAILABLE;
  }

  private static String listed(List<GuestStatus> guests, Function<GuestStatus, String> words) {
    return guests.isEmpty() ? null : guests.stream().map(words).collect(Collectors.joining(" "));
  }

  private static String describe(GuestStatus guest) {
    StringJoiner words = new StringJoiner(", ", guest.name() + " (", ")");
    words.add(GuestJson.state(guest));
    if (guest.state() == GuestStatus.State.PROTECTED) {
      words.add("lag " + guest.figures().lagMillis() + " ms");
      words.add("log " + guest.figures().logBytesPerSecond() + " B/s");
    }
    if (guest.divergences() > 0) {
      words.add(guest.divergences() + " BACKUPS DIFFERED");
    }
    return words.toString();
  }

  @Override
  public List<String> actors() {
    return vm.actors();
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    meters = Optional.of(new VmMeters(registry));
  }

  @Override
  public Map<String, NodeService.Route> routes() {
    return Map.of("/vm", calls.route());
  }

  @Override
  public List<Panel> panels() {
    Panel.Data all = query -> vm.guests().list().thenApply(GuestJson::of);
    return List.of(new Panel("guests", "Guests", VmPart.class, Map.of("all", all)));
  }

  @Override
  public void close() {
    calls.close();
  }
}
