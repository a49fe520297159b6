package dev.troupe.bench.gfs;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.mapreduce.MapReduceConnection;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.bench.launch.AtExit;
import dev.troupe.bench.launch.Nodes;
import dev.troupe.gfs.ClientSettings;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsClientWorld;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.net.NodeClock;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.zip.CRC32C;
import org.HdrHistogram.Histogram;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Files in GFS, by its own client. */
final class GfsFiles implements MeasuredFiles {

  /** As much as {@code ./troupe gfs put} takes from a disk at once. */
  private static final int PIECE = 256 << 10;

  private final Nodes nodes;
  private final AtExit nodesEnd;
  private final KnownCluster cluster;
  private final List<GfsConnection> clients = new ArrayList<>();

  /** A twin of each client that reads through sockets, as on another machine. */
  private final List<Gfs> remote = new ArrayList<>();

  private final Gfs gfs;
  private final ActorSystem<?> system;

  private GfsFiles(Nodes nodes, AtExit nodesEnd) throws IOException {
    this.nodes = nodes;
    this.nodesEnd = nodesEnd;
    this.cluster = nodes.cluster();
    clients.add(MapReduceConnection.open(cluster).files());
    this.gfs = clients.get(0).gfs();
    this.system = clients.get(0).system();
  }

  /** Starts three nodes, which end with their first client, and at the latest with this JVM. */
  private static GfsFiles start(Nodes nodes) throws IOException, InterruptedException {
    AtExit end = AtExit.of(nodes::close);
    try {
      nodes.start(3);
      return new GfsFiles(nodes, end);
    } catch (IOException | InterruptedException | RuntimeException e) {
      end.close();
      throw e;
    }
  }

  static GfsFiles start(Nodes nodes, int clients) throws IOException, InterruptedException {
    GfsFiles files = start(nodes);
    try {
      while (files.clients.size() < clients) {
        files.clients.add(GfsConnection.open(files.cluster));
      }
      files.clients.forEach(own -> files.remote.add(remoteTwin(own)));
    } catch (RuntimeException e) {
      files.close();
      throw e;
    }
    return files;
  }

  private static Gfs remoteTwin(GfsConnection own) {
    Config config =
        ConfigFactory.parseString("troupe.gfs.client.local-reads = off")
            .withFallback(own.system().settings().config());
    return Gfs.connect(
        own.system(),
        new GfsClientWorld(
            own.network(),
            NodeClock.system(),
            new SecureRandom(),
            ClientSettings.of(config),
            own.nodes()));
  }

  @Override
  public int local(int number) {
    return clients.size() + number;
  }

  private Gfs reader(int number) {
    return number < clients.size()
        ? remote.get(number)
        : clients.get(number - clients.size()).gfs();
  }

  private static ByteString bytes(Content.Part part) {
    return ByteString.fromArrayUnsafe(part.array(), part.offset(), part.length());
  }

  @Override
  public void write(int number, String name, Content content) {
    GfsConnection own = clients.get(number);
    FileStatus written =
        GfsConnection.await(
            Source.range(0, content.parts(PIECE) - 1)
                .map(i -> bytes(content.part(i, PIECE)))
                .runWith(own.gfs().write(name, WriteOptions.create()), own.system()));
    if (written.length() != content.length()) {
      throw new IllegalStateException(written + " does not have " + content.length() + " bytes");
    }
  }

  @Override
  public long read(int number, String name, int copy) {
    Gfs own = reader(number);
    FileStatus file = GfsConnection.await(own.stat(name));
    return checksum(own, file, 0, file.length());
  }

  private static long checksum(Gfs gfs, FileStatus file, long offset, long length) {
    CRC32C sum = new CRC32C();
    GfsConnection.await(gfs.scan(file, offset, length, sum::update));
    return sum.getValue();
  }

  @Override
  public OpenFile open(int number, String name) {
    Gfs own = reader(number);
    FileStatus file = GfsConnection.await(own.stat(name));
    return (offset, length) -> checksum(own, file, offset, length);
  }

  @Override
  public void append(String name, Records records, int most, Histogram latencies)
      throws IOException, InterruptedException {
    InFlight.run(
        records.count(),
        most,
        i -> gfs.append(name, ByteString.fromArrayUnsafe(Records.record(i))),
        latencies);
  }

  @Override
  public void check(String name, Records.Check check) {
    GfsConnection.await(
        gfs.records(name).runWith(Sink.foreach(record -> check.accept(record.toArray())), system));
  }

  @Override
  public void each(FileWork work, SmallFiles files, Histogram latencies)
      throws IOException, InterruptedException {
    InFlight.run(files.count(), TOGETHER, requests(work, files), latencies);
  }

  private IntFunction<CompletionStage<?>> requests(FileWork work, SmallFiles files) {
    return switch (work) {
      case CREATE -> i -> create(files, i);
      case FETCH ->
          i ->
              gfs.read(files.name(i))
                  .runFold(ByteString.emptyByteString(), ByteString::concat, system)
                  .thenAcceptAsync(read -> Answers.content(read.toArray(), i), Runnable::run);
      case STAT -> i -> gfs.stat(files.name(i)).thenAccept(file -> Answers.length(file.length()));
      case LIST ->
          i ->
              gfs.list(files.folder(i))
                  .thenAccept(inside -> Answers.together(inside.size(), files, i));
      case RENAME -> i -> gfs.rename(files.name(i), files.renamed().name(i), false);
      case DELETE -> i -> gfs.delete(files.name(i), false);
      default -> throw new IllegalArgumentException(work.name());
    };
  }

  private CompletionStage<FileStatus> create(SmallFiles files, int number) {
    return Source.single(bytes(SmallFiles.content(number)))
        .runWith(gfs.write(files.name(number), WriteOptions.create()), system);
  }

  @Override
  public void delete(String name) {
    GfsConnection.await(gfs.deleteForGood(name, true));
  }

  @Override
  public List<ProcessHandle> servers() {
    return nodes.processes();
  }

  @Override
  public void close() throws IOException {
    clients.subList(1, clients.size()).forEach(GfsConnection::close);
    clients.get(0).close();
    nodesEnd.close();
  }
}
