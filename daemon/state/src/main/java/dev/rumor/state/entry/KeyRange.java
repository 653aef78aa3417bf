package dev.rumor.state.entry;

/// A range of keys in one map.
///
/// @param from the first key; [#OPEN] for the begin of the map
/// @param to the first key after the range; [#OPEN] for the end of the map
/// @param hash see [Entries#hash]; 0 if the map has no entries in this range
public record KeyRange(String from, String to, long hash) {

    public static final String OPEN = "";
}
