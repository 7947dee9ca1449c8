/** Host names, so that a cluster outlives its name servers (docs/decisions/0052). */
@org.jspecify.annotations.NullMarked
package io.objectio.common.names;
