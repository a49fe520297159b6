/** The replicated store as a node's service. Begin at {@code StoreService}. */
package dev.troupe.app.node.store;
