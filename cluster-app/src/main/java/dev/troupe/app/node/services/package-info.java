/**
 * Starts the services of a node's roles, and gathers their states. Begin at {@code PlayedServices}.
 */
package dev.troupe.app.node.services;
