package dev.troupe.mapreduce.pipeline.type;

/**
 * Marks a pipeline, which {@link FunctionStream} copies field by field unless it is {@code
 * Serializable}.
 */
public interface CopiedByFields {}
