package dev.troupe.aurora.volume;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.annotation.InternalApi;

/** The volume's participants on one member of a Pekko cluster. */
@InternalApi
public interface VolumeNode {
  String ROLE = "aurora";

  static VolumeNode start(ActorSystem<?> system) {
    throw new UnsupportedOperationException("the volume has no participants yet");
  }

  static List<String> standBy(ClassicActorSystemProvider system) {
    return List.of();
  }

  Volume volume();

  VolumeAdmin admin();

  VolumeCounters counters();

  Optional<String> managerNode();

  void slowSegment(Duration delay);

  List<String> actors();
}
