package dev.troupe.company.wholenode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.faults.Trio;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsActors;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.net.Address;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Writes small files, which are also the input of the last word count. */
final class GfsWorkload implements Filler {
  static final String TEXTS = "/texts";

  private final Nodes nodes;
  private ActorSystem<Void> system;
  private Gfs client;

  GfsWorkload(Nodes nodes) {
    this.nodes = nodes;
  }

  @Override
  public String name() {
    return "gfs";
  }

  synchronized Gfs client() {
    if (client == null) {
      system = Nodes.application("files");
      List<Address> servers = Trio.ALL.stream().map(this::chunkServer).toList();
      client = Gfs.connect(system, DataLane.open(system, LaneSettings.client("files")), servers);
    }
    return client;
  }

  private Address chunkServer(int node) {
    return new Address(
        "n" + (node + 1), "127.0.0.1", nodes.port(node, "data"), GfsActors.CHUNK_SERVER);
  }

  static <T> T await(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(Trio.LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  @Override
  public void write(int number) throws Exception {
    await(client().writeString(TEXTS + "/" + number, Workload.text(number)));
  }

  @Override
  public void check(List<Integer> acknowledged) throws Exception {
    for (int number : acknowledged) {
      assertThat(await(client().readString(TEXTS + "/" + number)))
          .as("GFS file %s", number)
          .isEqualTo(Workload.text(number));
    }
  }

  /** The numbers of all files, with those whose acknowledgement was lost. */
  List<Integer> present() throws Exception {
    return await(client().list(TEXTS)).stream()
        .map(file -> file.path().substring(TEXTS.length() + 1))
        .filter(name -> name.matches("[0-9]+"))
        .map(Integer::valueOf)
        .toList();
  }

  @Override
  public OptionalInt startsAt() {
    return OptionalInt.empty();
  }

  @Override
  public void fill(int piece) throws Exception {
    ByteString bytes = ByteString.fromArrayUnsafe(Filler.noise(piece, 1 << 20));
    await(
        Source.repeat(bytes)
            .take(32)
            .runWith(client().write("/fill/" + piece, WriteOptions.replace()), system));
  }

  @Override
  public String refusal() {
    return "room";
  }

  @Override
  public void free(int pieces) throws IOException {
    nodes.troupe("gfs", "rm", "-r", "/fill");
    nodes.troupe("gfs", "purge", "/fill");
  }

  @Override
  public synchronized void disconnect() {
    if (client != null) {
      client.close();
      system.terminate();
      client = null;
    }
  }
}
