/** Lets tests of other packages run the tasks of a repair manager. */
@org.jspecify.annotations.NullMarked
package io.objectio.repair.execute;
