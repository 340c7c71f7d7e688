/**
 * ArchUnit rules shared by the modules' architecture tests. Each module selects its rules and verifies them against
 * classes that violate them.
 */
@NullMarked
package wavetank.architecture;

import org.jspecify.annotations.NullMarked;
