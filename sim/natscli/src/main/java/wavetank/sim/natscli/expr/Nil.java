package wavetank.sim.natscli.expr;

/** The {@code nil} value of the expression language. */
public enum Nil {
    NIL
}
