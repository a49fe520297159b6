/** Divides the workers' slots equally between the running jobs. Nothing here is API. */
package dev.troupe.mapreduce.share;
