package dev.rumor.client.text;

import java.io.Serializable;
import org.jspecify.annotations.NullMarked;

/// Accompanies the message with which a node refuses a value, because that message can quote the value.
///
/// @param textWithoutValue replaces the message for a user who hides the key
@NullMarked
public record ValueRefusal(String key, String textWithoutValue) implements Serializable {}
