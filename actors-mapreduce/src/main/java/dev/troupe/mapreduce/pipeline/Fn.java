package dev.troupe.mapreduce.pipeline;

import java.io.Serializable;
import java.util.function.Function;

/** A function of a pipeline. It never returns null. */
@FunctionalInterface
public interface Fn<A, R> extends Function<A, R>, Serializable {}
