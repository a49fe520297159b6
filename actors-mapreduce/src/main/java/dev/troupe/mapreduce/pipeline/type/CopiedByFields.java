package dev.troupe.mapreduce.pipeline.type;

import org.apache.pekko.annotation.InternalApi;

/**
 * Marks a pipeline, which {@link FunctionStream} copies field by field unless it is {@code
 * Serializable}.
 */
@InternalApi
public interface CopiedByFields {}
