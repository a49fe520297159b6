package dev.troupe.mapreduce.pipeline;

import java.io.Serializable;
import java.util.function.Predicate;

/** Tells the rows that a pipeline keeps. */
@FunctionalInterface
public interface Filter<T> extends Predicate<T>, Serializable {}
