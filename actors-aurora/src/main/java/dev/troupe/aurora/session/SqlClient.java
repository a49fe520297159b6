package dev.troupe.aurora.session;

import dev.troupe.aurora.Aurora;
import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.engine.SqliteFile;
import dev.troupe.aurora.session.Call.Op;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens sessions, and moves files piece by piece on a thread that may block. */
public final class SqlClient implements Aurora {
  private static final Logger LOG = LoggerFactory.getLogger(SqlClient.class);

  private final Router router;
  private final Executor blocking;
  private final RandomGenerator random;

  SqlClient(Router router, Executor blocking, RandomGenerator random) {
    this.router = router;
    this.blocking = blocking;
    this.random = random;
  }

  @Override
  public SqlSession session() {
    return new ClientSession(router, false);
  }

  @Override
  public SqlSession replicaSession() {
    return new ClientSession(router, true);
  }

  @Override
  public CompletionStage<Long> importFile(Path file, boolean replace, Progress progress) {
    return onFile("the file cannot be imported: ", () -> load(file, replace, progress));
  }

  @Override
  public CompletionStage<Long> exportFile(Path file, Progress progress) {
    return onFile("the export cannot be written: ", () -> save(file.toAbsolutePath(), progress));
  }

  private long load(Path path, boolean replace, Progress progress) throws IOException {
    long importer = random.nextLong();
    try (SqliteFile file = check(path);
        ClientSession session = new ClientSession(router, false)) {
      await(session.step(Op.IMPORT_BEGIN, importer, replace));
      try {
        eraseSpare(session, importer);
        for (long at = 0; at < file.size(); at += Run.PIECE_BYTES) {
          byte[] piece = new byte[(int) Math.min(Run.PIECE_BYTES, file.size() - at)];
          file.read(at, piece, piece.length);
          await(session.step(Op.IMPORT_PIECE, importer, at, piece));
          progress.moved(at + piece.length, file.size());
        }
        file.checkUnchanged();
        await(session.step(Op.IMPORT_END, importer, replace, file.size()));
        return file.size();
      } finally {
        try {
          eraseSpare(session, importer); // the old content, or what a failed import has left
        } catch (SqlException e) {
          LOG.info("The next import will free the pages that this one leaves: {}", e.getMessage());
        }
      }
    }
  }

  /** One at a time, because each check takes an engine's memory. */
  private synchronized SqliteFile check(Path path) throws IOException {
    return SqliteFile.open(path, router.database.settings.write());
  }

  private static void eraseSpare(ClientSession session, long importer) {
    long left;
    do {
      left = (Long) await(session.step(Op.IMPORT_ERASE, importer)).get(0);
    } while (left > 0);
  }

  private long save(Path path, Progress progress) throws IOException {
    if (Files.isDirectory(path)) {
      throw new SqlException(Reason.BAD_FILE, "a folder has its name");
    }
    for (String suffix : List.of("-wal", "-journal")) {
      Path log = Path.of(path + suffix);
      if (Files.exists(log) && Files.size(log) > 0) {
        throw new SqlException(
            Reason.BAD_FILE, "SQLite would apply the old " + log.getFileName() + " to it");
      }
    }
    Path partial = Files.createTempFile(path.getParent(), ".aurora-export", ".partial");
    try {
      long size;
      try (FileChannel out = FileChannel.open(partial, StandardOpenOption.WRITE)) {
        size = export(length -> Channels.newOutputStream(out), progress);
        out.force(true);
      }
      Files.move(partial, path, StandardCopyOption.ATOMIC_MOVE);
      return size;
    } finally {
      Files.deleteIfExists(partial);
    }
  }

  /** Takes an export, once its length is known. */
  public interface Target {
    OutputStream open(long length) throws IOException;
  }

  /** Blocks while it writes one state of the database, and returns its length. Closes no stream. */
  public long export(Target target, Progress progress) throws IOException {
    try (ClientSession session = new ClientSession(router, false)) {
      await(session.execute("BEGIN"));
      List<Object> first = await(session.step(Op.EXPORT, 0L));
      boolean empty = (Long) first.get(0) == 0;
      byte[] piece = empty ? SqliteFile.empty() : (byte[]) first.get(1);
      long size = empty ? piece.length : (Long) first.get(0);
      OutputStream out = target.open(size);
      for (long done = piece.length; ; done += piece.length) {
        out.write(piece);
        progress.moved(done, size);
        if (done >= size) {
          return size;
        }
        piece = (byte[]) await(session.step(Op.EXPORT, done)).get(1);
      }
    }
  }

  private static <T> T await(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof SqlException cause ? cause : e;
    }
  }

  private CompletionStage<Long> onFile(String failing, Callable<Long> work) {
    CompletableFuture<Long> result = new CompletableFuture<>();
    blocking.execute(
        () -> {
          try {
            result.complete(work.call());
          } catch (Exception e) {
            Throwable cause = e instanceof UncheckedIOException ? e.getCause() : e;
            boolean ofFile =
                cause instanceof IOException
                    || (cause instanceof SqlException it && it.reason() == Reason.BAD_FILE);
            result.completeExceptionally(
                ofFile ? new SqlException(Reason.BAD_FILE, failing + describe(cause)) : e);
          }
        });
    return result;
  }

  /** The messages of two exceptions have only a path. */
  private static String describe(Throwable cause) {
    return cause instanceof AccessDeniedException
        ? "permission denied"
        : cause instanceof NoSuchFileException ? "no such file or folder" : cause.getMessage();
  }
}
