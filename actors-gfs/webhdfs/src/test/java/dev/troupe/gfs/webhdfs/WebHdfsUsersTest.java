package dev.troupe.gfs.webhdfs;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.gfs.Requester;
import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import dev.troupe.net.users.Users;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.Trash;
import org.apache.hadoop.security.AccessControlException;
import org.apache.hadoop.security.UserGroupInformation;
import org.apache.hadoop.security.token.Token;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hadoop's client and plain HTTP as one of the cluster's users. */
@Tag("slow")
@Timeout(120)
@Tag("cluster")
class WebHdfsUsersTest {
  private static final User ROOT = User.administrator("root", "roots");
  private static final User ANN =
      User.of("ann", "anns", Right.parse("gfs:/home/ann", true), Right.parse("gfs:/public", false));
  private static final String AS_ANN = "Authorization: Bearer anns";

  private static Nodes nodes;
  private static WebHdfsServer port;

  @BeforeAll
  static void start() throws IOException {
    nodes = new Nodes(1);
    port = nodes.port(0);
    for (String folder : List.of("/home/ann", "/home/anna", "/public")) {
      await(nodes.gfs().writeString(folder + "/f", folder));
    }
    assertThat(Wire.ask(port, "PUT /home?op=CREATESNAPSHOT&snapshotname=s").status())
        .isEqualTo(200);
  }

  @BeforeEach
  void addUsers() {
    Users.get(nodes.system()).update(List.of(ROOT, ANN));
  }

  @AfterAll
  static void stop() {
    nodes.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /home/anna/f?op=OPEN&data=true&user.name=root&doas=root",
        "GET /home/anna/missing?op=GETFILESTATUS",
        "GET /home?op=LISTSTATUS",
        "GET /home?op=GETCONTENTSUMMARY",
        "GET /home/.snapshot/s/anna/f?op=OPEN",
        "GET /.snapshots/home/.snapshot/s/anna/f?op=OPEN",
        "GET /public/f?op=CHECKACCESS&fsaction=rw-",
        "PUT /home?op=CREATESNAPSHOT",
        "PUT /public?op=CREATESNAPSHOT",
        "DELETE /home?op=DELETESNAPSHOT&snapshotname=s",
        "PUT /home/ann/f?op=RENAME&destination=/home",
        "PUT /home/ann/f?op=RENAME&destination=/user/root/.Trash/f&renameoptions=TO_TRASH",
        "PUT /public/f?op=RENAME&destination=/home/ann/g",
        "POST /home/ann/f?op=CONCAT&sources=/public/f",
        "PUT /public/new?op=CREATE&data=true",
        "DELETE /home?op=DELETE&recursive=true"
      })
  void aConfinedUserIsDenied(String request) throws IOException {
    Wire.Answer answer = Wire.ask(port, request, AS_ANN);
    assertThat(answer.error()).isEqualTo("403 AccessControlException");
    assertThat(answer.body()).contains("ann may not");
  }

  @Test
  void neitherDotsNorAFilesNumberLeadOut() throws IOException {
    assertThat(Wire.ask(port, "GET /home/ann/%2e%2e/anna/f?op=OPEN", AS_ANN).status())
        .isEqualTo(400);
    long other = await(nodes.gfs().stat("/public/f")).fileId();
    assertThat(
            Wire.ask(port, "POST /home/ann/f?op=APPEND&data=true&fileid=" + other, AS_ANN).error())
        .isEqualTo("403 AccessControlException");
  }

  @Test
  void onlyAnAdministratorWritesWhereJobsHaveTheirCode() throws IOException {
    Users.get(nodes.system())
        .update(List.of(ROOT, User.of("ann", "anns", Right.parse("gfs", true))));
    String request = "PUT /.mapreduce/sort-1?op=MKDIRS";
    assertThat(Wire.ask(port, request, AS_ANN).status()).isEqualTo(403);
    assertThat(Wire.ask(port, request, "Authorization: Bearer roots").status()).isEqualTo(200);
  }

  @Test
  void aModeHoldsForTheLoginWhateverNameItClaims() throws IOException {
    Right team = Right.parse("gfs:/team", true);
    Users.get(nodes.system())
        .update(List.of(ROOT, User.of("ann", "anns", team), User.of("bob", "bobs", team)));
    String steps =
        """
        anns 201 PUT /team/own/f?op=CREATE&data=true&permission=660
        anns 201 PUT /team/free?op=CREATE&data=true
        bobs 403 GET /team/own/f?op=OPEN&user.name=ann
        bobs 403 POST /team/free?op=CONCAT&sources=/team/own/f
        bobs 403 PUT /team/own/f?op=SETOWNER&owner=bob
        anns 403 PUT /team/own/f?op=SETOWNER&owner=bob
        bobs 200 POST /team/free?op=APPEND&data=true
        roots 200 GET /team/own/f?op=OPEN&data=true&user.name=bob
        anns 201 PUT /team/own/in/g?op=CREATE&data=true
        anns 200 PUT /team/own?op=SETPERMISSION&permission=700
        anns 200 PUT /team/own/in?op=CREATESNAPSHOT&snapshotname=s
        bobs 403 DELETE /team?op=DELETE&recursive=true
        bobs 200 PUT /team/own?op=RENAME&destination=/team/moved
        bobs 403 GET /team/own/in/.snapshot/s/g?op=OPEN&data=true
        bobs 403 DELETE /team/own/in?op=DELETESNAPSHOT&snapshotname=s
        anns 200 GET /team/own/in/.snapshot/s/g?op=OPEN&data=true
        roots 200 PUT /team/moved?op=SETOWNER&owner=bob
        bobs 200 GET /team/moved/in/g?op=OPEN&data=true
        """;
    for (String step : steps.lines().toList()) {
      String[] words = step.split(" ", 3);
      Wire.Answer answer = Wire.ask(port, words[2], "Authorization: Bearer " + words[0]);
      assertThat(answer.status()).as("%s: %s", step, answer.body()).hasToString(words[1]);
    }
  }

  @Test
  void usersOfOneClientWriteAtTheSameTime() {
    List<String> users = List.of("ann", "bob");
    var uploads =
        users.stream()
            .map(
                user ->
                    nodes
                        .gfs()
                        .onBehalfOf(new Requester(user, true, 0600))
                        .writeString("/both/" + user, user))
            .toList();
    assertThat(uploads.stream().map(upload -> await(upload).attributes().owner())).isEqualTo(users);
    assertThat(users.stream().map(user -> await(nodes.gfs().readString("/both/" + user))))
        .isEqualTo(users);
  }

  @Test
  void aStrangerIsRefused() throws IOException {
    String list = "GET /?op=LISTSTATUS&user.name=root";
    assertThat(Wire.ask(port, list).status()).isEqualTo(401);
    assertThat(Wire.ask(port, list, "Authorization: Bearer wrong").status()).isEqualTo(401);
    assertThat(Wire.ask(port, list, "Authorization: Bearer roots").status()).isEqualTo(200);
  }

  @Test
  void aRemovalEndsAnUpload() throws IOException {
    try (Wire upload = new Wire(port)) {
      upload.send(
          Wire.head(
              "PUT /home/ann/half?op=CREATE&data=true",
              AS_ANN,
              "Content-Length: 9",
              "Expect: 100-continue"));
      assertThat(upload.answerHead().status()).isEqualTo(100);
      Users.get(nodes.system()).update(List.of(ROOT));
      assertThat(upload.drain()).isZero();
    }
  }

  @Test
  void hadoopWorksWithinTheRightsUntilTheUsersRemoval() throws IOException {
    var token = new Token<>();
    token.decodeFromUrlString(
        Wire.ask(port, "GET /?op=GETDELEGATIONTOKEN&service=127.0.0.1:" + port.port(), AS_ANN)
            .json()
            .at("/Token/urlString")
            .asText());
    UserGroupInformation ann = UserGroupInformation.createRemoteUser("any");
    ann.addToken(token);
    FileSystem files =
        HadoopClients.of(HadoopClients.uri(port), ann, Map.of("fs.trash.interval", "60"));
    Path own = new Path("/home/ann/d/new");
    files.create(own).close();
    assertThat(files.getFileStatus(own).getOwner()).isEqualTo("ann");
    assertThat(files.listStatus(files.createSnapshot(own.getParent()))).hasSize(1);
    assertThat(new Trash(files, files.getConf()).moveToTrash(own)).isTrue();
    assertThat(files.exists(new Path("/home/ann/.Trash/ann/Current" + own))).isTrue();

    Path shared = new Path("/public/f");
    assertThat(files.open(shared)).hasContent("/public");
    assertThatThrownBy(() -> files.delete(shared, false))
        .isInstanceOf(AccessControlException.class);
    Users.get(nodes.system()).update(List.of(ROOT));
    assertThatThrownBy(() -> files.getFileStatus(shared))
        .isInstanceOf(AccessControlException.class);
  }
}
