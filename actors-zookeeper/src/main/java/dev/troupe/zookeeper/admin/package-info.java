/**
 * The requests of operators and their tools: ZooKeeper's four-letter words, and the commands of its
 * AdminServer. Begin with {@link dev.troupe.zookeeper.admin.ZooKeeperAdmin}.
 */
package dev.troupe.zookeeper.admin;
