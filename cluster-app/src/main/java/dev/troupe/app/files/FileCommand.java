package dev.troupe.app.files;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.TextTable;
import dev.troupe.app.gfs.Progress;
import dev.troupe.app.json.Json;
import dev.troupe.app.options.BaseCommand;
import dev.troupe.app.options.CommandGroup;
import dev.troupe.app.options.LocalOptions;
import dev.troupe.app.options.SourcesAndTarget;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/** Each command below {@code gfs} and {@code fs} connects, works, disconnects and prints. */
public abstract class FileCommand extends BaseCommand {
  /** {@code gfs} or {@code fs}. */
  public abstract static class Group extends CommandGroup {
    @Mixin public final LocalOptions cluster = new LocalOptions();

    @Option(
        names = "--json",
        scope = ScopeType.INHERIT,
        description = "Print one JSON object and nothing else.")
    public boolean json;

    public abstract RemoteFiles connect();

    protected PrintWriter err() {
      return spec.commandLine().getErr();
    }

    /** For a command that changes nothing. */
    public RemoteFiles connectToRead() {
      return connect();
    }

    /** Gives shared commands the options that only this system has. */
    public static void addOptions(CommandSpec group, Object options, String... commands) {
      for (String name : commands) {
        if (group.subcommands().containsKey(name)) {
          CommandSpec command = group.subcommands().get(name).getCommandSpec();
          CommandSpec.forAnnotatedObject(options).options().forEach(command::addOption);
        }
      }
    }
  }

  /** {@code --json} prints this when the changes are durable. */
  public final ObjectNode result = Json.MAPPER.createObjectNode();

  public int status = ExitCode.OK;

  public abstract void work(RemoteFiles files) throws IOException;

  boolean onlyReads() {
    return false;
  }

  @Override
  public Integer call() throws Exception {
    RemoteFiles files = onlyReads() ? group(spec).connectToRead() : group(spec).connect();
    try (files) {
      resolvePaths(files);
      work(files);
    } catch (IOException | RuntimeException e) {
      return files.explain(e);
    }
    return printResult();
  }

  /** Ends the output, and returns the exit status. */
  protected int printResult() {
    if (json() && !result.isEmpty()) {
      out().println(TextTable.encodable(result.toPrettyString()));
    }
    out().flush();
    return status;
  }

  /** Whether a word of a list of paths names something in the cluster, and not on this machine. */
  boolean isInCluster(String label, boolean isLast) {
    return label.equals("PATH") || label.equals("COPY") || (label.equals("FILE") && isLast);
  }

  /** One word's path in the cluster. */
  String resolve(RemoteFiles files, String path) {
    return files.resolve(path);
  }

  /**
   * Replaces the arguments that name paths in the cluster, so that no command can forget one. Their
   * labels in the help tell them.
   */
  private void resolvePaths(RemoteFiles files) {
    ParseResult parsed = spec.commandLine().getParseResult();
    for (ArgSpec argument : spec.args()) {
      String label = argument.paramLabel();
      Object value = argument.getValue();
      if (!parsed.matchedArgs().contains(argument)) {
        if (label.equals("PATH") && "/".equals(value)) {
          argument.setValue(files.defaultFolder());
        } else if (label.equals("PATH") && List.of("/").equals(value)) {
          argument.setValue(List.of(files.defaultFolder()));
        }
      } else if (value instanceof String path && argument.paramLabel().matches("PATH|COPY")) {
        argument.setValue(resolve(files, path));
      } else if (value instanceof List<?> words
          && argument.isPositional()
          && argument.auxiliaryTypes()[0] == String.class) {
        List<String> paths = new ArrayList<>();
        for (Object word : words) {
          boolean inCluster = isInCluster(label, paths.size() == words.size() - 1);
          paths.add(inCluster ? resolve(files, (String) word) : (String) word);
        }
        argument.setValue(paths);
      }
    }
  }

  private static Group group(CommandSpec command) {
    return command.userObject() instanceof Group group ? group : group(command.parent());
  }

  public boolean json() {
    return group(spec).json;
  }

  /** Prints a line for people, which {@code --json} leaves out. */
  public void say(String format, Object... values) {
    if (!json()) {
      out().println(TextTable.encodable(String.format(Locale.ROOT, format, values)));
    }
  }

  public void summarize(Progress progress) {
    result
        .put("bytes", progress.bytes())
        .put("seconds", Math.round(progress.seconds() * 1000) / 1000.0);
  }

  public static List<String> expand(RemoteFiles files, List<String> patterns) throws IOException {
    List<String> paths = new ArrayList<>();
    for (String pattern : patterns) {
      paths.addAll(files.matching(pattern, false));
    }
    return paths;
  }

  /** Returns all paths but the last, which is the target. */
  public List<String> sources(RemoteFiles files, List<String> paths) {
    SourcesAndTarget.check(spec, paths);
    if (files.isStrict() && paths.contains("")) { // an unset variable must not mean "here"
      throw CommandFailure.usage("a path is empty");
    }
    return paths.subList(0, paths.size() - 1);
  }

  /** Maps each source to its new path. */
  public static UnaryOperator<String> destinations(String target, boolean intoFolder, int sources) {
    if (sources > 1 && !intoFolder) {
      throw CommandFailure.usage(
          target
              + " is no folder that could take several files; name a folder as the target, or give one source");
    }
    return source -> intoFolder ? inside(target, source) : target;
  }

  static String inside(String folder, String source) {
    return isNameless(source) ? folder : folder.replaceAll("/+$", "") + "/" + name(source);
  }

  static boolean isNameless(String path) {
    return List.of("", ".", "..").contains(name(path));
  }

  public static String name(String path) {
    String bare = path.replaceAll("/+$", "");
    return bare.substring(bare.lastIndexOf('/') + 1);
  }
}
