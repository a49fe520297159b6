package dev.troupe.app.frangipani;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.app.frangipani.MountLosses.Mark;
import dev.troupe.frangipani.rescue.SavedLoss;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MountLossesTest {
  @TempDir Path parent;

  private int user() throws IOException {
    return (int) Files.getAttribute(parent, "unix:uid");
  }

  private MountLosses of(String mount) throws IOException {
    return new MountLosses(List.of(parent), Path.of(mount), user());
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

    MountLosses.mark(of("/a").list(), Mark.TOLD);
    of("/a").requireTold();
    assertThat(of("/a").list()).extracting(MountLosses.Entry::loss).containsExactly(first);

    SavedLoss second = loss("/second", 10_000);
    of("/a").add(second);
    assertThatThrownBy(of("/a")::requireTold)
        .hasMessageNotContaining("/caf")
        .hasMessageEndingWith("and 9950 more");
    MountLosses.mark(of("/a").list(), Mark.TOLD);
    Files.delete(Path.of(first.folder()));
    assertThat(of("/a").list()).extracting(MountLosses.Entry::loss).containsExactly(second);
  }

  @Test
  void aLossWhoseFolderHasVanishedIsStillShownOnce() throws IOException {
    SavedLoss loss = loss("/f", 1);
    MountLosses losses = of("/a");
    losses.add(loss);
    Files.delete(Path.of(loss.folder()));
    losses.prune();
    assertThatThrownBy(losses::requireTold).hasMessageContaining("that folder is gone");

    MountLosses.mark(losses.list(), Mark.SHOWN);
    losses.requireTold();
    assertThat(losses.isEmpty()).isFalse();
    losses.prune();
    assertThat(losses.isEmpty()).isTrue();
  }

  @Test
  void theSecondPlaceTakesALossWithoutCopiesUntilTheUnmount() throws IOException {
    Path unusable = Files.createFile(parent.resolve("file"));
    MountLosses losses = new MountLosses(List.of(unusable, parent), Path.of("/a"), user());
    losses.add(new SavedLoss(null, "saving has failed", loss("/f", 1).paths()));
    MountLosses.mark(losses.list(), Mark.SHOWN);
    assertThatThrownBy(losses::requireTold).hasMessageContaining("/f: lost");

    MountLosses.mark(losses.list(), Mark.TOLD);
    assertThat(losses.list()).hasSize(1);
    losses.prune();
    assertThat(losses.list()).isEmpty();
  }

  @Test
  void aLossThatCannotBeRecordedStillFailsTheMountsEnd() throws IOException {
    MountLosses losses = new MountLosses(List.of(parent), Path.of("/a"), user() + 1);
    losses.add(loss("/f", 1));

    assertThat(losses.list()).isEmpty();
    assertThatThrownBy(losses::requireTold).hasMessageContaining("/f: lost");
  }
}
