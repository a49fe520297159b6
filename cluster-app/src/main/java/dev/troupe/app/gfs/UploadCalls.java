package dev.troupe.app.gfs;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.WriteOptions;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.util.ByteString;

/** The calls by which a login learns where it may write, and writes more than one piece. */
interface UploadCalls {

  CompletionStage<Home> home();

  CompletionStage<Done> mayWrite(String path);

  /** Returns a number of this node's {@link UploadSessions}. */
  CompletionStage<Long> beginWrite(String path, WriteOptions options);

  CompletionStage<Long> beginAppend(String path);

  CompletionStage<Done> piece(long session, ByteString bytes);

  CompletionStage<FileStatus> end(long session);

  CompletionStage<Done> abort(long session);

  /** Appends records of these lengths. */
  CompletionStage<Done> append(String path, List<Integer> lengths, ByteString records);
}
