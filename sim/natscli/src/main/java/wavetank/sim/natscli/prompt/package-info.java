/**
 * Interactive input: the {@link Prompter} interface, its scripted and non-interactive implementations, and the prompt
 * colors. The terminal implementation is in the {@code cli} module.
 */
@NullMarked
package wavetank.sim.natscli.prompt;

import org.jspecify.annotations.NullMarked;
