package dev.rumor.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.host.NodeObserver;
import dev.rumor.host.ScriptedNode;
import dev.rumor.host.TestKeys;
import dev.rumor.host.feature.FeatureHost;
import dev.rumor.host.feature.NodeFeature;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.storage.log.MemoryStore;
import dev.rumor.storage.log.Store;
import dev.rumor.tcp.TcpHost;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Adds the features `a` and `b` to a node, and compares the order of their calls.
class NodeAssemblyTest {

    private static final String START = "a.Started b.Started a.start b.start ";
    private static final String STOP = "a.StopRequested b.StopRequested ";
    private static final String CLOSE = "a.close b.close ";
    private static final String END = "b.awaitEnd a.awaitEnd store.close";

    private final List<String> calls = new CopyOnWriteArrayList<>();
    private String failingCall = "";
    private List<Effect> effectsOfDetail = List.of();
    private TcpHost tcp;

    private final class Recorder implements NodeFeature {

        private final String name;
        private final FeatureHost host;

        Recorder(String name, FeatureHost host) {
            this.name = name;
            this.host = host;
            if (failingCall.equals(name + ".new")) {
                throw new IllegalStateException(failingCall + " has failed");
            }
        }

        @Override
        public void start() {
            note("start");
        }

        @Override
        public void linked(long link, String member) {
            note("linked:" + member);
        }

        /// Ignores the events that other features send at times of their own.
        @Override
        public void eventHandled(Event event, List<Effect> effects) {
            if (event instanceof Event.Started || event instanceof Event.StopRequested || !effects.isEmpty()) {
                note(event.getClass().getSimpleName());
            }
        }

        @Override
        public void close(String reason) {
            note(host.isStopping() ? "close" : "close:" + reason);
        }

        @Override
        public void awaitEnd() {
            note("awaitEnd");
        }

        private void note(String method) {
            String call = name + "." + method;
            calls.add(host.isOnLoop() == method.equals("awaitEnd") ? call + ":wrong-thread" : call);
            if (call.equals(failingCall)) {
                throw new IllegalStateException(call + " has failed");
            }
        }
    }

    @AfterEach
    void close() {
        if (tcp != null) {
            tcp.close().exceptionally(failed -> null).join();
        }
    }

    @Test
    void featuresRunInTheirOrderAndEndInReverseBeforeTheStore() throws IOException {
        start();
        try (Socket peer = new Socket("127.0.0.1", tcp.address().getPort())) {
            peer.getOutputStream().write("RUMP".getBytes(StandardCharsets.US_ASCII));
            await().until(() -> calls.contains("b.Connected"));
        }
        tcp.close();
        tcp.close().join();

        assertCalls(START + "a.linked:peer b.linked:peer a.Connected b.Connected " + STOP + CLOSE + END);
    }

    @Test
    void aDuplicateClosesItsFeaturesWithoutStopping() throws IOException {
        effectsOfDetail = List.of(new Effect.RefuseIdentity("other", "copy"));
        start();
        tcp.setDetail("test", "");
        await().until(() -> calls.contains("b.close:copy"));
        tcp.close().join();

        assertCalls(START + "a.DetailChanged b.DetailChanged a.close:copy b.close:copy " + STOP + CLOSE + END);
    }

    @Test
    void aFailedConstructorClosesTheStoreAndCallsNoFeature() {
        failingCall = "b.new";

        assertThatThrownBy(this::start).hasMessage("b.new has failed");
        assertCalls("store.close");
    }

    @Test
    void aFailedStartStopsTheNodeAndAllFeatures() throws IOException {
        failingCall = "a.start";
        start();

        assertThatThrownBy(tcp.ready()::join).hasMessageContaining("a.start has failed");
        assertThatThrownBy(tcp.ended()::join).hasMessageContaining("a.start has failed");
        assertCalls("a.Started b.Started a.start " + CLOSE + CLOSE + END);
    }

    @Test
    void aFailedEventStopsTheNodeAndAllFeatures() throws IOException {
        failingCall = "a.DetailChanged";
        effectsOfDetail = List.of(new Effect.Disconnect("other"));
        start();
        tcp.setDetail("test", "");

        assertThatThrownBy(tcp.ended()::join).hasMessageContaining("a.DetailChanged has failed");
        assertCalls(START + "a.DetailChanged " + CLOSE + CLOSE + END);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.close", "b.awaitEnd"})
    void aFailedStopIsReportedAndSkipsNoStep(String call) throws IOException {
        failingCall = call;
        start();

        assertThatThrownBy(tcp.close()::join).hasMessageContaining(call + " has failed");
        assertCalls(START + STOP + CLOSE + END);
    }

    private void assertCalls(String expected) {
        assertThat(calls).containsExactly(expected.split(" "));
    }

    private void start() throws IOException {
        var options = new TcpHost.Options(
                "test",
                "default",
                new Address("127.0.0.1", 0),
                null,
                List.of(),
                1_024,
                Optional.empty(),
                NodeObserver.NONE,
                (post, loop) -> recordingClose(new MemoryStore(post)),
                bound -> ScriptedNode.of(this::effects));
        tcp = NodeAssembly.start(
                        TestHost.options(options, 1 << 20, TestKeys.OPTIONS),
                        host -> List.of(new Recorder("a", host), new Recorder("b", host)))
                .tcp();
    }

    private List<Effect> effects(Event event) {
        return switch (event) {
            case Event.Connected connected -> List.of(new Effect.Accept(connected.link(), "peer"));
            case Event.DetailChanged(String name, String _) when name.equals("test") -> effectsOfDetail;
            default -> List.of();
        };
    }

    private Store recordingClose(Store store) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.getName().equals("close")) {
                calls.add("store.close");
            }
            return method.invoke(store, arguments);
        };
        return (Store) Proxy.newProxyInstance(Store.class.getClassLoader(), new Class<?>[] {Store.class}, handler);
    }
}
