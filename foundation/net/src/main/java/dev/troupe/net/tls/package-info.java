/**
 * TLS from PEM files, for every port of a process: reading the files as people save them, saying
 * what is wrong with them, and telling why a peer is refused.
 */
package dev.troupe.net.tls;
