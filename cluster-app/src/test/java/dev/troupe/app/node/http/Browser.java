package dev.troupe.app.node.http;

import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.security.auth.module.UnixSystem;
import dev.troupe.app.json.Json;
import dev.troupe.testing.Await;
import dev.troupe.testkit.process.FreePorts;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Headless Chromium, through the few WebDriver commands that the page's test needs. */
public final class Browser implements AutoCloseable {

  private static final Duration LIMIT = dilated(Duration.ofMinutes(2));

  /** Each look keeps three processes busy. */
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(80);

  private static final List<String> FLAGS =
      List.of(
          "--headless",
          "--disable-gpu",
          "--disable-quic",
          "--disable-dev-shm-usage",
          "--no-first-run",
          "--disable-background-networking",
          "--disable-component-update",
          "--disable-sync",
          "--disable-extensions",
          "--disable-smooth-scrolling",
          // The window's own parts are web pages too, with a process to render them.
          "--disable-features=InitialWebUI,PreloadTopChromeWebUI,WebUIOmniboxPopup,WebUIOmniboxAimPopup",
          "--no-proxy-server",
          "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");

  /** The driver has not done what it was told. */
  private static final class Refusal extends RuntimeException {
    Refusal(String answer) {
      super(answer);
    }
  }

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Process driver;
  private String address;

  /** Skips the test where Chromium is not installed, and says so; on CI it fails instead. */
  public static void require() {
    boolean installed = find("chromium").isPresent() && find("chromedriver").isPresent();
    String why = "chromium and chromedriver must be on the PATH: scripts/install-test-tools";
    assertThat(installed || !"true".equals(System.getenv("CI"))).as(why).isTrue();
    assumeTrue(installed, why);
  }

  private static Optional<Path> find(String program) {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .map(folder -> Path.of(folder, program))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /**
   * @param log gets what the driver prints
   */
  public Browser(Path log) throws IOException {
    int port = FreePorts.one();
    address = "http://127.0.0.1:" + port + "/session";
    driver =
        new ProcessBuilder("chromedriver", "--port=" + port)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      Await.until(
          "the driver starts",
          LIMIT,
          () -> !driver.isAlive() || read(log).contains("successfully"));
      assertThat(read(log)).contains("started successfully");
      address += "/" + post("", capabilities()).path("sessionId").asText();
    } catch (RuntimeException | AssertionError e) {
      end();
      throw e;
    }
  }

  private static String read(Path log) {
    try {
      return Files.readString(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Map<String, ?> capabilities() {
    List<String> flags = new ArrayList<>(FLAGS);
    if (new UnixSystem().getUid() == 0) {
      flags.add("--no-sandbox"); // Chromium does not start as root with it
    }
    Map<String, ?> options = Map.of("binary", find("chromium").orElseThrow() + "", "args", flags);
    Map<String, ?> wanted =
        Map.of("goog:chromeOptions", options, "goog:loggingPrefs", Map.of("browser", "ALL"));
    return Map.of("capabilities", Map.of("alwaysMatch", wanted));
  }

  private JsonNode post(String command, Map<String, ?> body) {
    var json = HttpRequest.BodyPublishers.ofString(Json.MAPPER.valueToTree(body).toString());
    return send(HttpRequest.newBuilder(URI.create(address + command)).POST(json));
  }

  private JsonNode send(HttpRequest.Builder request) {
    HttpResponse<String> answer =
        http.sendAsync(request.timeout(LIMIT).build(), HttpResponse.BodyHandlers.ofString()).join();
    if (answer.statusCode() != 200) {
      throw new Refusal(answer.body());
    }
    try {
      return Json.MAPPER.readTree(answer.body()).path("value");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private JsonNode devTools(String command, Map<String, ?> parameters) {
    return post("/goog/cdp/execute", Map.of("cmd", command, "params", parameters));
  }

  public void open(String url) {
    post("/url", Map.of("url", url));
  }

  public void resize(int width, int height) {
    devTools(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    await("a width of " + width, () -> eval("innerWidth").asInt() == width);
  }

  void downloadTo(Path folder) {
    devTools(
        "Browser.setDownloadBehavior",
        Map.of("behavior", "allow", "downloadPath", folder.toString()));
  }

  /** Light or dark. */
  void prefer(String scheme) {
    var feature = Map.of("name", "prefers-color-scheme", "value", scheme);
    devTools("Emulation.setEmulatedMedia", Map.of("features", List.of(feature)));
  }

  /** The value of an expression of JavaScript, which may use {@code arguments}. */
  JsonNode eval(String expression, String... arguments) {
    return post("/execute/sync", Map.of("script", "return " + expression, "args", arguments));
  }

  String text() {
    return eval("document.body.innerText").asText();
  }

  int count(String selector) {
    return eval("document.querySelectorAll(arguments[0]).length", selector).asInt();
  }

  public void awaitText(String... all) {
    await(List.of(all).toString(), () -> Stream.of(all).allMatch(text()::contains));
  }

  void awaitElement(String selector) {
    await(selector, () -> count(selector) > 0);
  }

  /** Follows the first link that has this text, as soon as there is one. */
  void follow(String text) {
    String click =
        "[...document.links].filter(it => it.textContent === arguments[0]).slice(0, 1)"
            + ".map(it => setTimeout(() => it.click())).length > 0";
    await("a link " + text, () -> eval(click, text).asBoolean());
  }

  /** Gives the focus to the first link that has this text, and scrolls to it. */
  void focus(String text) {
    eval("[...document.links].find(it => it.textContent === arguments[0]).focus()", text);
  }

  String focused() {
    return eval("document.activeElement.textContent").asText();
  }

  /** From now on just the requests for these patterns fail, as if their node were gone. */
  void block(String... urls) {
    devTools("Network.enable", Map.of());
    devTools("Network.setBlockedURLs", Map.of("urls", List.of(urls)));
  }

  /** The driver refuses a script while one document replaces another. */
  private static boolean holds(BooleanSupplier condition) {
    try {
      return condition.getAsBoolean();
    } catch (Refusal e) {
      return false;
    }
  }

  private void await(String what, BooleanSupplier condition) {
    try {
      Await.until(
          what,
          LIMIT,
          () -> {
            boolean holds = holds(condition);
            if (!holds) {
              Await.pause(BETWEEN_LOOKS);
            }
            return holds;
          });
    } catch (AssertionError late) {
      String shown = text().replace("\n", " | ");
      throw new AssertionError("the page lacks " + what + ": " + shown + "\n" + complaints(), late);
    }
  }

  /** What has come to the console since the last call. */
  List<String> complaints() {
    return post("/se/log", Map.of("type", "browser")).findValuesAsText("message");
  }

  /** Takes one only with {@code -Dpage.screenshots=true}: it is for people, and costs much. */
  public void screenshot(Path file) throws IOException {
    if (!Boolean.getBoolean("page.screenshots")) {
      return;
    }
    JsonNode image = devTools("Page.captureScreenshot", Map.of());
    Files.write(file, Base64.getDecoder().decode(image.path("data").asText()));
  }

  @Override
  public void close() {
    try {
      send(HttpRequest.newBuilder(URI.create(address)).DELETE());
    } finally {
      end();
    }
  }

  private void end() {
    driver.descendants().forEach(ProcessHandle::destroyForcibly);
    driver.destroyForcibly().onExit().join();
  }
}
