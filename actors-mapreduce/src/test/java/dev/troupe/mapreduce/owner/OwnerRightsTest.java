package dev.troupe.mapreduce.owner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.rights.PathRights.Use;
import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import dev.troupe.net.users.Users;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the paths that a user's commands and jobs may use. */
class OwnerRightsTest {

  private static final String ID = "-0123456789abcdef";

  private final Users users = new Users();

  OwnerRightsTest() {
    Right jobs = Right.parse("mapreduce", true);
    users.update(
        List.of(
            User.of(
                "ann",
                "a",
                jobs,
                Right.parse("gfs:/home/ann", true),
                Right.parse("gfs:/pub", false)),
            User.of("all", "b", jobs, Right.parse("gfs", true))));
  }

  @ParameterizedTest
  @CsvSource({
    "ann, WRITE, /home/ann/a/, true",
    "ann, WRITE, /home/anna, false",
    "ann, READ, /home/ann/../bob, false",
    "ann, READ, /pub/a, true",
    "ann, WRITE, /pub/a, false",
    "ann, SEE, /home, true",
    "ann, READ, /home, false",
    "ann, MAKE_FOLDER, /home, true",
    "ann, DELETE, /home, false",
    "ann, SEE, /home/bob, false",
    "ann, SEE, /home/_delta_log, true",
    "ann, READ, /home/_delta_log, false",
    "ann, SEE, /home/bob/_delta_log, false",
    "ann, READ, /.mapreduce, false",
    "ann, WRITE, /.mapreduce/ann__x#/job.jar, true",
    "ann, WRITE, /.mapreduce/ann__x#/side-files/words, true",
    "ann, WRITE, /.mapreduce/ann__x#/files-1, false",
    "ann, WRITE, /.mapreduce/ann__x#, false",
    "ann, DELETE, /.mapreduce/ann__x#, true",
    "ann, WRITE, /.mapreduce/_temporary-ann__x#/step-1, true",
    "ann, READ, /.mapreduce/_temporary-ann___x#/step-1, false",
    "ann, READ, /.mapreduce/all__x#/job.jar, false",
    "ann, READ, /.mapreduce/x#/job.jar, false",
    "all, WRITE, /.mapreduce/x#/job.jar, false",
    "all, WRITE, /.mapreduce, false",
    "all, WRITE, //.mapreduce/x#/job.jar, false",
    "all, ADMINISTER, /, false"
  })
  void aUsersOwnCode(String user, Use use, String path, boolean allowed) {
    var rights = new OwnerRights(users.named(user), Optional.empty());
    assertThat(rights.refusal(use, path.replace("#", ID)).isEmpty()).isEqualTo(allowed);
  }

  @Test
  void thePlannerWritesAllOfOneJobsFolder() {
    var rights = new OwnerRights(users.named("ann"), Optional.of("ann__x" + ID));
    assertThat(rights.allows(Use.WRITE, "/.mapreduce/ann__x" + ID + "/files-1")).isTrue();
    assertThat(rights.allows(Use.WRITE, "/.mapreduce/ann__y" + ID + "/files-1")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "a.b___x#, a.b_",
    "ann__x#-step-3, ann",
    "ann__x#-step--3, ann",
    "ann__x#-step-2000000000, ann",
    "x#,",
    "ann__nightly,"
  })
  void anIdNamesItsOwner(String id, String owner) {
    assertThat(JobOwner.of(id.replace("#", ID))).isEqualTo(Optional.ofNullable(owner));
  }
}
