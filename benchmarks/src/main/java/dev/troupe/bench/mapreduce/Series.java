package dev.troupe.bench.mapreduce;

import dev.troupe.bench.result.Spread;
import dev.troupe.bench.work.Stint;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One work, done again and again by a system from its start.
 *
 * @param laps for each job of the hour, the seconds of each question
 * @param processorSeconds of everything from the start to the end of a rest after the last job
 */
record Series(Method method, List<Stint> jobs, List<List<Double>> laps, double processorSeconds) {

  List<Double> seconds() {
    return jobs.stream().map(Stint::seconds).toList();
  }

  boolean isLevel() {
    return method.isLevel(seconds());
  }

  /** The spread of the last ones, of a figure that each job has. */
  Spread steady(List<Double> figures) {
    return Spread.of(figures.subList(Math.max(1, figures.size() - method.runs()), figures.size()));
  }

  /** For programs: names and values of JSON. */
  Map<String, Object> figures() {
    Map<String, Object> figures = new LinkedHashMap<>();
    figures.put("firstSeconds", jobs.get(0).seconds());
    if (method.has(Method.Figure.STEADY)) {
      figures.put("steadySeconds", steady(seconds()));
      figures.put("level", isLevel());
    }
    figures.put("allProcessorSeconds", processorSeconds);
    figures.put("seconds", seconds());
    figures.put("processorSeconds", jobs.stream().map(Stint::processorSeconds).toList());
    if (!laps.isEmpty()) {
      figures.put("questionSeconds", laps);
    }
    return figures;
  }
}
