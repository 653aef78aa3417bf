package dev.rumor.trial.peers;

import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.bench.BenchCluster;
import dev.rumor.bench.BenchPlan;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.protocols.FD_SOCK2;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.MessageBatch;

/// JGroups with its file `tcp.xml`, on loopback and without the port for diagnostics.
final class JGroupsCluster implements BenchCluster {
    private static final int MAX_ATTEMPTS = 10;

    private final List<JChannel> channels = new ArrayList<>();
    private final Receiver receiver;
    private final boolean isNoDelay;
    private final Semaphore greetings = new Semaphore(0);

    /// Repeats the start, because two members of a large cluster sometimes remain disconnected.
    static JGroupsCluster start(BenchPlan plan, Receiver receiver, boolean isNoDelay) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return new JGroupsCluster(plan, receiver, isNoDelay);
            } catch (IOException failed) {
                if (attempt == MAX_ATTEMPTS) {
                    throw failed;
                }
                System.err.println(failed.getMessage() + "; trying again");
            }
        }
    }

    private JGroupsCluster(BenchPlan plan, Receiver receiver, boolean isNoDelay) throws IOException {
        this.isNoDelay = isNoDelay;
        this.receiver = receiver;
        try {
            List<Integer> ports = DaemonProcess.freePorts(plan.nodes());
            for (int port : ports) {
                join(port, ports.getFirst());
                greet(channels.getLast());
            }
            await("all members of JGroups")
                    .until(() ->
                            channels.stream().allMatch(each -> each.getView().size() == plan.nodes()));

            for (JChannel each : channels) {
                greet(each);
            }
        } catch (Exception failed) {
            close();
            throw new IOException("JGroups did not start: " + failed, failed);
        }
    }

    private void greet(JChannel channel) throws Exception {
        channel.send(null, new byte[1]);
        if (!greetings.tryAcquire(channels.size(), 5, TimeUnit.SECONDS)) {
            throw new IOException("the first message did not arrive");
        }
    }

    private void join(int port, int seed) throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        JChannel channel = new JChannel("tcp.xml").setReceiver(new Subscriber(channels.size()));
        channels.add(channel);
        TCP transport = (TCP) channel.getProtocolStack().getTransport();
        transport.setBindAddress(loopback).setBindPort(port);
        transport.tcpNodelay(isNoDelay);
        transport.getDiagnosticsHandler().setEnabled(false);
        channel.getProtocolStack()
                .<FD_SOCK2>findProtocol(FD_SOCK2.class)
                .setBindAddress(loopback)
                .setPortRange(100);
        channel.getProtocolStack().<GMS>findProtocol(GMS.class).printLocalAddress(false);
        channel.getProtocolStack()
                .<TCPPING>findProtocol(TCPPING.class)
                .setPortRange(0)
                .setInitialHosts2(List.of(new IpAddress(loopback, seed)));
        channel.connect("trial");
    }

    /// JGroups delivers the messages of different senders at the same time, but the receiver takes one at a time.
    private final class Subscriber implements org.jgroups.Receiver {
        private final int member;

        Subscriber(int member) {
            this.member = member;
        }

        @Override
        public synchronized void receive(Message message) {
            deliver(message);
        }

        @Override
        public synchronized void receive(MessageBatch batch) {
            batch.forEach(this::deliver);
        }

        private void deliver(Message message) {
            if (message.getLength() < BenchPlan.MIN_PAYLOAD) {
                greetings.release();
            } else {
                receiver.received(member, message.getArray(), message.getOffset());
            }
        }
    }

    @Override
    public void broadcast(int member, byte[] record) {
        try {
            channels.get(member).send(null, record);
        } catch (Exception failed) {
            receiver.failed("JGroups refused a record: " + failed);
        }
    }

    @Override
    public void close() {
        channels.reversed().forEach(JChannel::close);
    }
}
