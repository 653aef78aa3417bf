package dev.rumor.api;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import org.jspecify.annotations.NullMarked;

/// A change of the instances or checks of one member.
@NullMarked
public sealed interface ServiceChange {

    record Register(ServiceDefinition service) implements ServiceChange {}

    record Deregister(String id) implements ServiceChange {}

    record AddCheck(CheckDefinition check) implements ServiceChange {}

    record RemoveCheck(String id) implements ServiceChange {}

    record UpdateCheck(String id, CheckStatus status, String output) implements ServiceChange {}

    /// @param id the id of an instance; empty for the member
    record Maintenance(String id, boolean isEnabled, String reason) implements ServiceChange {}
}
