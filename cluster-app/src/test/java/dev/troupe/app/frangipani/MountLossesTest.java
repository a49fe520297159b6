package dev.troupe.app.frangipani;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.frangipani.rescue.SavedLoss;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MountLossesTest {
  @TempDir Path parent;

  private int user() throws IOException {
    return (int) Files.getAttribute(parent, "unix:uid");
  }

  private MountLosses of(String mount) throws IOException {
    return new MountLosses(parent, Path.of(mount), user());
  }

  private SavedLoss loss(String path, int paths) throws IOException {
    Path folder = Files.createTempDirectory(parent, "rescue");
    return new SavedLoss(
        folder.toString(),
        "see " + folder,
        Collections.nCopies(paths, new SavedLoss.LostPath(path, null, path + ": lost")));
  }

  @Test
  void aLossOutlastsItsProcessUntilItIsToldAndItsFolderIsDeleted() throws IOException {
    SavedLoss first = loss("/caf\udce9\n", 1);
    of("/a").add(first);
    assertThat(of("/b").list()).isEmpty();
    assertThatThrownBy(of("/a")::requireTold).hasMessageContaining("/caf");

    MountLosses.markTold(of("/a").list());
    of("/a").requireTold();
    assertThat(of("/a").list()).extracting(MountLosses.Entry::loss).containsExactly(first);

    SavedLoss second = loss("/second", 10_000);
    of("/a").add(second);
    assertThatThrownBy(of("/a")::requireTold)
        .hasMessageNotContaining("/caf")
        .hasMessageEndingWith("and 9950 more");
    MountLosses.markTold(of("/a").list());
    Files.delete(Path.of(first.folder()));
    assertThat(of("/a").list()).extracting(MountLosses.Entry::loss).containsExactly(second);
  }

  @Test
  void aLossThatCannotBeRecordedStillFailsTheMountsEnd() throws IOException {
    MountLosses losses = new MountLosses(parent, Path.of("/a"), user() + 1);
    losses.add(loss("/f", 1));

    assertThat(losses.list()).isEmpty();
    assertThatThrownBy(losses::requireTold).hasMessageContaining("/f: lost");
  }
}
