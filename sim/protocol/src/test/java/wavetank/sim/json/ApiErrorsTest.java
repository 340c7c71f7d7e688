package wavetank.sim.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.common.ApiError;

/** Checks the error catalog against the errors that real servers returned. */
class ApiErrorsTest {
    private static final String PLACEHOLDER = "\u0000";

    @Test
    void everyCapturedErrorIsInTheCatalog() throws ReflectiveOperationException {
        Map<Integer, ApiError> catalog = catalog();
        int capturedCount = 0;
        for (RecordedExchanges.Exchange exchange : RecordedExchanges.exchanges()) {
            for (JsonNode response : exchange.responses()) {
                JsonNode error = response.path("error");
                if (error.has("err_code")) {
                    capturedCount++;
                    ApiError expected = catalog.get(error.get("err_code").asInt());
                    assertMatches(Objects.requireNonNull(expected, error::toString), error);
                }
            }
        }
        assertThat(capturedCount).isGreaterThan(40);
    }

    private static void assertMatches(ApiError expected, JsonNode captured) {
        assertThat(captured.get("code").asInt()).isEqualTo(expected.code());
        String template = expected.description();
        int placeholderIndex = template.indexOf(PLACEHOLDER);
        String description = captured.get("description").asString();
        if (placeholderIndex < 0) {
            assertThat(description).isEqualTo(template);
        } else {
            assertThat(description)
                    .startsWith(template.substring(0, placeholderIndex))
                    .endsWith(template.substring(template.lastIndexOf(PLACEHOLDER) + 1));
        }
    }

    @Test
    void errorCodesAreUnique() throws ReflectiveOperationException {
        assertThat(catalog()).hasSize(declaredErrorCount());
    }

    private static int declaredErrorCount() {
        int count = 0;
        for (Field field : ApiErrors.class.getFields()) {
            count += field.getType() == ApiError.class ? 1 : 0;
        }
        for (Method method : ApiErrors.class.getDeclaredMethods()) {
            count += isFactory(method) ? 1 : 0;
        }
        return count;
    }

    private static boolean isFactory(Method method) {
        return Modifier.isPublic(method.getModifiers()) && method.getReturnType() == ApiError.class;
    }

    private static Map<Integer, ApiError> catalog() throws ReflectiveOperationException {
        Map<Integer, ApiError> catalog = new TreeMap<>();
        for (Field field : ApiErrors.class.getFields()) {
            if (field.get(null) instanceof ApiError error) {
                catalog.put(error.errCode(), error);
            }
        }
        for (Method method : ApiErrors.class.getDeclaredMethods()) {
            if (isFactory(method) && method.getParameterTypes()[0] == String.class) {
                Object[] values = Collections.nCopies(method.getParameterCount(), PLACEHOLDER)
                        .toArray();
                ApiError error = (ApiError) method.invoke(null, values);
                catalog.put(error.errCode(), error);
            } else if (isFactory(method)) {
                ApiError error = (ApiError) method.invoke(null, 0);
                catalog.put(error.errCode(), error);
            }
        }
        return catalog;
    }
}
