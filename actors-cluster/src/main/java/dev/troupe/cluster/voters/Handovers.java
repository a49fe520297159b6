package dev.troupe.cluster.voters;

import dev.troupe.net.Failures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.annotation.InternalApi;

/**
 * Takes a leaving node through its systems. Nothing is kept here: their journals say who retires.
 *
 * @param retire as {@link DataHolder#retire}, by the system's name
 * @param keep as {@link DataHolder#keep}, by the system's name
 */
@InternalApi
public record Handovers(
    List<String> systems,
    Function<String, CompletionStage<Handover>> retire,
    Function<String, CompletionStage<?>> keep) {
  private static final String VOTES = "votes";

  /** The answers, in the order in which they were asked. */
  public record Progress(Map<String, Handover> services) {
    public boolean mayLeave() {
      return services.values().stream().allMatch(it -> it.state() == Handover.State.DONE);
    }

    public boolean has(Handover.State state) {
      return services.values().stream().anyMatch(it -> it.state() == state);
    }

    /** False if the votes hold everything up. */
    public boolean hasBegun() {
      return services.keySet().stream().anyMatch(name -> !name.equals(VOTES));
    }

    public String words() {
      return services.entrySet().stream()
          .filter(it -> it.getValue().state() != Handover.State.DONE)
          .map(it -> it.getKey() + ": " + it.getValue().words())
          .collect(Collectors.joining("; "));
    }

    /** The state of the system that is furthest from done. */
    public Handover summary() {
      return new Handover(
          services.values().stream()
              .map(Handover::state)
              .max(Comparator.naturalOrder())
              .orElse(Handover.State.DONE),
          words());
    }

    private Progress with(String service, Handover handover) {
      Map<String, Handover> more = new LinkedHashMap<>(services);
      more.put(service, handover);
      return new Progress(more);
    }
  }

  /**
   * Begins the retirement, or looks how far it is. The first system that waits or refuses spares
   * the later ones their work, and a refusal ends what the earlier ones have begun.
   *
   * @param votes whether the Raft groups can do without the node
   */
  public CompletionStage<Progress> advance(Handover votes) {
    CompletionStage<Progress> all =
        CompletableFuture.completedFuture(new Progress(Map.of(VOTES, votes)));
    for (String system : systems) {
      all = all.thenCompose(sofar -> next(sofar, system));
    }
    return all.thenCompose(
        progress ->
            progress.has(Handover.State.REFUSED) && progress.hasBegun()
                ? cancel().thenApply(failures -> progress)
                : CompletableFuture.completedFuture(progress));
  }

  private CompletionStage<Progress> next(Progress sofar, String system) {
    if (sofar.has(Handover.State.WAITING) || sofar.has(Handover.State.REFUSED)) {
      return CompletableFuture.completedFuture(sofar);
    }
    return retire
        .apply(system)
        .exceptionally(failure -> Handover.waiting(reason(failure)))
        .thenApply(handover -> sofar.with(system, handover));
  }

  /**
   * Lets the node take data again.
   *
   * @return for each system that could not be told, its name and the reason
   */
  public CompletionStage<List<String>> cancel() {
    CompletionStage<List<String>> all = CompletableFuture.completedFuture(new ArrayList<>());
    for (String system : systems) {
      all = all.thenCompose(failures -> cancel(system, failures));
    }
    return all;
  }

  private CompletionStage<List<String>> cancel(String system, List<String> failures) {
    return keep.apply(system)
        .handle(
            (done, failure) -> {
              if (failure != null) {
                failures.add(system + ": " + reason(failure));
              }
              return failures;
            });
  }

  static String reason(Throwable failure) {
    Throwable cause = Failures.cause(failure);
    return String.valueOf(cause.getMessage());
  }
}
