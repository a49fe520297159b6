package dev.troupe.mapreduce.jobs;

import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.api.Steps;
import dev.troupe.mapreduce.api.Steps.Step;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringTokenizer;
import java.util.TreeSet;

/**
 * The rank of each page of a graph, the highest first (Brin, Page, 1998, §2.1.1). An input line has
 * a page and the pages that it links to. The average rank is 1, and a page without links gives its
 * rank to all pages.
 *
 * <p>Ranks are whole billionths. Sums of doubles would depend on how a combiner groups them.
 */
public final class PageRank implements Chain {

  /** The parameter that limits the number of iterations. */
  public static final String ITERATIONS = "pagerank.iterations";

  /** The parameter that says in how many of 100 cases a reader follows a link. */
  public static final String DAMPING = "pagerank.damping-percent";

  private static final int DIGITS = 9;
  private static final long ONE = 1_000_000_000;
  private static final long PERCENT = 100;

  /** The ranks have converged when an iteration changes them by a millionth on average. */
  private static final long CONVERGED = ONE / 1_000_000;

  private static final String PAGES = "pages";
  private static final String DANGLING = "rank of pages without links";
  private static final String CHANGE = "change of ranks";
  private static final String BONUS = "pagerank.from-pages-without-links";

  record Page(long rank, List<String> links) {}

  /** Sent to a page: a share of another's rank, or what the page itself has been so far. */
  record Share(long received, long oldRank, List<String> links) {}

  record Ranked(long negatedRank, String page) {}

  @Override
  public Step run(Steps steps) throws InterruptedException {
    long iterations = number(steps.parameters(), ITERATIONS, 20, 10_000);
    damping(steps.parameters());
    Step ranks = steps.run(new Graph(), steps.inputs(), Map.of());
    long pages = ranks.counter(PAGES);
    for (int i = 0; i < iterations && pages > 0; i++) {
      Map<String, String> bonus = Map.of(BONUS, Long.toString(ranks.counter(DANGLING) / pages));
      Step next = steps.run(new Iteration(), List.of(ranks.folder()), bonus);
      steps.delete(ranks);
      ranks = next;
      if (ranks.counter(CHANGE) / pages < CONVERGED) {
        break;
      }
    }
    return steps.run(new Ranking(), ranks);
  }

  private static long damping(Parameters parameters) {
    return number(parameters, DAMPING, 85, PERCENT);
  }

  private static long number(Parameters parameters, String name, long otherwise, long most) {
    long value = parameters.get(name, otherwise);
    if (value < 0 || value > most) {
      throw new IllegalArgumentException(
          "%s must be from 0 to %s, not %s".formatted(name, most, value));
    }
    return value;
  }

  private static void emit(String name, Page page, Context<String, Page> context) {
    context.count(PAGES, 1);
    if (page.links().isEmpty()) {
      context.count(DANGLING, page.rank());
    }
    context.emit(name, page);
  }

  /** Gives each page that is named anywhere its distinct links, and the rank 1. */
  static final class Graph implements Job, Mapper<Long, String, String, List<String>> {

    @Override
    public void define(JobBuilder job) {
      job.name("pagerank: graph").mapper(Graph.class).reducer(Links.class).output(OutputKind.PAIRS);
    }

    @Override
    public void map(Long offset, String line, Context<String, List<String>> context) {
      StringTokenizer names = new StringTokenizer(line);
      if (!names.hasMoreTokens() || line.startsWith("#")) {
        context.count("blank lines and comments skipped", 1);
        return;
      }
      String page = names.nextToken();
      List<String> links = new ArrayList<>();
      while (names.hasMoreTokens()) {
        String link = names.nextToken();
        links.add(link);
        context.emit(link, List.of());
      }
      context.emit(page, links);
    }
  }

  static final class Links implements Reducer<String, List<String>, String, Page> {
    @Override
    public void reduce(String page, Iterable<List<String>> lines, Context<String, Page> context) {
      TreeSet<String> links = new TreeSet<>();
      lines.forEach(links::addAll);
      emit(page, new Page(ONE, List.copyOf(links)), context);
    }
  }

  /** Each page divides its rank among the pages that it links to. */
  static final class Iteration implements Job, Mapper<String, Page, String, Share> {

    @Override
    public void define(JobBuilder job) {
      job.name("pagerank: iteration").input(InputKind.PAIRS).output(OutputKind.PAIRS);
      job.mapper(Iteration.class).combiner(Shares.class).reducer(Update.class);
    }

    @Override
    public void map(String name, Page page, Context<String, Share> context) {
      context.emit(name, new Share(0, page.rank(), page.links()));
      for (String link : page.links()) {
        context.emit(link, new Share(page.rank() / page.links().size(), 0, List.of()));
      }
    }
  }

  /** Adds up what a page is sent. */
  static final class Shares implements Reducer<String, Share, String, Share> {
    @Override
    public void reduce(String page, Iterable<Share> shares, Context<String, Share> context) {
      context.emit(page, sum(shares));
    }

    static Share sum(Iterable<Share> shares) {
      long received = 0;
      long oldRank = 0;
      List<String> links = new ArrayList<>();
      for (Share share : shares) {
        received = Math.addExact(received, share.received());
        oldRank += share.oldRank();
        links.addAll(share.links());
      }
      return new Share(received, oldRank, links);
    }
  }

  /** The new rank is (1 - d) + d * (what the page has received). */
  static final class Update implements Reducer<String, Share, String, Page> {
    private long damping;
    private long bonus;

    @Override
    public void begin(Context<String, Page> context) {
      damping = damping(context.parameters());
      bonus = context.parameters().get(BONUS, 0);
    }

    @Override
    public void reduce(String page, Iterable<Share> shares, Context<String, Page> context) {
      Share all = Shares.sum(shares);
      long received = all.received() + bonus;
      // Divided first, so that a graph of billions of pages does not overflow.
      long damped = received / PERCENT * damping + received % PERCENT * damping / PERCENT;
      long rank = ONE / PERCENT * (PERCENT - damping) + damped;
      context.count(CHANGE, Math.abs(rank - all.oldRank()));
      emit(page, new Page(rank, all.links()), context);
    }
  }

  /** Writes the pages as text, sorted across the output's files. */
  static final class Ranking implements Job, Mapper<String, Page, Ranked, Nothing> {

    @Override
    public void define(JobBuilder job) {
      job.name("pagerank").input(InputKind.PAIRS).partitioner(RangePartitioner.class);
      job.mapper(Ranking.class).reducer(Decimals.class);
    }

    @Override
    public void map(String name, Page page, Context<Ranked, Nothing> context) {
      context.emit(new Ranked(-page.rank(), name), Nothing.NOTHING);
    }
  }

  static final class Decimals implements Reducer<Ranked, Nothing, String, String> {
    @Override
    public void reduce(Ranked ranked, Iterable<Nothing> none, Context<String, String> context) {
      context.emit(
          ranked.page(), BigDecimal.valueOf(-ranked.negatedRank(), DIGITS).toPlainString());
    }
  }
}
