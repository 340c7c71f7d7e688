package wavetank.sim.natscli.expr;

/** The value of what is not there. */
public enum Nil {
    NIL
}
