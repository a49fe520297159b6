/** The actor behind a client, which repeats its requests to the registry. */
package dev.troupe.mapreduce.client;
