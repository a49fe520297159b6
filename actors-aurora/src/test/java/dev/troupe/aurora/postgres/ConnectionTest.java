package dev.troupe.aurora.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.port.EchoAurora;
import dev.troupe.aurora.port.Ports;
import dev.troupe.net.users.Users;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The order of messages, which drivers hide; and what damaged ones cost. */
class ConnectionTest {
  private static final int SEEDS = Integer.getInteger("frames.seeds", 1_500);

  private final EchoAurora aurora = new EchoAurora();
  private PortState shared;

  @BeforeEach
  void open() throws IOException {
    shared = PortState.of(aurora, new Users(), Ports.settings(""), () -> true);
  }

  private byte[] talk(byte[] sent, Random cuts) {
    EmbeddedChannel channel = new EmbeddedChannel();
    channel.pipeline().addLast(new Connection(channel, shared, true));
    for (int at = 0; at < sent.length && channel.isOpen(); ) {
      int length = Math.min(sent.length - at, 1 + cuts.nextInt(cuts.nextBoolean() ? 8 : 400));
      channel.writeInbound(Unpooled.copiedBuffer(sent, at, length));
      at += length;
    }
    channel.finish();
    ByteArrayOutputStream answers = new ByteArrayOutputStream();
    for (ByteBuf piece; (piece = channel.readOutbound()) != null; piece.release()) {
      answers.writeBytes(ByteBufUtil.getBytes(piece));
    }
    return answers.toByteArray();
  }

  private String answers(Frames frames) {
    return Frames.inShort(talk(frames.bytes(), new Random(1))).replaceFirst("^Z:I ?", "");
  }

  @Test
  void oneStatementBeforeSyncCommitsByItself() {
    assertThat(answers(Frames.login().execute("UPDATE t SET a = $2 - $1", "1", "2").sync()))
        .isEqualTo("1 2 C:UPDATE 1 Z:I");
    assertThat(aurora.calls).containsExactly("UPDATE t SET a = ?2 - ?1");
  }

  @Test
  void anErrorRollsBackAndSkipsAllUpToSync() {
    Frames frames =
        Frames.login().execute("INSERT 1").execute("INSERT fail").execute("INSERT 3").sync();

    assertThat(answers(frames.execute("INSERT 4").sync()))
        .isEqualTo("1 2 C:INSERT 0 1 1 2 E:23505 Z:I 1 2 C:INSERT 0 1 Z:I");
    assertThat(aurora.calls)
        .containsExactly("BEGIN IMMEDIATE", "INSERT 1", "INSERT fail", "ROLLBACK", "INSERT 4");
  }

  @Test
  void aFailedTransactionTakesNothingButItsEnd() {
    Frames frames = Frames.login().query("BEGIN; DELETE fail").query("SELECT 1").query("COMMIT");

    assertThat(answers(frames.query("COMMIT").query(" ; -- nothing")))
        .isEqualTo("C:BEGIN E:23505 Z:E E:25P02 Z:E C:ROLLBACK Z:I N:25P01 C:COMMIT Z:I I Z:I");
    assertThat(aurora.calls).containsExactly("BEGIN", "DELETE fail", "ROLLBACK");
  }

  @Test
  void behindItsFailedBeginPsqlCommitsNothing() {
    aurora.failing = "BEGIN IMMEDIATE";
    Frames psql = new Frames().add('\0', Startup.VERSION_3, "application_name", "psql", "");

    assertThat(answers(psql.query("BEGIN IMMEDIATE").query("DELETE 1").query("COMMIT")))
        .isEqualTo("E:23505 Z:E E:25P02 Z:E C:ROLLBACK Z:I");
    assertThat(aurora.calls).containsExactly("BEGIN IMMEDIATE");
    assertThat(answers(Frames.login().query("BEGIN IMMEDIATE"))).isEqualTo("E:23505 Z:I");
  }

  @Test
  void behindItsMisspelledBeginPsqlCommitsNothing() {
    Frames psql = new Frames().add('\0', Startup.VERSION_3, "application_name", "psql", "");

    assertThat(answers(psql.query("BEGIN TRAN").query("DELETE 1").query("ROLLBACK")))
        .isEqualTo("E:42601 Z:E E:25P02 Z:E C:ROLLBACK Z:I");
    assertThat(aurora.calls).isEmpty();
  }

  @Test
  void aPortalGivesItsRowsInPartsAndEndsWithItsTransaction() {
    Frames frames = Frames.login().bind("SELECT $1, $2, $3", "a", "b", "c");
    frames.add('D', 'P', "").add('H').add('E', "", 2).add('H').add('E', "", 2).sync();

    assertThat(answers(frames.add('E', "", 2).sync()))
        .isEqualTo("1 2 T D D s D C:SELECT 1 Z:I E:34000 Z:I");
  }

  @Test
  void theRestOfAFailedCopyIsPassedOver() {
    Frames frames = Frames.login().query("COPY t (a) FROM STDIN");
    frames.add('d', (Object) "1\t2\n".getBytes(UTF_8)).add('d', "more").add('c').query("SELECT 1");

    assertThat(answers(frames)).isEqualTo("G E:22P04 Z:I T C:SELECT 0 Z:I");
    assertThat(aurora.calls).containsExactly("BEGIN IMMEDIATE", "ROLLBACK", "SELECT 1");
  }

  @Test
  void textThatIsNoUtf8IsRefusedAndTheConnectionStays() {
    Frames frames = Frames.login().add('Q', new byte[] {'a', (byte) 0xE9}, "").query("SELECT 1");

    assertThat(answers(frames)).isEqualTo("E:22021 Z:I T C:SELECT 0 Z:I");
  }

  @Test
  void aNewerClientIsToldTheVersionAndABrowserIsTurnedAway() {
    assertThat(answers(new Frames().add('\0', Startup.VERSION_3 + 2, "user", "u", "")))
        .isEqualTo("v Z:I");
    byte[] post = "POST / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(UTF_8);
    assertThat(Frames.inShort(talk(post, new Random(1)))).isEqualTo("E:08P01");
  }

  private static Frames allKinds() {
    // The echo mixes a blob with other values in one column, which only psql gets.
    Frames frames =
        new Frames().add('\0', Startup.VERSION_3, "user", "u", "application_name", "psql", "");
    frames.query("SET application_name = 'a'; SHOW TIME ZONE; SELECT 1");
    frames.add('P', "s", "SELECT $1, $2, $3, $4", (short) 4, 20, 1700, 17, 2950).add('D', 'S', "s");
    short[] numeric = {2, 0, 0, 1, 12, 5000};
    frames.add(
        'B',
        "p",
        "s",
        (short) 4,
        (short) 1,
        (short) 1,
        (short) 0,
        (short) 1,
        (short) 4,
        8,
        0,
        7,
        12,
        numeric[0],
        numeric[1],
        numeric[2],
        numeric[3],
        numeric[4],
        numeric[5],
        6,
        "a\\\\101".getBytes(UTF_8),
        16,
        new byte[16],
        (short) 1,
        (short) 1);
    frames.add('D', 'P', "p").add('E', "p", 1).add('E', "p", 0).add('C', 'P', "p").sync();
    frames.query("BEGIN READ WRITE; DROP TABLE IF EXISTS a, b; TRUNCATE a; VACUUM ANALYZE a");
    frames.execute("COPY t (a) FROM STDIN WITH (FORMAT csv, HEADER, NULL 'x')").sync();
    frames.add('d', (Object) "a\r\n\"b\"\"\n\"\n".getBytes(UTF_8)).add('c').sync();
    frames.query("COPY t FROM STDIN").add('d', (Object) "\\x41\\101\\t\n".getBytes(UTF_8)).add('c');
    return frames.execute("INSERT fail").sync().query("ROLLBACK TO s; END; DEALLOCATE s").add('X');
  }

  @Test
  void theAnswersDoNotDependOnHowTheBytesArrive() {
    for (int seed = 0; seed < 100; seed++) {
      assertThat(Frames.inShort(talk(allKinds().bytes(), new Random(seed))))
          .as("seed %s", seed)
          .isEqualTo(
              "Z:I C:SET T D C:SHOW T C:SELECT 0 Z:I 1 t T 2 T D s D D D C:SELECT 3 3 Z:I"
                  + " C:BEGIN C:DROP TABLE C:TRUNCATE TABLE C:VACUUM Z:T 1 2 G C:COPY 1 Z:T"
                  + " G C:COPY 1 Z:T 1 2 E:23505 Z:E C:ROLLBACK C:COMMIT C:DEALLOCATE Z:I");
    }
  }

  @Test
  @Tag("slow")
  void damagedFramesGetWholeAnswersAndLeaveNothingBehind() {
    byte[] whole = allKinds().bytes();
    int fatal = 0;
    try (Ports.Surprises surprises = new Ports.Surprises()) {
      for (int seed = 0; seed < SEEDS; seed++) {
        Random random = new Random(seed);
        String answers = Frames.inShort(talk(Ports.damaged(whole, random), random));

        fatal += answers.endsWith("E:08P01") ? 1 : 0;
        assertThat(surprises.all()).as("seed %s", seed).isEmpty();
        assertThat(aurora.open).as("seed %s", seed).hasValue(0);
        assertThat(shared.sessions()).as("seed %s", seed).isEmpty();
        assertThat(shared.budget().bytes()).as("seed %s", seed).isZero();
        aurora.calls.clear();
      }
    }
    assertThat(fatal).isBetween(SEEDS / 10, SEEDS * 9 / 10);
  }
}
