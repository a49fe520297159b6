package dev.troupe.app.zookeeper.cli;

import dev.troupe.app.cli.TroupeCommand;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import picocli.CommandLine;

/** Gives {@code troupe zk} streams of its own, as other tests share the JVM's. */
public final class ZkStreams {
  private ZkStreams() {}

  public static CommandLine commandLine(InputStream in, OutputStream out) {
    CommandLine troupe = TroupeCommand.commandLineFor("zk");
    ZkCommand zk = troupe.getSubcommands().get("zk").getCommand();
    zk.in = in;
    zk.bytes = new PrintStream(out);
    return troupe;
  }
}
