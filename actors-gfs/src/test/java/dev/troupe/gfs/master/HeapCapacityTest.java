package dev.troupe.gfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.common.PackRange;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.protocol.GfsEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapCapacityTest {
  private static final int FILES = 1_000;

  private Metadata state = Metadata.EMPTY;

  private static HeapCapacity space(boolean allAuto) {
    return new HeapCapacity(
        GfsSettings.of(ConfigFactory.load()),
        new Peers() {

          @Override
          public int mostFiles() {
            return FILES;
          }

          @Override
          public boolean filesFollowHeaps() {
            return allAuto;
          }
        });
  }

  /** Returns how many packed files the master takes. */
  private int fill(HeapCapacity space) {
    long pack = state.nextFileId();
    state = state.after(new GfsEvent.PackOpened(pack, 1 << 20, 3, false), 1);
    state = state.after(new GfsEvent.ChunkAdded(pack, state.nextHandle()), 1);
    for (int count = 0; ; count++) {
      long id = state.nextFileId();
      List<GfsEvent> events =
          List.of(
              new GfsEvent.DraftPacked(id, 1 << 20, new PackRange(pack, count, 1)),
              new GfsEvent.Published(id, "/" + count, 1));
      if (space.refusal(state, 1, events).isPresent()) {
        return count;
      }
      events.forEach(event -> state = state.after(event, 1));
    }
  }

  @Test
  void packedFilesTakeTheHeapOfTheReplicasThatTheySave() {
    HeapCapacity space = space(true);
    assertThat(fill(space)).isBetween(4_595, FILES * (150 + 541) / 150);
    assertThat(space.isFull(state)).isTrue();
    assertThat(space.refusalOfChunk(state, 1)).isPresent();
  }

  @Test
  void aVotersNumberHoldsForPackedFilesToo() {
    assertThat(fill(space(false))).isBetween(FILES - 2, FILES);
  }
}
