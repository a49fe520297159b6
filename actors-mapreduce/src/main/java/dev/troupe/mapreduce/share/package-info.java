/**
 * Divides the workers' slots equally between users, and between their jobs. Nothing here is API.
 */
package dev.troupe.mapreduce.share;
