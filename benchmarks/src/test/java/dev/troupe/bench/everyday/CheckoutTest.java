package dev.troupe.bench.everyday;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.bench.launch.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckoutTest {

  @TempDir Path top;

  private void git(String line) throws Exception {
    List<String> words = new ArrayList<>(List.of("git", "-C", top.toString()));
    words.addAll(
        List.of(
            ("-c user.name=a -c user.email=a@b -c commit.gpgsign=false " + line).split(" ", -1)));
    Program.run(words, Duration.ofMinutes(1));
  }

  @Test
  void aCommitIsCheckedOutOnceAndAFolderIsTakenAsItIs() throws Exception {
    Checkout ours = new Checkout("ours", Files.writeString(top.resolve("troupe"), "old"));
    git("init");
    git("add troupe");
    git("commit -m old");
    Files.writeString(ours.launcher(), "new");
    git("commit -am new");
    Path kept = top.resolve("kept");
    Path old = ours.other("HEAD~1", kept).launcher();
    Path built = Files.createFile(old.resolveSibling("built"));
    assertThat(ours.other("HEAD^", kept).launcher()).isEqualTo(old).hasContent("old");
    assertThat(built).exists();
    assertThat(ours.other(top.toString(), kept).launcher()).hasContent("new");
    assertThatThrownBy(() -> ours.other("missing", kept)).isInstanceOf(IOException.class);
  }
}
