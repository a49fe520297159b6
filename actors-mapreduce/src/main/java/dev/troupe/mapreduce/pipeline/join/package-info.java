/** Hash joins: bucket by bucket after a shuffle, or against a broadcast table. */
package dev.troupe.mapreduce.pipeline.join;
