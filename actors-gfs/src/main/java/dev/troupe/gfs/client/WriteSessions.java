package dev.troupe.gfs.client;

import dev.troupe.gfs.GfsClientWorld;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.protocol.PackMessage;

/** Starts the {@link WriteSession}s of one client. */
record WriteSessions(GfsClientWorld world, Calls calls, MasterCalls master, WriteData data) {

  WriteSession create(String path, WriteOptions options) {
    return new WriteSession(world, calls, master, data, path, options);
  }

  /** Takes the answer to {@link PackMessage.OpenPack}. Such a session is never ended. */
  WriteSession fill(String what, GfsMessage.Answer pack) {
    WriteSession session = create(what, WriteOptions.create());
    session.fill(pack);
    return session;
  }

  long nanos() {
    return world.clock().monotonicNanos();
  }
}
