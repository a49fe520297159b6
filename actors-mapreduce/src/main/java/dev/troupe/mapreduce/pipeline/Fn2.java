package dev.troupe.mapreduce.pipeline;

import java.io.Serializable;
import java.util.function.BiFunction;

/** A function of a pipeline with two arguments. It never returns null. */
@FunctionalInterface
public interface Fn2<A, B, R> extends BiFunction<A, B, R>, Serializable {}
