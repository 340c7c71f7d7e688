package wavetank.sim.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.Payload;
import wavetank.core.api.monitor.ConnectionList;
import wavetank.core.api.monitor.EventFilter;
import wavetank.core.api.monitor.MonitorOptions;
import wavetank.sim.gocompat.JsonException;

/** Tests the cases of the monitoring data binding that the captured responses do not cover. */
final class MonitorBindingTest {
    private static final String PING = "$SYS.REQ.SERVER.PING.";

    /** Jackson silently ignores a mix-in component that matches nothing, for example after a rename. */
    @Test
    void everyMixInComponentExistsInItsRecord() {
        ApiJson.MIX_INS.forEach((record, mixIn) ->
                assertThat(componentNames(record)).as(record.getName()).containsAll(componentNames(mixIn)));
    }

    private static List<String> componentNames(Class<?> record) {
        return Stream.of(record.getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    VARZ      | {"server_name":"n1"}
                    HEALTHZ   | {}
                    HEALTHZ   | {"js-enabled-only":true,"js-meta-only":true,"stream":"S","details":true,"cluster":"c"}
                    RAFTZ     | {"cluster":"c","account":"A","group":""}
                    IPQUEUESZ | {"cluster":"c","all":true,"filter":"\\u003c"}
                    ROUTEZ    | {"subscriptions":true,"subscriptions_detail":false}
                    GATEWAYZ  | {"name":"g","accounts":true,"account_name":"A","subscriptions":false,\
                    "subscriptions_detail":true}
                    CONNZ     | {"sort":"cid","auth":true,"subscriptions":false,"subscriptions_detail":true,\
                    "offset":1,"limit":2,"cid":3,"mqtt_client":"","state":2,"user":"u","acc":"A","filter_subject":"s"}
                    LEAFZ     | {"subscriptions":true,"account":"A"}
                    ACCOUNTZ  | {"account":"A"}
                    SUBSZ     | {"offset":0,"limit":5,"subscriptions":true,"test":"s"}
                    ACCSTATZ  | {"accounts":["A"],"include_unused":true}
                    PROFILEZ  | {"name":"heap","debug":1}
                    KICK      | {"cid":7}
                    """)
    void roundTripsRequestOptions(String endpoint, String body) {
        ApiRequest request = RequestReader.read(PING + endpoint, Payload.of(body));
        assertThat(RequestWriter.write(request).text()).isEqualTo(body);
    }

    @Test
    void clampsIntegersThatOnlyGoCanRepresent() {
        ApiRequest request = RequestReader.read(PING + "SUBSZ", Payload.of("{\"limit\":99999999999}"));
        assertThat(request)
                .isEqualTo(new ApiRequest.Monitor(
                        new MonitorOptions.Subsz(0, Integer.MAX_VALUE, false, "", ""), EventFilter.ALL));
    }

    @Test
    void readsMissingAndNullFieldsAsZeroValues() {
        ConnectionList list = readConnz("[null,{\"cid\":18446744073709551615,\"ip\":null,\"port\":null,\"new\":[1]}]");
        assertThat(list.now()).isEqualTo(ApiTime.ZERO);
        assertThat(list.entries()).singleElement().satisfies(entry -> {
            assertThat(entry.cid()).isEqualTo(-1);
            assertThat(entry.ip()).isEmpty();
            assertThat(entry.port()).isZero();
            assertThat(entry.stop()).isNull();
            assertThat(entry.rttNanos()).isEqualTo(-1);
            assertThat(entry.subscriptionList()).isEmpty();
        });
    }

    @Test
    void rejectsInvalidValues() {
        assertThatThrownBy(() -> readConnz("[{\"rtt\":\"soon\"}]"))
                .isInstanceOf(JsonException.class)
                .hasMessage("time: invalid duration \"soon\"");
    }

    @Test
    void readsValuesOfTheWrongTypeAsZeroValues() {
        ConnectionList list =
                readConnz("[7,{\"port\":\"x\",\"cid\":\"1\",\"ip\":{},\"subscriptions_list\":[1,\"a\"]}]");
        assertThat(list.entries()).singleElement().satisfies(entry -> {
            assertThat(entry.port()).isZero();
            assertThat(entry.cid()).isZero();
            assertThat(entry.ip()).isEmpty();
            assertThat(entry.subscriptionList()).containsExactly("a");
        });
    }

    private static ConnectionList readConnz(String connections) {
        String body = "{\"server_id\":\"N\",\"num_connections\":1,\"connections\":" + connections + "}";
        return (ConnectionList) ResponseReader.readMonitorData(Payload.of(body));
    }
}
