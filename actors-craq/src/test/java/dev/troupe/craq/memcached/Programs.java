package dev.troupe.craq.memcached;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Runs installed programs, and keeps their output in a folder. */
record Programs(Path folder) {
  void require(String... probe) throws Exception {
    boolean installed = Files.isExecutable(Path.of(probe[0])) && exitStatus(probe) == 0;
    String why = String.join(" ", probe) + " fails: scripts/install-test-tools";
    assertThat(installed || !"true".equals(System.getenv("CI"))).as(why).isTrue();
    assumeTrue(installed, why);
  }

  String run(String... command) throws Exception {
    int status = exitStatus(command);
    String out = Files.readString(folder.resolve("out"));
    assertThat(status).as(out).isZero();
    return out;
  }

  private int exitStatus(String... command) throws Exception {
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("out").toFile())
            .start();
    try {
      assertThat(process.waitFor(180, TimeUnit.SECONDS)).as("%s ends", command[0]).isTrue();
      return process.exitValue();
    } finally {
      process.destroyForcibly();
    }
  }
}
