package dev.troupe.bench.gfs;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.zip.CRC32C;
import org.HdrHistogram.Histogram;

/** Files in HDFS. Its client blocks, so each request that is under way has a thread. */
final class HdfsFiles implements MeasuredFiles {

  private static final int NANOS_IN_MICRO = 1_000;

  private final HdfsServers servers;
  private final List<BlockingClient> clients;
  private final BlockingClient first;

  /**
   * @param clients of which the second half makes short-circuit reads
   */
  HdfsFiles(HdfsServers servers, List<BlockingClient> clients) {
    this.servers = servers;
    this.clients = clients;
    this.first = clients.get(0);
  }

  @Override
  public void write(int client, String name, Content content) throws IOException {
    try (OutputStream file = clients.get(client).create(name)) {
      content.writeTo(file);
    }
  }

  @Override
  public long read(int client, String name, int copy) throws IOException {
    CRC32C sum = new CRC32C();
    byte[] buffer = new byte[Content.BLOCK];
    try (InputStream file = clients.get(client).read(name)) {
      for (int count = file.read(buffer); count >= 0; count = file.read(buffer)) {
        sum.update(buffer, 0, count);
      }
    }
    return sum.getValue();
  }

  @Override
  public int local(int client) {
    return clients.size() / 2 + client;
  }

  @Override
  public OpenFile open(int client, String name) throws IOException {
    BlockingClient.Positioned file = clients.get(client).open(name);
    byte[] buffer = new byte[Content.BLOCK];
    return new OpenFile() {
      @Override
      public long read(long offset, int length) throws IOException {
        file.readFully(offset, buffer, length);
        CRC32C sum = new CRC32C();
        sum.update(buffer, 0, length);
        return sum.getValue();
      }

      @Override
      public void close() throws IOException {
        file.close();
      }
    };
  }

  /** HDFS has no record append, so one writer syncs a stream after each group of records. */
  @Override
  public void append(String name, Records records, int max, Histogram latencies)
      throws IOException {
    try (OutputStream log = first.create(name)) {
      for (int from = 0; from < records.count(); from += max) {
        long begin = System.nanoTime();
        int next = Math.min(records.count(), from + max);
        for (int i = from; i < next; i++) {
          log.write(Records.record(i));
        }
        log.flush();
        latencies.recordValueWithCount((System.nanoTime() - begin) / NANOS_IN_MICRO, next - from);
      }
    }
  }

  @Override
  public void check(String name, Records.Check check) throws IOException {
    try (InputStream log = new BufferedInputStream(first.read(name))) {
      check.acceptAll(log);
    }
  }

  @Override
  public void each(FileWork work, SmallFiles files, Histogram latencies)
      throws IOException, InterruptedException {
    Threads.share(TOGETHER, files.count(), latencies, i -> one(work, files, i));
  }

  private void one(FileWork work, SmallFiles files, int number) throws IOException {
    switch (work) {
      case CREATE -> {
        try (OutputStream file = first.create(files.name(number))) {
          Content.Part part = SmallFiles.content(number);
          file.write(part.array(), part.offset(), part.length());
        }
      }
      case FETCH -> {
        try (InputStream file = first.read(files.name(number))) {
          Answers.content(file.readAllBytes(), number);
        }
      }
      case STAT -> Answers.length(first.length(files.name(number)));
      case LIST -> Answers.together(first.list(files.folder(number)), files, number);
      case RENAME -> first.rename(files.name(number), files.renamed().name(number));
      case DELETE -> first.delete(files.name(number));
      default -> throw new IllegalArgumentException(work.name());
    }
  }

  @Override
  public void delete(String name) throws IOException {
    first.delete(name);
  }

  @Override
  public List<ProcessHandle> servers() {
    return servers.processes();
  }

  @Override
  public void close() throws IOException {
    try (servers) {
      for (BlockingClient client : clients) {
        client.close();
      }
    }
  }
}
