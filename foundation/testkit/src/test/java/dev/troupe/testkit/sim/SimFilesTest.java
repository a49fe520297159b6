package dev.troupe.testkit.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SimFilesTest {
  private static final byte[] OLD = "old".getBytes();
  private static final byte[] NEW = "newer".getBytes();

  private static SimFiles files(long seed) {
    return new SimFiles(
        new DiskFaults(new SplittableRandom(seed)), new SplittableRandom(seed), () -> {});
  }

  @Test
  void theSafeRecipeNeverLosesTheOldOrTearsTheNew() throws IOException {
    Set<String> outcomes = new HashSet<>();
    for (int seed = 0; seed < 50; seed++) {
      SimFiles files = files(seed);
      files.write("f", OLD);
      files.sync("f");
      files.syncFolder();
      files.write("f.tmp", NEW);
      files.sync("f.tmp");
      files.rename("f.tmp", "f");
      files.crash();
      outcomes.add(new String(files.read("f")));
    }
    assertThat(outcomes).containsExactlyInAnyOrder("old", "newer");
  }

  @Test
  void aFileEndsWithItsLastAppend() throws IOException {
    SimFiles files = files(1);
    for (int i = 0; i < 5; i++) {
      files.append("f", OLD);
    }
    files.sync("f");
    files.syncFolder();
    files.append("f", new byte[1]);

    assertThat(files.read("f")).hasSize(16);
    assertThat(files.read("f", 12, 10)).hasSize(4);
    assertThat(files.open("f").readAllBytes()).hasSize(16);
    assertThat(files.usedBytes()).isEqualTo(16);
    assertThat(files.durableView("f")).isEqualTo(ByteBuffer.wrap(files.read("f", 0, 15)));
    assertThatThrownBy(() -> files.rot("f", 16)).isInstanceOf(IndexOutOfBoundsException.class);
  }

  @Test
  void withoutASyncTheFileIsTornInSomeRuns() throws IOException {
    Set<Integer> lengths = new HashSet<>();
    for (int seed = 0; seed < 50; seed++) {
      SimFiles files = files(seed);
      files.write("f", NEW);
      files.syncFolder();
      files.crash();
      lengths.add(files.read("f").length);
    }
    assertThat(lengths).contains(0, 5).hasSizeGreaterThan(2);
  }

  @Test
  void aNameThatWasNotSyncedIsGoneInSomeRuns() throws IOException {
    Set<Boolean> there = new HashSet<>();
    for (int seed = 0; seed < 20; seed++) {
      SimFiles files = files(seed);
      files.append("f", NEW);
      files.sync("f");
      files.crash();
      there.add(files.exists("f"));
    }
    assertThat(there).containsExactlyInAnyOrder(true, false);
  }

  @Test
  void aFullDiskRefusesToWrite() {
    DiskFaults faults = new DiskFaults(new SplittableRandom(1));
    SimFiles files = new SimFiles(faults, new SplittableRandom(1), () -> {});
    faults.full(true);
    assertThatThrownBy(() -> files.write("f", OLD)).isInstanceOf(IOException.class);
    assertThat(files.list()).isEmpty();
  }

  /** Or a program could never make room. */
  @Test
  void aDeleteNeedsNoRoomOnAFullDisk() throws IOException {
    DiskFaults faults = new DiskFaults(new SplittableRandom(1));
    SimFiles files = new SimFiles(faults, new SplittableRandom(1), () -> {});
    files.write("f", OLD);
    files.sync("f");
    files.syncFolder();
    faults.full(true);
    files.delete("f");
    files.syncFolder();
    files.crash();
    assertThat(files.exists("f")).as("after a crash").isFalse();
  }

  @Test
  void aDeleteFailsWithADiskThatIsTold() throws IOException {
    DiskFaults faults = new DiskFaults(new SplittableRandom(1));
    SimFiles files = new SimFiles(faults, new SplittableRandom(1), () -> {});
    files.write("f", OLD);
    faults.full(true);
    faults.failNext(1);
    assertThatThrownBy(() -> files.delete("f")).isInstanceOf(IOException.class);
    assertThat(files.list()).containsExactly("f");
  }

  @Test
  void whatIsLostDoesNotComeBackWithACrash() throws IOException {
    SimFiles files =
        new SimFiles(new DiskFaults(new SplittableRandom(1)), new SplittableRandom(1), () -> {});
    files.write("f", OLD);
    files.write("g", OLD);
    files.lose("f");
    files.crash();
    assertThat(files.list()).containsExactly("g");
    files.loseAll();
    files.crash();
    assertThat(files.list()).isEmpty();
  }

  @Test
  void whatIsDurableIsToldBeforeACrash() throws IOException {
    SimFiles files =
        new SimFiles(new DiskFaults(new SplittableRandom(1)), new SplittableRandom(1), () -> {});
    files.write("f", OLD);
    assertThat(files.durable("f")).isNull();
    files.syncFolder();
    assertThat(files.durable("f")).isEmpty();
    files.sync("f");
    files.append("f", OLD);
    assertThat(files.durable("f")).isEqualTo(OLD);
  }

  @Test
  void holesTakeAnyUnsyncedSectorsAndNoSyncedByte() throws IOException {
    Set<String> kept = new HashSet<>();
    byte[] ones = new byte[1_500];
    Arrays.fill(ones, (byte) 1);
    for (int seed = 0; seed < 1_000; seed++) {
      SimFiles files = files(seed);
      files.leavesHoles(true);
      files.write("f", OLD);
      files.sync("f");
      files.syncFolder();
      files.append("f", ones);
      files.crash();
      byte[] found = files.read("f");
      assertThat(found).startsWith(OLD);
      if (found.length > 1_024) {
        kept.add("" + found[511] + found[512] + found[1_024]);
      }
    }
    assertThat(kept).hasSize(8);
  }
}
