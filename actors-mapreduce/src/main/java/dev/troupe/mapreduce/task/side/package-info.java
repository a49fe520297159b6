/** The side files that each task of a job finds on its local disk. Begin at {@code SideFiles}. */
package dev.troupe.mapreduce.task.side;
