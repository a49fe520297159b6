package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.net.Address;
import dev.troupe.net.NetKryo;
import org.junit.jupiter.api.Test;

/** The clients of release 0.3, which know no objects. */
class ReleaseWithoutObjectsTest {
  @Growing
  record Stat(Address replyTo, long id, String path, boolean wantsPlaces) {}

  private static final class FormerKryo implements KryoModule {
    @Override
    public int firstId() {
      return 300;
    }

    @Override
    public int lastId() {
      return 379;
    }

    @Override
    public void register(KryoTable table) {
      table.add(312, Stat.class);
    }
  }

  @Test
  void aMasterReadsTheirStat() {
    KryoCodec codec = KryoCodec.of(new GfsKryo(), new NetKryo());
    KryoCodec former = KryoCodec.of(new FormerKryo(), new NetKryo());
    Stat stat = new Stat(null, 1, "/a", true);
    assertThat(codec.fromBytes(former.toBytes(stat)))
        .isEqualTo(new GfsMessage.Stat(null, 1, "/a", true, false));
  }
}
