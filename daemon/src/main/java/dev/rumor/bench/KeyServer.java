package dev.rumor.bench;

import dev.rumor.client.Address;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/// A process that serves keys over HTTP.
///
/// @param path the part of the URL before a key
/// @param query the part of the URL after a key, with which `GET` returns only the value
/// @param credentials the header that each request needs, followed by CRLF; empty without security
@NullMarked
public record KeyServer(
        String name, ProcessHandle process, Address address, String path, String query, String credentials) {

    private static final int POLL_MILLIS = 5;

    public static KeyServer withRoutesOfRumor(String name, ProcessHandle process, Address address) {
        return new KeyServer(name, process, address, "/v1/keys/", "", "");
    }

    public KeyServer withBearer(String bearer) {
        return new KeyServer(name, process, address, path, query, "Authorization: Bearer " + bearer + "\r\n");
    }

    /// @param headers each followed by CRLF
    public String request(String method, String target, String headers) {
        return method + " " + target + " HTTP/1.1\r\nHost: " + address + "\r\n" + credentials + headers + "\r\n";
    }

    public String getRequest(String key) {
        return request("GET", path + key + query, "");
    }

    public String putRequest(String key, String value) {
        return request("PUT", path + key, "Content-Length: " + value.length() + "\r\n") + value;
    }

    public HttpAnswer get(String key) throws IOException {
        return LoadConnection.exchange(address, getRequest(key));
    }

    public HttpAnswer put(String key, String value) throws IOException {
        return checkPut(LoadConnection.exchange(address, putRequest(key, value)));
    }

    public HttpAnswer checkPut(HttpAnswer answer) throws IOException {
        if (answer.status() != 200 && answer.status() != 201) {
            throw new IOException(name + " answered a PUT with " + answer.summary());
        }
        return answer;
    }

    public void checkGet(HttpAnswer answer, String value) throws IOException {
        if (answer.status() != 200 || !answer.body().equals(value)) {
            throw new IOException(name + " answered a GET with " + answer.summary() + " instead of the last value");
        }
    }

    /// Waits until this server has received a value that was set on any server.
    public void awaitValue(String key, String value) throws IOException, InterruptedException {
        long start = System.nanoTime();
        HttpAnswer answer = get(key);
        while (!answer.body().equals(value) && System.nanoTime() - start < LoadConnection.TIMEOUT.toNanos()) {
            Thread.sleep(POLL_MILLIS);
            answer = get(key);
        }
        checkGet(answer, value);
    }

    /// NaN if the system is not Linux.
    public double residentBytes() throws IOException {
        return IdleDaemon.residentBytes(process.pid());
    }
}
