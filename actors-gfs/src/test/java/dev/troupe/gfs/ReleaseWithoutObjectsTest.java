package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.NamespacePath;
import dev.troupe.gfs.objects.ObjectClient;
import dev.troupe.gfs.objects.ObjectMetadata;
import dev.troupe.gfs.objects.ObjectStore;
import dev.troupe.gfs.protocol.ObjectMessage;
import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.net.Address;
import dev.troupe.net.NetKryo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

/** Masters and clients of release 0.3, which know no objects, beside these. */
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

  private final class ScriptedMaster implements ObjectClient.Calls {
    @Override
    public CompletionStage<Answer> ask(String path, BiFunction<Address, Long, MasterRequest> make) {
      MasterRequest request = make.apply(null, 1L);
      asked.add(request.getClass().getSimpleName());
      return CompletableFuture.completedFuture(
          request instanceof GfsMessage.Stat ? root : new GfsMessage.Done(1));
    }

    @Override
    public Sink<ByteString, CompletionStage<FileStatus>> draft(String path, long chunkSize) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<FileStatus> draft(String path, byte[] piece) {
      throw new UnsupportedOperationException();
    }
  }

  private static final FileStatus ROOT = Metadata.EMPTY.names().status(NamespacePath.of("/"));

  private final List<String> asked = new ArrayList<>();
  private final ObjectStore objects =
      new ObjectClient(null, null, new ScriptedMaster(), Duration.ZERO);
  private Answer root = new GfsMessage.Status(1, ROOT);

  private void deleteBucket() {
    objects.deleteBucket("/b").toCompletableFuture().join();
  }

  @Test
  void bothReleasesReadEachOthersStat() {
    KryoCodec codec = KryoCodec.of(new GfsKryo(), new NetKryo());
    KryoCodec former = KryoCodec.of(new FormerKryo(), new NetKryo());
    Stat stat = new Stat(null, 1, "/a", true);
    assertThat(former.fromBytes(codec.toBytes(new GfsMessage.Stat(null, 1, "/a", true, true))))
        .isEqualTo(stat);
    assertThat(codec.fromBytes(former.toBytes(stat)))
        .isEqualTo(new GfsMessage.Stat(null, 1, "/a", true, false));
  }

  @Test
  void aFormerMasterGetsNothingThatItCannotRead() {
    assertThatThrownBy(this::deleteBucket).hasMessageContaining("upgrade all nodes");
    assertThat(objects.exportMetadata("/").toCompletableFuture().join()).isEmpty();
    assertThat(asked).containsOnly("Stat");
  }

  @Test
  void theClientChecksUntilNoFormerMasterCanTakeOver() {
    root = new ObjectMessage.ObjectFound(1, ROOT, null, List.of());
    deleteBucket();
    root = new ObjectMessage.ObjectFound(1, ROOT, ObjectMetadata.NONE.pack(), List.of());
    deleteBucket();
    deleteBucket();
    assertThat(asked)
        .containsExactly("Stat", "DeleteObject", "Stat", "DeleteObject", "DeleteObject");
  }
}
