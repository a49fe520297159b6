package dev.troupe.app.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Properties;
import org.junit.jupiter.api.Test;

class BuildInfoTest {

  private static BuildInfo built(String commit, String date) {
    Properties git = new Properties();
    git.setProperty("version", "7.8.9");
    git.setProperty("git.commit.id.abbrev", commit);
    git.setProperty("git.commit.time", date);
    return BuildInfo.of(git);
  }

  @Test
  void namesTheCommitAndItsDate() {
    BuildInfo build = built("0123abcd", "2026-03-04");
    assertThat(build.text())
        .isEqualTo("commit 0123abcd, date 2026-03-04, format " + BuildInfo.FORMAT);
    assertThat(BuildInfo.ofJson(build.json())).isEqualTo(build);
  }

  @Test
  void withoutGitOnlyTheVersionAndFormatAreKnown() {
    Properties version = new Properties();
    version.setProperty("version", "7.8.9");
    BuildInfo build = BuildInfo.of(version);
    assertThat(build.text()).isEqualTo("commit unknown, date unknown, format " + BuildInfo.FORMAT);
    assertThat(BuildInfo.ofJson(build.json())).isEqualTo(build);
    assertThat(built("${git.commit.id.abbrev}", "")).isEqualTo(build);
  }
}
