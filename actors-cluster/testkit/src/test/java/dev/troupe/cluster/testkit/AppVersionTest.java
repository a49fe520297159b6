package dev.troupe.cluster.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.versions.PriceDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
@Tag("slow")
class AppVersionTest {
  private static final String DRIVER = PriceDriver.class.getName();

  @TempDir Path folder;

  private AppVersion released(String body) throws IOException {
    Path sources = Files.createDirectories(folder.resolve("sources"));
    Files.writeString(
        sources.resolve("Price.java"),
        "package com.example.versions; public class Price { public static int of() { %s } }"
            .formatted(body));
    return AppVersion.compile(DRIVER, sources, folder.resolve("classes"));
  }

  private static List<String> prices(TroupeCluster cluster) {
    return cluster.names().stream()
        .map(node -> cluster.application(node, Supplier.class).get().toString())
        .toList();
  }

  @Test
  void eachNodeRunsTheClassesAndSettingsOfItsVersion() throws IOException {
    released("return 1;");
    Path release = folder.resolve("classes");
    Files.writeString(release.resolve("application.conf"), "shop.unit = euros");
    AppVersion released = AppVersion.of(DRIVER, release);
    AppVersion current = AppVersion.of(DRIVER);
    try (TroupeCluster cluster = TroupeCluster.ofVoters(2).version(released).start()) {
      assertThat(prices(cluster)).containsExactly("1 euros", "1 euros");

      cluster.deploy("n2", current);
      assertThat(cluster.application("n2", Supplier.class).get()).isEqualTo("100 cents");
      assertThat(prices(cluster)).containsExactly("1 euros", "100 cents");

      cluster.deploy(released);
      assertThat(prices(cluster)).containsExactly("1 euros", "1 euros");
    }
  }

  @Test
  void aVersionThatCannotBeLoadedNamesTheCause() {
    assertThatThrownBy(() -> released("return;")).hasMessageContaining("Price.java:1");
    assertThatThrownBy(() -> AppVersion.of(DRIVER, folder.resolve("shop.jar")))
        .hasMessageContaining("there is no " + folder.resolve("shop.jar"));
  }
}
