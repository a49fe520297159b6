package dev.troupe.app.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.place.Place;
import dev.troupe.app.users.Credential;
import dev.troupe.net.users.Users;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The list of users on running nodes. */
@Tag("slow")
@Timeout(300)
@Tag("users")
@Tag("cluster")
class UsersNodeTest {
  @TempDir Path data;
  private NodesInThisJvm nodes;
  private Commands troupe;

  private void up(int count, String roles) {
    NodesInThisJvm.configure(data, "troupe.node.roles = [" + roles + "]");
    up(NodesInThisJvm.prepare(data, count, AllServices::start));
  }

  private void up(NodesInThisJvm prepared) {
    nodes = prepared;
    nodes.up();
    nodes.remember();
    troupe = new Commands(data);
  }

  @AfterEach
  void down() throws Exception {
    nodes.stop();
  }

  @Test
  void routesCommandsAndBackupsFollowTheList() throws Exception {
    up(1, "store, gfs, zookeeper");
    assertThat(status("POST /users/change")).isEqualTo(403);
    assertThat(status("GET /page/panels")).isEqualTo(200);
    assertThat(troupe.run(2, "users", "add", "x", "--write", "tx")).contains("--admin");
    assertThat(troupe.run(2, "users", "add", "x", "--read", "store:/a")).contains("folders");
    Credential admin = secret("add root --admin");
    Credential reader = secret("add ann --read zookeeper,gfs:/ann");

    for (String route :
        new String[] {"POST /members", "POST /shards", "POST /users/list", "GET /commands/snap"}) {
      assertThat(status(route)).as(route).isEqualTo(401);
      assertThat(status(route, basic(reader))).as(route).isEqualTo(403);
      assertThat(status(route, basic(admin))).as(route).isNotIn(401, 403);
    }
    for (String route :
        new String[] {"GET /", "GET /page/cluster/nodes", "GET /tree", "GET /commands/ruok"}) {
      assertThat(status(route)).as(route).isEqualTo(401);
      assertThat(status(route, "Authorization", "Bearer " + reader.secret()))
          .as(route)
          .isEqualTo(200);
    }
    assertThat(status("GET /", basic(new Credential("root", reader.secret())))).isEqualTo(401);
    assertThat(status("GET /page/files/path?path=/")).isEqualTo(401);
    assertThat(status("GET /page/files/path?path=/", basic(reader))).isEqualTo(200);
    assertThat(status("GET /page/files/path?path=/bob", basic(reader))).isEqualTo(400);
    assertThat(status("GET /metrics")).isEqualTo(200);
    troupe.run(0, "kv", "put", "a", "b");
    troupe.run(0, "zk", "ls", "/");

    Credential renewed = secret("new-secret ann");
    assertThat(status("GET /", basic(reader))).isEqualTo(200);
    Path file = Files.writeString(data.resolve("ann.user"), renewed.text());
    String[] key = troupe.run(0, "users", "s3-key", file.toString()).split("[=\n]", -1);
    assertThat(users(0).byAccessKey(key[1]).orElseThrow().key().secret()).isEqualTo(key[3]);
    troupe.run(0, "users", "drop-old-secret", "ann");
    assertThat(status("GET /", basic(reader))).isEqualTo(401);

    String backup = data.resolve("backup").toString();
    assertThat(troupe.run(0, "backup", "--all", backup)).contains("2 users");
    troupe.run(0, "users", "remove", "ann");
    assertThat(status("GET /", basic(renewed))).isEqualTo(401);
    assertThat(troupe.run(0, "restore", backup, "--only", "users"))
        .contains("left out: user ann (was removed");
    assertThat(status("GET /", basic(renewed))).isEqualTo(401);
    troupe.run(0, "users", "remove", "root", "--open");
    assertThat(status("GET /")).isEqualTo(200);

    nodes.stop();
    wipe(0);
    up(nodes);
    assertThat(troupe.run(0, "restore", backup, "--only", "users"))
        .contains("user root: added with --admin");
    assertThat(status("GET /")).isEqualTo(401);
    assertThat(status("GET /tree", basic(renewed))).isEqualTo(200);
    assertThat(troupe.run(0, "users", "list", "--json")).contains("[\"zookeeper\",\"gfs:/ann\"]");
  }

  @Test
  @Tag("soak")
  void newRightsAndKeysHoldAtOnce() throws Exception {
    up(1, "store, gfs, craq, vm");
    String[] ann = basic(secret("add ann --read store"));
    List<String> reads = List.of("POST /vm/list", "GET /chains", "GET /items");
    List<String> writes = List.of("POST /vm/rm", "POST /items");
    assertRefused(reads, ann, true);
    troupe.run(0, "users", "set", "ann", "--read", "craq,vm");
    assertRefused(reads, ann, false);
    assertRefused(writes, ann, true);
    troupe.run(0, "users", "set", "ann", "--write", "craq,vm");
    assertRefused(writes, ann, false);
    assertRefused(List.of("POST /chains/abandon-lost"), ann, true);

    Path key =
        Files.writeString(
            data.resolve("ann.pub"),
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOZ+x8iSFkfL1qbQjIQ/cxDl2sqL1QK/7itdlZaq5TEP ann\n");
    String fingerprint = "SHA256:jDfXqGVJ5BknvDgmIZUUGnJR+Y/SiOzgzNYY3CD6/9M"; // by ssh-keygen -l
    troupe.run(0, "users", "set-keys", "ann", key.toString());
    assertThat(users(0).bySshKey("ann", fingerprint).orElseThrow().mayWrite("vm")).isTrue();
    troupe.run(0, "users", "set-keys", "ann", "none");
    assertThat(users(0).bySshKey("ann", fingerprint)).isEmpty();
  }

  private void assertRefused(List<String> routes, String[] user, boolean refused) throws Exception {
    for (String route : routes) {
      assertThat(status(route, user))
          .as(route)
          .isNotIn(401, 404)
          .matches(it -> (it == 403) == refused);
    }
  }

  @Test
  void aNodeKeepsItsUsersWithoutAMajorityAndStaysClosedWithoutItsJournal() throws Exception {
    up(2, "store");
    Credential ann = secret("add ann --write store");
    assertThat(users(0).byToken(ann.secret())).isPresent();
    assertThat(users(1).byToken(ann.secret())).isPresent();

    nodes.stop();
    Path upgraded = nodes.places().get(1).data().resolve("users.new-journal");
    Files.delete(upgraded);
    nodes.start(1);
    Await.until(() -> users(1).byToken(ann.secret()).isPresent());
    assertThat(upgraded).as("the mark beside an existing journal").doesNotExist();
    nodes.stop(1);
    lose(0, "journal", "snapshots");
    nodes.start(0);
    assertThat(users(0).areRequired()).isTrue();
    assertThat(status("GET /")).isEqualTo(503);
  }

  @Test
  @Tag("soak")
  void theGroupFollowsTheMembersAndOutlivesALostDisk() throws Exception {
    up(3, "store");
    Credential ann = secret("add ann --admin");
    nodes.stop(2);
    wipe(2);
    nodes.start(2);
    awaitClosed(2, ann);
    Await.until(() -> group(2).path("ready").asBoolean());

    Place added = nodes.join();
    awaitClosed(3, ann);
    troupe.run(
        0,
        "members",
        "add",
        "n4",
        "127.0.0.1:" + Commands.get(added, "/status").at("/ports/cluster"));
    Await.until(() -> group(1).path("voters").has("n4"));
    troupe.run(0, "members", "remove", "n1");
    Await.until(() -> !group(1).path("voters").has("n1"));
    nodes.stop(0);
    assertThat(users(3).byToken(secret("add bob --admin").secret())).isPresent();
  }

  @Test
  @Tag("soak")
  void theSurvivorOfALostMajorityBringsTheUsersBack() throws Exception {
    up(3, "store");
    Credential ann = secret("add ann --admin");
    nodes.stop();
    wipe(1);
    wipe(2);
    List.of(0, 1, 2).forEach(nodes::start);
    Await.until(() -> group(1).has("ready") && group(2).has("ready"));
    assertThat(users(1).areKnown()).isFalse();

    nodes.stop(0);
    NodesInThisJvm.configure(
        data, "troupe.node.roles = [store], troupe.raft.membership.trust-unknown-storage = on");
    nodes.start(0);
    awaitClosed(1, ann);
    awaitClosed(2, ann);
    secret("add bob --admin");
  }

  @Test
  @Tag("soak")
  void aClusterWithoutTheStoreTellsItsNodeWithoutAVote() throws Exception {
    NodesInThisJvm.configure(data, "troupe.node.roles = [gfs]");
    up(NodesInThisJvm.prepare(data, 1, 1));
    Credential ann = secret("add ann --admin");
    assertThat(users(1).byToken(ann.secret())).isPresent();
    nodes.stop(1);
    wipe(1);
    nodes.start(1);
    awaitClosed(1, ann);
  }

  @Test
  @Tag("soak")
  void aSeedFileFoundsTheGroupAndBringsNoRemovedUserBack() throws Exception {
    Credential first = Credential.draw("admin");
    Path seed = Files.writeString(data.resolve("users.seed"), first.seed());
    NodesInThisJvm.configure(
        data,
        "troupe { node.roles = [store], clients.login-required = on, users.seed-file = \"%s\" }"
            .formatted(seed));
    up(NodesInThisJvm.prepare(data, 3, AllServices::start));
    assertThat(users(2).byToken(first.secret())).isPresent();
    secret("add ann --admin");
    troupe.run(0, "users", "remove", "admin");
    nodes.stop(2);
    wipe(2);
    nodes.start(2);
    Await.until(() -> users(2).areKnown());
    assertThat(users(2).byToken(first.secret())).isEmpty();
  }

  /** Waits until the node knows the user, and checks that it is never open meanwhile. */
  private void awaitClosed(int node, Credential user) {
    Await.until(
        () -> {
          assertThat(users(node).areRequired()).isTrue();
          return users(node).byToken(user.secret()).isPresent();
        });
  }

  private JsonNode group(int node) {
    Await.until(() -> nodes.anySystem(node).isPresent());
    return Commands.get(nodes.places().get(node), "/status").at("/services/users");
  }

  private void wipe(int node) throws IOException {
    lose(
        node,
        nodes.places().get(node).data().toFile().list((in, name) -> !name.equals("node.conf")));
  }

  private void lose(int node, String... names) throws IOException {
    Path away = Files.createTempDirectory(data, "lost");
    for (String name : names) {
      Path file = nodes.places().get(node).data().resolve(name);
      if (Files.exists(file)) {
        Files.move(file, away.resolve(name));
      }
    }
  }

  @Test
  @Tag("soak")
  void theFirstUserNeedsAllNodesAndLaterChangesAMajority() throws Exception {
    up(3, "store");
    nodes.stop(2);
    assertThat(troupe.run(3, "users", "add", "ann", "--admin"))
        .contains("needs every node, but n3");
    nodes.start(2);
    nodes.awaitReady(2, 1);
    Credential ann = secret("add ann --admin");
    secret("add bob --admin");

    nodes.stop(2);
    assertThat(troupe.run(0, "users", "remove", "ann")).contains("n3 does not answer");
    nodes.stop(1);
    assertThat(troupe.run(3, "users", "add", "eve", "--admin")).contains("nothing was changed");
    nodes.start(2);
    assertThat(users(2).areRequired()).isTrue();
    Await.until(() -> users(2).areKnown() && users(2).byToken(ann.secret()).isEmpty());
  }

  private Users users(int node) {
    Await.until(() -> nodes.anySystem(node).isPresent());
    return Users.get(nodes.system(node));
  }

  private Credential secret(String command) {
    String said = troupe.run(0, ("users " + command).split(" ", -1));
    return said.lines().reduce((first, last) -> last).flatMap(Credential::parse).orElseThrow();
  }

  private static String[] basic(Credential user) {
    return new String[] {
      "Authorization", "Basic " + Base64.getEncoder().encodeToString(user.text().getBytes(UTF_8))
    };
  }

  private int status(String route, String... headers) throws Exception {
    Place node = nodes.places().get(0);
    String[] parts = route.split(" ", 2);
    return Commands.send(node, parts[0], parts[1], headers).statusCode();
  }
}
