/** Opens a command's HTTP requests to a node, as the right user. Begin at {@code NodeRoutes}. */
package dev.troupe.app.routes;
