package wavetank.architecture;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.Comparator;
import java.util.function.Predicate;

/** An ArchUnit condition that reports each forbidden access or type as a separate violation. */
final class ForbiddenAccess extends ArchCondition<JavaClass> {
    private final String description;
    private final Predicate<JavaAccess<?>> banned;
    private final Predicate<JavaClass> bannedType;

    private ForbiddenAccess(String description, Predicate<JavaAccess<?>> banned, Predicate<JavaClass> bannedType) {
        super("not " + description);
        this.description = description;
        this.banned = banned;
        this.bannedType = bannedType;
    }

    static ForbiddenAccess of(String description, Predicate<JavaAccess<?>> banned) {
        return of(description, banned, type -> false);
    }

    static ForbiddenAccess of(String description, Predicate<JavaAccess<?>> banned, Predicate<JavaClass> bannedType) {
        return new ForbiddenAccess(description, banned, bannedType);
    }

    @Override
    public void check(JavaClass type, ConditionEvents events) {
        if (bannedType.test(type)) {
            events.add(SimpleConditionEvent.violated(type, type.getName() + " must not " + description));
        }
        type.getAccessesFromSelf().stream()
                .filter(banned)
                .sorted(Comparator.comparing(JavaAccess::getDescription))
                .forEach(access -> events.add(SimpleConditionEvent.violated(
                        access, "must not " + description + ": " + access.getDescription())));
    }
}
