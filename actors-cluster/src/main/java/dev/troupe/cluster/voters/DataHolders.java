package dev.troupe.cluster.voters;

import dev.troupe.cluster.ClusterSettings;
import dev.troupe.cluster.Directory;
import dev.troupe.cluster.voters.VoterProtocol.HandOver;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.apache.pekko.annotation.InternalApi;

/** The systems of this node that keep data on members. */
@InternalApi
public final class DataHolders {
  private final Map<String, DataHolder> byRole = new ConcurrentSkipListMap<>();
  private final Supplier<Directory> directory;
  private final String self;
  private final StoredSystems systems;
  private final List<String> storedAtStart;

  public DataHolders(ClusterSettings settings, Supplier<Directory> directory) {
    this.self = settings.name();
    this.systems = new StoredSystems(settings.data());
    this.storedAtStart = systems.read();
    this.directory = directory;
  }

  public void add(String role, DataHolder holder) {
    systems.note(role);
    byRole.put(role, holder);
  }

  void answer(HandOver ask) {
    Handover ready = StoredSystems.mayAnswer(self, storedAtStart, byRole.keySet());
    if (!ready.equals(Handover.DONE)) {
      ask.replyTo().tell(ready);
      return;
    }
    String member = ask.member();
    Handovers all =
        new Handovers(
            List.copyOf(byRole.keySet()),
            role -> byRole.get(role).retire(member, isAlone(member, role)),
            role -> byRole.get(role).keep(member));
    CompletionStage<Handover> answer =
        ask.leaves()
            ? all.advance(Handover.DONE).thenApply(Handovers.Progress::summary)
            : all.cancel()
                .thenApply(
                    failures ->
                        failures.isEmpty()
                            ? Handover.DONE
                            : Handover.refused(String.join("; ", failures)));
    answer.thenAccept(ask.replyTo()::tell);
  }

  private boolean isAlone(String member, String role) {
    return !directory.get().awaitsAnnouncements()
        && directory.get().playing(role).stream()
            .map(Directory.Node::name)
            .toList()
            .equals(List.of(member));
  }
}
