package dev.troupe.bench.tx;

import dev.troupe.bench.work.Stint;
import dev.troupe.bench.work.StopWatch;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;

/** Clients that each make one transfer after the other, among so many accounts of each side. */
record Transfers(int clients, int accounts, Duration time) {

  /** Fails unless both sides have exactly the acknowledged transfers. */
  Stint measure(Bank bank) throws Exception {
    long before = bank.total(1);
    List<Bank.Teller> tellers = new ArrayList<>();
    LongAdder made = new LongAdder();
    try {
      while (tellers.size() < clients) {
        tellers.add(bank.teller(tellers.size()));
      }
      Stint timed =
          new StopWatch(bank.processes()).time(latencies -> work(tellers, made, latencies));
      long moved = before + made.sum();
      if (bank.total(0) != -moved || bank.total(1) != moved) {
        throw new IllegalStateException(
            moved + " transfers have left " + bank.total(0) + " and " + bank.total(1));
      }
      return timed;
    } finally {
      for (Bank.Teller teller : tellers) {
        teller.close();
      }
    }
  }

  private long work(List<Bank.Teller> tellers, LongAdder made, Histogram latencies)
      throws IOException, InterruptedException {
    long end = System.nanoTime() + time.toNanos();
    ExecutorService threads = Executors.newFixedThreadPool(clients);
    try {
      for (Future<Long> one :
          tellers.stream()
              .map(teller -> threads.submit(() -> until(end, teller, latencies)))
              .toList()) {
        made.add(one.get(time.plusMinutes(1).toSeconds(), TimeUnit.SECONDS));
      }
      return made.sum();
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("a transfer has failed: " + e, e);
    } finally {
      threads.shutdownNow();
    }
  }

  private long until(long end, Bank.Teller teller, Histogram latencies) throws Exception {
    long count = 0;
    for (long began = System.nanoTime(); began - end < 0; began = System.nanoTime(), count++) {
      teller.transfer(
          ThreadLocalRandom.current().nextInt(accounts),
          ThreadLocalRandom.current().nextInt(accounts));
      latencies.recordValue((System.nanoTime() - began) / 1_000);
    }
    return count;
  }
}
