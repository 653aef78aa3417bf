package dev.rumor.bench;

import dev.rumor.tcp.channel.EventLoops;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Broadcasts records over TCP with as little work as possible: without a protocol and without storage. Each
/// member has a connection to each other member, and writes the length and the payload of each record to all
/// connections. It flushes the connections once for each batch of waiting records.
///
/// The members run on the same event loops as the nodes of Rumor.
public final class NettyCluster implements BenchCluster {

    private static final int LENGTH_BYTES = 4;
    private static final int MAX_BATCH = 256;

    private final Receiver receiver;
    private final int payload;
    private final EventLoops loops = EventLoops.acquire();
    private final List<Member> members;
    private final List<Channel> channels = new ArrayList<>();

    private NettyCluster(int size, int payload, Receiver receiver) {
        this.payload = payload;
        this.receiver = receiver;
        this.members = IntStream.range(0, size)
                .mapToObj(number -> new Member(record -> receive(number, record)))
                .toList();
    }

    public static BenchCluster start(BenchPlan plan, Receiver receiver) throws IOException {
        NettyCluster cluster = new NettyCluster(plan.nodes(), plan.payload(), receiver);
        try {
            for (Member each : cluster.members) {
                each.listen();
            }
            for (Member from : cluster.members) {
                for (Member to : cluster.members) {
                    if (from != to) {
                        from.connect(to);
                    }
                }
            }
            return cluster;
        } catch (IOException failed) {
            cluster.close();
            throw failed;
        }
    }

    @Override
    public void broadcast(int member, byte[] record) {
        members.get(member).broadcast(record);
    }

    /// Netty has no earlier records, so one more member sends as many new ones.
    @Override
    public void addMember(long records) throws IOException, InterruptedException {
        Semaphore received = new Semaphore(0);
        Member source = new Member(record -> {});
        Member joining = new Member(record -> received.release());
        source.listen();
        joining.listen();
        source.connect(joining);
        byte[] record = new byte[payload];
        for (long left = records; left > 0; left -= MAX_BATCH) {
            int count = (int) Math.min(left, MAX_BATCH);
            for (int k = 0; k < count; k++) {
                source.broadcast(record);
            }
            received.acquire(count);
        }
    }

    @Override
    public double sentBytes() {
        return members.stream().mapToLong(each -> each.sentBytes.get()).sum();
    }

    @Override
    public void close() {
        channels.stream().map(Channel::close).toList().forEach(ChannelFuture::awaitUninterruptibly);
        EventLoops.release();
    }

    private Channel awaitOpen(ChannelFuture opened, String failure) throws IOException {
        if (!opened.awaitUninterruptibly().isSuccess()) {
            throw new IOException(failure + ": " + opened.cause().getMessage(), opened.cause());
        }
        channels.add(opened.channel());
        return opened.channel();
    }

    /// All connections of a member use one event loop, because calls to the receiver for the same member must
    /// not overlap.
    private final class Member extends ChannelInitializer<Channel> {
        private final Consumer<ByteBuf> subscriber;
        private final EventLoop loop = loops.next();
        private final List<Channel> others = new ArrayList<>();
        private final Queue<byte[]> waiting = new ConcurrentLinkedQueue<>();
        private final AtomicBoolean scheduled = new AtomicBoolean();
        private final AtomicLong sentBytes = new AtomicLong();
        private Channel server;

        private Member(Consumer<ByteBuf> subscriber) {
            this.subscriber = subscriber;
        }

        private void listen() throws IOException {
            ServerBootstrap bootstrap = new ServerBootstrap()
                    .group(loop)
                    .channel(loops.transport.serverChannel())
                    .childHandler(this);
            server = awaitOpen(
                    bootstrap.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                    "cannot listen on loopback");
        }

        private void connect(Member other) throws IOException {
            Bootstrap bootstrap = new Bootstrap()
                    .group(loop)
                    .channel(loops.transport.clientChannel())
                    .option(ChannelOption.TCP_NODELAY, true)
                    .handler(new ChannelInboundHandlerAdapter());
            others.add(awaitOpen(bootstrap.connect(other.server.localAddress()), "cannot connect over loopback"));
        }

        @Override
        protected void initChannel(Channel accepted) {
            accepted.pipeline()
                    .addLast(new LengthFieldBasedFrameDecoder(Integer.MAX_VALUE, 0, LENGTH_BYTES, 0, LENGTH_BYTES))
                    .addLast(new SimpleChannelInboundHandler<ByteBuf>() {
                        @Override
                        protected void channelRead0(ChannelHandlerContext context, ByteBuf record) {
                            subscriber.accept(record);
                        }
                    });
        }

        private void broadcast(byte[] record) {
            waiting.add(record);
            if (!scheduled.getAndSet(true)) {
                loop.execute(this::send);
            }
        }

        private void send() {
            byte[] record = waiting.poll();
            for (int k = 1; record != null; k++) {
                write(record);
                record = k < MAX_BATCH ? waiting.poll() : null;
            }
            others.forEach(Channel::flush);
            scheduled.set(false);
            if (!waiting.isEmpty() && !scheduled.getAndSet(true)) {
                loop.execute(this::send);
            }
        }

        private void write(byte[] record) {
            ByteBuf frame = server.alloc().buffer(LENGTH_BYTES + record.length);
            frame.writeInt(record.length).writeBytes(record);
            for (Channel each : others) {
                each.write(frame.retainedDuplicate(), each.voidPromise());
            }
            sentBytes.lazySet(sentBytes.getPlain() + (long) frame.readableBytes() * others.size());
            subscriber.accept(frame.skipBytes(LENGTH_BYTES));
            frame.release();
        }
    }

    private void receive(int member, ByteBuf record) {
        int start = record.readerIndex();
        receiver.received(member, record.getLong(start), record.getLong(start + Long.BYTES));
    }
}
