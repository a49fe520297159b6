/**
 * What only the operation logs of earlier releases hold. The master reads it when it opens its log,
 * and never writes it.
 */
package dev.troupe.gfs.migration;
