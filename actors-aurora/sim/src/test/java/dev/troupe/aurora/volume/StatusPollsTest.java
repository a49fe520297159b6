package dev.troupe.aurora.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.volume.VolumeMessage.Described;
import dev.troupe.aurora.volume.VolumeMessage.Order;
import dev.troupe.aurora.volume.VolumeStatus.NodeStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StatusPollsTest extends Scripted {
  @Test
  void pollsOfASlowManagerShareRequestsButNoneThatHasLeftBeforeThem() {
    start(3, "");
    List<VolumeWorld.Sent> orders = watch(Order.class);
    world.waits = sent -> Duration.ofMillis(sent.content() instanceof Described ? 50 : 0);
    CompletableFuture<VolumeStatus> first = world.order(VolumeAdmin::status);
    sim.runFor(Duration.ofMillis(5));
    var unused = world.order(admin -> admin.drain("n1"));
    sim.runFor(Duration.ofMillis(20));

    List<CompletableFuture<VolumeStatus>> later =
        Stream.generate(() -> world.order(VolumeAdmin::status)).limit(100).toList();

    assertThat(await(first).nodes()).noneMatch(NodeStatus::drained);
    later.forEach(poll -> assertThat(await(poll).nodes()).anyMatch(NodeStatus::drained));
    assertThat(orders).as("three requests and their repeats").hasSizeBetween(3, 6);
  }
}
