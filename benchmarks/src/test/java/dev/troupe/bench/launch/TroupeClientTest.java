package dev.troupe.bench.launch;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.kryo.KryoCodec;
import org.junit.jupiter.api.Test;

class TroupeClientTest {

  /** This module has the command line's clients, and not the libraries that only a node needs. */
  @Test
  void itsMessagesNeedNoClassOfANode() {
    assertThat(KryoCodec.of(ConfigFactory.load("troupe-client.conf")).rows())
        .extracting(row -> row.type().getPackageName())
        .contains("dev.troupe.gfs", "dev.troupe.mapreduce");
  }

  @Test
  void norDoThoseOfTheMeasuredMembers() {
    assertThat(KryoCodec.of(ConfigFactory.defaultReference()).rows())
        .extracting(row -> row.type().getPackageName())
        .contains("dev.troupe.raft");
  }
}
