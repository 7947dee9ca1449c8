/** Nodes as their daemons put them together, over loopback. */
@org.jspecify.annotations.NullMarked
package io.objectio.protocol.node;
