/** Knows the cluster's nodes, and adds, retires, removes and replaces them. */
package dev.troupe.app.node.membership;
