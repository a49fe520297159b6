package dev.troupe.app.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.app.node.Panel;
import dev.troupe.app.node.settings.SettingsReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the page's routes and their access rules. {@code PageInBrowserTest} renders it. */
class PageRoutesTest {

  private final CompletableFuture<JsonNode> late = new CompletableFuture<>();

  private final List<Panel> panels =
      List.of(
          Panel.link("tree", "Tree"),
          new Panel(
              "cluster",
              "Cluster",
              PageRoutes.class,
              Map.of(
                  "echo", query -> CompletableFuture.completedFuture(new TextNode(query.get("a"))),
                  "gone", query -> CompletableFuture.failedFuture(new NoSuchElementException("no")),
                  "late", query -> late)));

  private PageRoutes page = new PageRoutes("n1", true, panels, List.of(), false);

  private static HttpRequest get(String path) {
    return HttpRequest.GET("http://127.0.0.1:7411" + path);
  }

  private String body(HttpRequest request, int status) {
    HttpResponse response = page.answer(request).toCompletableFuture().join();
    String body = ((HttpEntity.Strict) response.entity()).getData().utf8String();
    assertThat(response.status().intValue()).as(body).isEqualTo(status);
    assertThat(response.getHeader("Content-Security-Policy").orElseThrow().value())
        .contains("default-src 'none'", "frame-ancestors 'none'", "require-trusted-types-for")
        .doesNotContain("unsafe");
    return body;
  }

  @ParameterizedTest
  @CsvSource({",false,200,200", ",true,200,404", "on,true,200,200", "off,false,404,404"})
  void tlsKeepsTheDataOfServicesOffThePage(
      String setting, boolean tls, int ofCluster, int ofService, @TempDir Path folder)
      throws IOException {
    Map<String, String> given = new HashMap<>();
    if (setting != null) {
      given.put("troupe.node.page", setting);
    }
    for (String file : tls ? List.of("certificate", "key", "ca") : List.<String>of()) {
      given.put("troupe.node.tls." + file, Files.createFile(folder.resolve(file)).toString());
    }
    Config config = ConfigFactory.parseMap(given).withFallback(ConfigFactory.defaultReference());
    Panel cluster = panels.get(1);
    Panel.Content stored =
        (user, query) -> CompletableFuture.completedFuture(HttpResponse.create());
    Panel jobs =
        new Panel(
            "jobs",
            "Jobs",
            PageRoutes.class,
            cluster.data(),
            Optional.empty(),
            Map.of("stored", stored));
    page = PageRoutes.of("n1", new SettingsReader(config), cluster, List.of(jobs));

    body(get("/page/cluster/echo?a=shown"), ofCluster);
    assertThat(body(get("/page/jobs/echo?a=shown"), ofService))
        .contains(ofService == 200 ? "shown" : "troupe.node.page");
    body(get("/page/jobs/stored"), tls ? 404 : ofService);
    HttpRequest foreign =
        get("/page/jobs/stored").addHeader(RawHeader.create("Sec-Fetch-Site", "same-site"));
    body(foreign, ofCluster == 200 ? 403 : 404);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/page/page.js", "/page/cluster/cluster.js", "/page/panels"})
  void nothingIsForAnotherHostsNameOrChangesAnything(String path) {
    body(get(path), 200);
    body(HttpRequest.GET("http://localhost:9" + path), 200);
    body(HttpRequest.GET("http://troupe.invalid:7411" + path), 403);
    body(get(path).withMethod(HttpMethods.POST), 405);
    page = new PageRoutes("n1", false, panels, List.of(), false);
    assertThat(body(get(path), 404)).contains("troupe.node.page");
  }

  @ParameterizedTest
  @ValueSource(strings = {"same-site", "cross-site"})
  void anotherSiteMayLinkToThePageButGetsNoData(String site) {
    RawHeader from = RawHeader.create("Sec-Fetch-Site", site);
    body(get("/").addHeader(from), 200);
    body(get("/page/panels").addHeader(from), 403);
    HttpRequest echo = get("/page/cluster/echo?a=%3Cb+c");
    body(echo.addHeader(from), 403);
    body(echo.addHeader(RawHeader.create("Origin", "http://localhost:1")), 403);
    assertThat(body(echo.addHeader(RawHeader.create("Sec-Fetch-Site", "same-origin")), 200))
        .isEqualTo("\"<b c\"\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/page/",
        "/page/none.js",
        "/page/none",
        "/page/..%2FPageRoutes.class",
        "/page/cluster/none",
        "/page/cluster/gone",
        "/page/none/page.js",
        "/page/tree/tree.js"
      })
  void whatIsNotThereIsNotFound(String path) {
    body(get(path), 404);
  }

  @Test
  void readsThatWaitAreBoundedUntilTheyEnd() {
    for (int i = 0; i < PageRoutes.MAX_READS; i++) {
      assertThat(page.answer(get("/page/cluster/late"))).isNotNull();
    }
    assertThat(body(get("/page/cluster/echo?a=b"), 503)).contains("too many");
    late.complete(new TextNode(""));
    body(get("/page/cluster/echo?a=b"), 200);
  }
}
