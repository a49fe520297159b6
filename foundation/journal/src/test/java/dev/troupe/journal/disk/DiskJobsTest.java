package dev.troupe.journal.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the end of an ActorSystem does to its jobs. */
class DiskJobsTest {
  @Test
  void aJobThatHasNotBegunByThenNeverDoes() {
    List<Runnable> queue = new ArrayList<>();
    List<String> done = new ArrayList<>();
    DiskJobs jobs = new DiskJobs(queue::add);
    jobs.execute(() -> done.add("early"));
    jobs.execute(() -> done.add("late"));
    queue.get(0).run();
    jobs.terminate();
    queue.get(1).run();
    assertThat(done).containsExactly("early");
  }
}
