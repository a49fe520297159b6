package com.example.words;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.mapreduce.cluster.MapReduceNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes in the test's JVM. */
@Timeout(120)
class WordCounterTest {
  @RegisterExtension
  final TroupeCluster cluster = TroupeCluster.ofVoters(3).with(MapReduceNode::get);

  @Test
  void countsTheWordsOfAFile(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("text"), "To be, or not to be");

    List<String> counts =
        WordCounter.count(cluster.system("n1"), file).toCompletableFuture().join();

    assertEquals(List.of("be\t2", "not\t1", "or\t1", "to\t2"), counts);
  }
}
