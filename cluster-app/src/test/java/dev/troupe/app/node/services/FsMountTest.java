package dev.troupe.app.node.services;

import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.troupe.app.MainInThisJvm;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.frangipani.mount.MountPoint;
import dev.troupe.testkit.process.JavaProcess;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code troupe fs mount} with the real kernel, on a node in this JVM. */
@Tag("frangipani")
@Tag("client")
@Tag("cluster")
@Tag("processes")
class FsMountTest {
  private static final Duration LIMIT = dilated(Duration.ofMinutes(3));
  private static final Path CHECKS = Path.of("../scripts/trials/mount").toAbsolutePath();

  @TempDir Path data;
  @TempDir Path here;
  private NodesInThisJvm nodes;

  @BeforeEach
  void start() {
    boolean installed =
        Files.isWritable(Path.of("/dev/fuse"))
            && Stream.of("/usr/bin/fusermount3", "/usr/bin/python3")
                .allMatch(tool -> Files.isExecutable(Path.of(tool)));
    String why = "needs /dev/fuse, fuse3 and python3: scripts/install-test-tools";
    assertThat(installed || !"true".equals(System.getenv("CI"))).as(why).isTrue();
    assumeTrue(installed, why);
    NodesInThisJvm.configure(
        data, "troupe.node.roles = [store, gfs, frangipani], troupe.frangipani.lock.lease = 2 m");
    nodes = new NodesInThisJvm(data, 1, AllServices::start);
    nodes.remember();
  }

  @AfterEach
  void stop() throws Exception {
    if (nodes != null) {
      shell("fusermount3 -uzq a; fusermount3 -uzq b; true");
      nodes.stop();
    }
  }

  @Test
  @Tag("slow")
  void aMountAnswersAsTheLocalDiskDoesAndUnmounts() throws Exception {
    try (JavaProcess a = mount("a")) {
      a.awaitLine("mounted", LIMIT);
      shell("mkdir disk && /usr/bin/python3 \"$0/differential.py\" 1 disk a");
      fs(0, "unmount", here + "/a");
      assertThat(a.awaitExit(LIMIT)).isZero();
    }
  }

  @Test
  @Tag("slow")
  void anUnmountThatSucceedsLeavesNothingToWrite() throws Exception {
    try (JavaProcess a = mount("a")) {
      a.awaitLine("mounted", LIMIT);
      shell(
          "echo 0 > a/f; sync a; echo kept > a/f; until fusermount3 -uq a; do :; done; kill -9 "
              + a.pid());
    }
    // Past the locks of the killed mount, a snapshot has what is written.
    fs(0, "snapshot", "create", "after");
    fs(0, "get", "--snapshot=after", "/f", here + "/copy");
    assertThat(here.resolve("copy")).hasContent("kept");
  }

  @Test
  @Tag("soak")
  void programsShareFilesAndEachWayToEndAMountKeepsThem() throws Exception {
    try (JavaProcess a = mount("a");
        JavaProcess b = mount("b")) {
      a.awaitLine("mounted", LIMIT);
      b.awaitLine("mounted", LIMIT);
      shell("/usr/bin/python3 \"$0/two_mounts.py\" a b");
      shell("/usr/bin/python3 \"$0/pages_and_sizes.py\" a b");
      shell("mkdir disk && /usr/bin/python3 \"$0/differential.py\" 2 disk a b");
      assertThat(fs(1, "mount", here + "/a")).contains("mounted already");
      assertThat(fs(1, "mount", here + "/disk")).contains("not empty");
      shell("echo signal > a/f");
      a.terminate();
      assertThat(a.awaitExit(LIMIT)).isZero();
      shell("echo unmount >> b/f");
      fs(0, "unmount", here + "/b");
      assertThat(b.awaitExit(LIMIT)).isZero();
    }
    fs(0, "get", "/f", here + "/copy");
    assertThat(here.resolve("copy")).hasContent("signal\nunmount");
    try (JavaProcess killed = mount("a")) {
      killed.awaitLine("mounted", LIMIT);
    }
    MountPoint.of(here.resolve("a")).prepare();
    assertThat(here.resolve("a")).isEmptyDirectory();
  }

  private JavaProcess mount(String name) {
    return JavaProcess.of("dev.troupe.app.Main")
        .args("fs", "mount", name, "--data=" + data)
        .in(here, name)
        .start();
  }

  private String fs(int status, String... words) {
    List<String> line = new ArrayList<>(List.of("fs", "--data=" + data));
    line.addAll(List.of(words));
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said, true);
    assertThat(MainInThisJvm.run(out, out, line.toArray(String[]::new)))
        .as("%s", said)
        .isEqualTo(status);
    return said.toString();
  }

  private void shell(String script) throws Exception {
    Path said = here.resolve("said");
    Process shell =
        new ProcessBuilder(
                "timeout", "-sKILL", "" + LIMIT.toSeconds(), "sh", "-c", script, CHECKS.toString())
            .directory(here.toFile())
            .redirectErrorStream(true)
            .redirectOutput(said.toFile())
            .start();
    assertThat(shell.waitFor()).as("%s: %s", script, Files.readString(said)).isZero();
  }
}
