package wavetank.launcher;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.H_INVOKESTATIC;
import static org.objectweb.asm.Opcodes.H_NEWINVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * The class for one lambda, by the contract of {@link java.lang.invoke.LambdaMetafactory#metafactory}: a field for each value that it captures, and one method,
 * which calls its body. One that captures nothing has a single instance.
 */
final class LambdaClass {
    private static final Type OBJECT = Type.getType(Object.class);
    private static final String INSTANCE = "INSTANCE";
    private static final String CAPTURED = "captured";

    private final ClassNode made = new ClassNode();
    private final Type self;

    /** From what it captures to its interface. */
    private final Method factory;

    private final Type[] captured;

    /** The method of its interface, erased, and the types that its arguments have here. */
    private final Method implemented;

    private final Type[] arguments;
    private final Handle body;

    LambdaClass(String name, InvokeDynamicInsnNode site) {
        this.self = Type.getObjectType(name);
        this.factory = new Method("capture$", site.desc);
        this.captured = factory.getArgumentTypes();
        this.implemented = new Method(site.name, ((Type) site.bsmArgs[0]).getDescriptor());
        this.body = (Handle) site.bsmArgs[1];
        this.arguments = ((Type) site.bsmArgs[2]).getArgumentTypes();
    }

    /** Those that are serializable or have several interfaces are left to the Java machine. */
    static boolean isPlainLambda(InvokeDynamicInsnNode site) {
        return site.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")
                && site.bsm.getName().equals("metafactory");
    }

    /** The instruction that takes what is captured from the stack, and leaves the lambda there. */
    AbstractInsnNode instance() {
        return captured.length == 0
                ? new FieldInsnNode(GETSTATIC, self.getInternalName(), INSTANCE, face().getDescriptor())
                : new MethodInsnNode(INVOKESTATIC, self.getInternalName(), factory.getName(), factory.getDescriptor());
    }

    /** The class, in that version of the format. */
    ClassNode write(int version) {
        String[] interfaces = {face().getInternalName()};
        made.visit(
                version, ACC_FINAL | ACC_SYNTHETIC, self.getInternalName(), null, OBJECT.getInternalName(), interfaces);
        writeFactory(writeConstructor());
        writeCall();
        return made;
    }

    private Type face() {
        return factory.getReturnType();
    }

    private GeneratorAdapter method(int access, Method method) {
        return new GeneratorAdapter(access, method, null, null, made);
    }

    private Method writeConstructor() {
        Method constructor = new Method("<init>", Type.VOID_TYPE, captured);
        GeneratorAdapter code = method(ACC_PRIVATE, constructor);
        code.loadThis();
        code.invokeConstructor(OBJECT, Method.getMethod("void <init>()"));
        for (int i = 0; i < captured.length; i++) {
            made.visitField(ACC_PRIVATE | ACC_FINAL, CAPTURED + i, captured[i].getDescriptor(), null, null);
            code.loadThis();
            code.loadArg(i);
            code.putField(self, CAPTURED + i, captured[i]);
        }
        code.returnValue();
        return constructor;
    }

    private void writeFactory(Method constructor) {
        boolean single = captured.length == 0;
        GeneratorAdapter code = method(ACC_STATIC, single ? Method.getMethod("void <clinit>()") : factory);
        code.newInstance(self);
        code.dup();
        code.loadArgs();
        code.invokeConstructor(self, constructor);
        if (single) {
            made.visitField(ACC_STATIC | ACC_FINAL, INSTANCE, face().getDescriptor(), null, null);
            code.putStatic(self, INSTANCE, face());
        }
        code.returnValue();
    }

    private void writeCall() {
        GeneratorAdapter code = method(ACC_PUBLIC, implemented);
        Type owner = Type.getObjectType(body.getOwner());
        List<Type> wanted = new ArrayList<>(List.of(Type.getArgumentTypes(body.getDesc())));
        boolean constructs = body.getTag() == H_NEWINVOKESPECIAL;
        if (constructs) {
            code.newInstance(owner);
            code.dup();
        } else if (body.getTag() != H_INVOKESTATIC) {
            wanted.add(0, owner);
        }
        load(code, wanted);
        code.visitMethodInsn(invocation(), body.getOwner(), body.getName(), body.getDesc(), body.isInterface());
        convert(code, constructs ? owner : Type.getReturnType(body.getDesc()), implemented.getReturnType());
        code.returnValue();
    }

    /** What is captured, then the arguments, as the body wants them. */
    private void load(GeneratorAdapter code, List<Type> wanted) {
        for (int i = 0; i < captured.length; i++) {
            code.loadThis();
            code.getField(self, CAPTURED + i, captured[i]);
        }
        for (int i = 0; i < arguments.length; i++) {
            code.loadArg(i);
            convert(code, implemented.getArgumentTypes()[i], arguments[i]);
            convert(code, arguments[i], wanted.get(captured.length + i));
        }
    }

    private int invocation() {
        return switch (body.getTag()) {
            case H_NEWINVOKESPECIAL -> INVOKESPECIAL;
            case H_INVOKESTATIC -> INVOKESTATIC;
            default -> body.isInterface() ? INVOKEINTERFACE : INVOKEVIRTUAL;
        };
    }

    /** Widens, boxes, unboxes or casts what is on top of the stack. */
    private static void convert(GeneratorAdapter code, Type from, Type to) {
        if (from.equals(to) || to.equals(Type.VOID_TYPE)) {
            return;
        }
        if (isPrimitive(from) && isPrimitive(to)) {
            code.cast(from, to);
        } else if (isPrimitive(from)) {
            code.valueOf(from);
        } else if (isPrimitive(to)) {
            Type held = from.equals(Type.getType(Character.class)) ? Type.CHAR_TYPE : to;
            code.unbox(held);
            code.cast(held, to);
        } else {
            code.checkCast(to);
        }
    }

    private static boolean isPrimitive(Type type) {
        return type.getSort() < Type.ARRAY;
    }
}
