/** What a daemon shows its operator: health and metrics over plain HTTP on loopback (Netty event loop; answers come from memory), and a bound on lines of its log. */
@org.jspecify.annotations.NullMarked
package io.objectio.common.ops;
