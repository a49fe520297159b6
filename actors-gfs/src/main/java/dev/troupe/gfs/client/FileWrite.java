package dev.troupe.gfs.client;

import dev.troupe.gfs.FileStatus;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.StatusReply;

/** One plain file that is being written. Each call is answered once. */
interface FileWrite {

  /** Takes the next bytes of the file. */
  void add(byte[] bytes, Consumer<StatusReply<Done>> replyTo);

  /** No more bytes come: the file gets its path when all are written. */
  void end(Consumer<StatusReply<FileStatus>> replyTo);

  /** The file is not wanted any more, or was published. */
  void close();
}
