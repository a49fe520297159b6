package dev.troupe.app.files;

import static dev.troupe.app.gfs.Upload.STANDARD;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.Parallel;
import dev.troupe.app.files.RemoteFiles.Item;
import dev.troupe.app.files.RemoteFiles.Plan;
import dev.troupe.app.gfs.Progress;
import dev.troupe.gfs.master.metadata.DeltaLogRules;
import dev.troupe.mapreduce.task.files.PathPattern;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands of {@code gfs} and {@code fs} that carry bytes. */
public final class CopyCommands {
  private static final String WHOLE =
      "A file gets its name when it is whole, so a failed copy leaves the old one.";

  private CopyCommands() {}

  abstract static class Copying extends FileCommand {
    @Mixin final CopyOptions options = new CopyOptions();

    abstract Plan<?> plan(RemoteFiles files, List<String> sources, String target)
        throws IOException;

    void copy(RemoteFiles files, boolean put, List<String> sources, String target)
        throws IOException {
      if (options.parallel < 1 || options.parallel > CopyOptions.MAX_PARALLEL) {
        throw CommandFailure.usage("--parallel must be 1 to " + CopyOptions.MAX_PARALLEL);
      } else if (options.targetIsCopy && sources.size() > 1) {
        throw CommandFailure.usage(
            "-T takes one source; leave it out to copy several into a folder");
      }
      Resumption earlier = new Resumption(files, put);
      if (options.resume && !options.targetIsCopy && sources.size() == 1) {
        options.targetIsCopy = earlier.hasMade(target, sources.get(0), options.force);
      }
      boolean goesOn =
          put && !files.isStrict() && options.recursive && !options.force && !options.resume;
      if (goesOn && sources.size() == 1 && goOnInTarget(earlier, sources.get(0), target)) {
        return;
      }
      Plan<?> plan = plan(files, sources, target);
      List<Item> items = items(plan);
      boolean compare = options.resume || (goesOn && hasFolderAlready(files, items));
      // GFS replaces no entry of a Delta log, so -f passes over those that are the same.
      Predicate<Item> compared =
          item -> compare || (put && options.force && DeltaLogRules.isEntry(item.to()));
      run(
          plan,
          items,
          items.stream().anyMatch(compared)
              ? whole(items, earlier, compared)
              : Collections.nCopies(items.size(), false));
    }

    /**
     * The same command line means "into the target" once the first try has made that. So the bytes
     * must show that the target is this copy.
     */
    private boolean goOnInTarget(Resumption earlier, String source, String target)
        throws IOException {
      if (options.targetIsCopy || !earlier.mayHaveBegun(target, source)) {
        return false;
      }
      options.targetIsCopy = true;
      Plan<?> plan = earlier.files().put(List.of(source), target, options);
      options.targetIsCopy = false;
      List<Item> items = items(plan);
      List<Boolean> whole = whole(items, earlier, item -> true);
      boolean begun = earlier.hasBegun(items, whole);
      if (begun) {
        run(plan, items, whole);
      } else {
        err()
            .printf(
                "%s exists, so the copy goes into it. To go on with a copy that is %<s itself,"
                    + " add -T.%n",
                target);
      }
      return begun;
    }

    /** A first try need not look for each file. */
    private static boolean hasFolderAlready(RemoteFiles files, List<Item> items)
        throws IOException {
      Optional<Item> first = items.stream().filter(Item::folder).findFirst();
      return areDistinct(items) && first.isPresent() && files.isFolder(first.get().to());
    }

    private static <S> List<Item> items(Plan<S> plan) throws IOException {
      List<Item> items = new ArrayList<>();
      for (S step : plan.steps()) {
        items.add(plan.meaning().run(step));
      }
      return items;
    }

    private List<Boolean> whole(List<Item> items, Resumption earlier, Predicate<Item> which)
        throws IOException {
      try (Progress compared =
          new Progress(err(), items.stream().filter(which).mapToLong(Item::bytes).sum())) {
        return parallel(items)
            .map(items, Item::bytes, item -> which.test(item) && earlier.isWhole(item, compared));
      }
    }

    private <S> void run(Plan<S> plan, List<Item> items, List<Boolean> whole) throws IOException {
      List<S> steps = new ArrayList<>();
      long bytes = 0;
      for (int i = 0; i < items.size(); i++) {
        if (!whole.get(i)) {
          steps.add(plan.steps().get(i));
          bytes += items.get(i).bytes();
        }
      }
      try (Progress progress = new Progress(err(), bytes)) {
        var copied = plan.runner().run(steps, parallel(items), progress);
        summarize(progress);
        if (json()) {
          copied.forEachOrdered(result.putArray("files")::add);
        }
      }
      if (options.resume || whole.contains(true)) {
        result.put("skipped", items.size() - steps.size());
        say("files that were whole already: %,d", items.size() - steps.size());
      }
    }

    /** {@code gfs} lets several sources have one target. Their order then decides which stays. */
    private Parallel parallel(List<Item> items) {
      boolean distinct = areDistinct(items);
      if (options.resume && !distinct) {
        throw CommandFailure.usage(
            "two sources have the same target, so --resume cannot compare them with it; copy them to different folders");
      }
      return new Parallel(distinct ? options.parallel : 1);
    }

    private static boolean areDistinct(List<Item> items) {
      List<String> targets = items.stream().filter(it -> !it.folder()).map(Item::to).toList();
      return targets.stream().distinct().count() == targets.size();
    }
  }

  @Command(
      name = "put",
      description = {"Copies files of this machine into the cluster.", WHOLE})
  public static final class Put extends Copying {
    @Parameters(
        paramLabel = "FILE",
        arity = "1..*",
        description =
            "Files, or - for standard input; the last one is the path in the cluster, or a folder there.")
    private List<String> paths;

    @Override
    Plan<?> plan(RemoteFiles files, List<String> sources, String target) throws IOException {
      return files.put(sources, target, options);
    }

    @Override
    public void work(RemoteFiles files) throws IOException {
      copy(files, /* put= */ true, sources(files, paths), paths.get(paths.size() - 1));
    }
  }

  @Command(
      name = "get",
      description = {"Copies files of the cluster to this machine.", WHOLE})
  public static final class Get extends Copying {
    @Parameters(
        paramLabel = "PATH",
        arity = "1..*",
        description =
            "Paths in the cluster; the last one is the file or folder here, or - for output.")
    private List<String> paths;

    @Override
    boolean isInCluster(String label, boolean isLast) {
      return !isLast;
    }

    /** The patterns are matched again, so that they and the folders show the same moment. */
    @Override
    Plan<?> plan(RemoteFiles files, List<String> sources, String target) throws IOException {
      List<String> patterns = sources(files, paths);
      return files.atOneMoment(patterns, () -> files.get(expand(files, patterns), target, options));
    }

    @Override
    public void work(RemoteFiles files) throws IOException {
      List<String> sources = expandAtOnce(files, sources(files, paths));
      String target = paths.get(paths.size() - 1);
      if (target.equals(STANDARD)) {
        print(this, files, sources);
      } else {
        copy(files, /* put= */ false, sources, target);
      }
    }
  }

  @Command(name = "cat", description = "Prints files.")
  public static final class Cat extends FileCommand {
    @Parameters(paramLabel = "PATH", arity = "1..*", description = "Paths in the cluster.")
    private List<String> paths;

    @Override
    boolean onlyReads() {
      return true;
    }

    @Override
    public void work(RemoteFiles files) throws IOException {
      print(this, files, expandAtOnce(files, paths));
    }
  }

  private static List<String> expandAtOnce(RemoteFiles files, List<String> paths)
      throws IOException {
    return files.atOneMoment(
        paths.stream().filter(PathPattern::isPattern).toList(),
        () -> FileCommand.expand(files, paths));
  }

  private static void print(FileCommand command, RemoteFiles files, List<String> sources)
      throws IOException {
    if (command.json() && files.isStrict()) {
      throw CommandFailure.usage(
          "--json cannot share standard output with the files' bytes; leave out --json");
    }
    OutputStream out = new FileOutputStream(FileDescriptor.out); // System.out hides failures
    try (Progress progress = new Progress(command.err(), 0)) {
      for (String source : sources) {
        files.read(source, out, progress);
      }
    }
  }
}
