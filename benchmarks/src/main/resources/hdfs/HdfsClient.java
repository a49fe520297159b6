import dev.troupe.bench.gfs.BlockingClient;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.util.EnumSet;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.CreateFlag;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.hdfs.client.HdfsDataInputStream;
import org.apache.hadoop.hdfs.protocol.HdfsConstants.DatanodeReportType;

/** Hadoop's own client, as `./troupe bench gfs` uses it. */
public final class HdfsClient implements BlockingClient {
  /** What Hadoop's guide to setting up a cluster gives for `io.file.buffer.size`. */
  private static final int BUFFER = 128 << 10;

  private final DistributedFileSystem files = new DistributedFileSystem();

  private final boolean local;

  public HdfsClient(String address, boolean local) throws IOException {
    this.local = local;
    Thread.currentThread().setContextClassLoader(HdfsClient.class.getClassLoader());
    Configuration settings = new Configuration();
    settings.setInt("io.file.buffer.size", BUFFER);
    // By default, closing a file sleeps for 400 ms if no data node has reported its block yet.
    settings.setInt("dfs.client.block.write.locateFollowingBlock.initial.delay.ms", 10);
    settings.setInt("dfs.client.block.write.locateFollowingBlock.retries", 12);
    if (local) {
      // The newer kind needs the native library, which Maven Central lacks. Both verify checksums.
      settings.setBoolean("dfs.client.read.shortcircuit", true);
      settings.setBoolean("dfs.client.use.legacy.blockreader.local", true);
      settings.set("dfs.client.context", "local"); // Clients of one context share these settings.
    }
    files.initialize(URI.create(address), settings);
  }

  @Override
  public int servers() throws IOException {
    int ready = 0;
    for (var node : files.getDataNodeStats(DatanodeReportType.LIVE)) {
      ready += node.getRemaining() > 0 ? 1 : 0;
    }
    return ready;
  }

  @Override
  public OutputStream create(String name) throws IOException {
    Path path = new Path(name);
    FSDataOutputStream file =
        files.create(
            path,
            FsPermission.getFileDefault(),
            EnumSet.of(CreateFlag.CREATE, CreateFlag.SYNC_BLOCK),
            BUFFER,
            (short) 3,
            files.getDefaultBlockSize(path),
            null);
    return new FilterOutputStream(file) {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        file.write(bytes, offset, length);
      }

      @Override
      public void flush() throws IOException {
        file.hsync();
      }

      /** SYNC_BLOCK has the end of each block synced, so no hsync is needed. */
      @Override
      public void close() throws IOException {
        file.close();
      }
    };
  }

  @Override
  public InputStream read(String path) throws IOException {
    FSDataInputStream file = files.open(new Path(path));
    return local
        ? new FilterInputStream(file) {
          @Override
          public void close() throws IOException {
            closeLocal(file);
          }
        }
        : file;
  }

  /** Hadoop falls back to sockets without a word, and then the row would measure those. */
  private static void closeLocal(FSDataInputStream file) throws IOException {
    try (file) {
      var counts = ((HdfsDataInputStream) file).getReadStatistics();
      if (counts.getTotalShortCircuitBytesRead() < counts.getTotalBytesRead()) {
        throw new IOException("HDFS has not read from the files of its data nodes");
      }
    }
  }

  @Override
  public Positioned open(String path) throws IOException {
    FSDataInputStream file = files.open(new Path(path));
    return new Positioned() {
      @Override
      public void readFully(long offset, byte[] into, int length) throws IOException {
        file.readFully(offset, into, 0, length);
      }

      @Override
      public void close() throws IOException {
        file.close();
      }
    };
  }

  @Override
  public long length(String path) throws IOException {
    return files.getFileStatus(new Path(path)).getLen();
  }

  @Override
  public int list(String folder) throws IOException {
    return files.listStatus(new Path(folder)).length;
  }

  @Override
  public void rename(String from, String to) throws IOException {
    if (!files.rename(new Path(from), new Path(to))) {
      throw new IOException(from + " is not renamed");
    }
  }

  @Override
  public void delete(String path) throws IOException {
    if (!files.delete(new Path(path), false)) {
      throw new IOException(path + " is not deleted");
    }
  }

  @Override
  public void close() throws IOException {
    files.close();
  }
}
