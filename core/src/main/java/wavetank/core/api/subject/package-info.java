/** Subject matching, lookup by pattern and subject transforms. */
@NullMarked
package wavetank.core.api.subject;

import org.jspecify.annotations.NullMarked;
