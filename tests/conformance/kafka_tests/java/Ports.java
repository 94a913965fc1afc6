package kafkalab;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import kafka.server.SharedServer;
import org.apache.kafka.common.Endpoint;

/** Hands the ports that a Kafka node would listen on to a KafkaLab node. */
final class Ports {
    /** Sockets that are bound but do not listen. A node can still listen on their ports, but the system gives them to no other test. */
    private static final List<SocketChannel> RESERVATIONS = new ArrayList<>();

    private Ports() {}

    /** Opens a listener's socket as Kafka would, because the test kit may have bound it already, and returns its port. */
    static synchronized int claim(SharedServer shared, Endpoint listener) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        InetSocketAddress address = new InetSocketAddress(loopback, listener.port());
        int port;
        try (ServerSocketChannel socket = shared.socketFactory().openServerSocket(listener.listener(), address, -1, -1)) {
            port = socket.socket().getLocalPort();
        }
        SocketChannel reservation = SocketChannel.open().setOption(StandardSocketOptions.SO_REUSEADDR, true);
        RESERVATIONS.add(reservation);
        reservation.bind(new InetSocketAddress(loopback, port));
        return port;
    }

    static synchronized void releaseAll() throws IOException {
        for (SocketChannel reservation : RESERVATIONS) {
            reservation.close();
        }
        RESERVATIONS.clear();
    }
}
