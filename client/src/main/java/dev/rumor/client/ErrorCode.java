package dev.rumor.client;

import org.jspecify.annotations.NullMarked;

/// Why a request has failed. The Java API, the client protocol and HTTP report the same code for the same cause.
/// Later releases can add codes, so a `switch` needs a `default`.
@NullMarked
public enum ErrorCode implements Labelled {
    /// The request is malformed, or a value is out of range.
    INVALID(false),
    /// A value, a payload or the whole request is larger than the node allows.
    TOO_LARGE(false),
    /// The client lacks a right, or has no valid credentials.
    DENIED(false),
    /// The node does not know the answer, for example which members have stored a record.
    NOT_KNOWN(false),
    /// A key does not have the expected value.
    CONDITION_FAILED(false),
    /// The node or the cluster runs a release that lacks this feature.
    NEEDS_UPGRADE(false),
    /// The record log or the disk is full, or the limit for all keys is reached.
    QUOTA(true),
    /// The node is starting, has not caught up, or lacks the members that the request needs.
    NOT_READY(true),
    /// The node has too many requests or connections, or its disk is too slow.
    OVERLOADED(true),
    /// The node is stopping or has stopped.
    STOPPED(true),
    /// The client could not connect, so it has sent no request.
    UNREACHABLE(true),
    /// The request may have had its effect. For example, the connection was lost before the answer. With every
    /// other code, the request had no effect.
    OUTCOME_UNKNOWN(false);

    private final boolean isRetrySafe;

    ErrorCode(boolean isRetrySafe) {
        this.isRetrySafe = isRetrySafe;
    }

    /// Whether the request had no effect, and can succeed unchanged later or on another node.
    public boolean isRetrySafe() {
        return isRetrySafe;
    }
}
