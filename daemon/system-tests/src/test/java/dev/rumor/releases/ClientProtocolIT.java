package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import java.beans.Expression;
import java.net.URLClassLoader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The clients of the last release still send and read their numbers, so a number cannot get another meaning.
@Tag("promises")
class ClientProtocolIT {

    private static final String RESERVED = "reserved";

    @Test
    void eachFieldAndConstantOfARemainingTypeIsUnchangedOrReserved() throws Exception {
        Map<String, Map<Integer, String>> released = types(Release.last());
        Map<String, Map<Integer, String>> current = types(Release.CURRENT);
        released.keySet().retainAll(current.keySet());

        assertThat(released).containsKeys("ClientRequest", "Failure");
        assertThat(released)
                .allSatisfy((type, numbers) -> numbers.forEach(
                        (number, meaning) -> assertThat(current.get(type).get(number))
                                .as("number %d of %s", number, type)
                                .isIn(meaning, RESERVED)));
    }

    /// The meaning of each number in each type of the schema that is compiled into the program.
    private static Map<String, Map<Integer, String>> types(Release release) throws Exception {
        Object value;
        try (URLClassLoader loader = release.newClassLoader()) {
            value = loader.loadClass("dev.rumor.proto.client.v2.ClientRequest");
            for (String method : List.of("getDescriptor", "getFile", "toProto", "toByteArray")) {
                value = new Expression(value, method, null).getValue();
            }
        }
        FileDescriptorProto file = FileDescriptorProto.parseFrom((byte[]) value);
        Map<String, Map<Integer, String>> types = new HashMap<>();
        addTypes("", file.getMessageTypeList(), file.getEnumTypeList(), types);
        return types;
    }

    private static void addTypes(
            String prefix,
            List<DescriptorProto> messages,
            List<EnumDescriptorProto> enums,
            Map<String, Map<Integer, String>> types) {
        for (EnumDescriptorProto type : enums) {
            Map<Integer, String> numbers = new HashMap<>();
            type.getValueList().forEach(each -> numbers.put(each.getNumber(), each.getName()));
            type.getReservedRangeList().stream()
                    .flatMapToInt(range -> IntStream.rangeClosed(range.getStart(), range.getEnd()))
                    .forEach(number -> numbers.put(number, RESERVED));
            types.put(prefix + type.getName(), numbers);
        }
        for (DescriptorProto message : messages) {
            Map<Integer, String> numbers = new HashMap<>();
            message.getFieldList()
                    .forEach(each -> numbers.put(
                            each.getNumber(),
                            each.getLabel() + " " + each.getType() + " " + each.getTypeName() + " " + each.getName()));
            message.getReservedRangeList().stream()
                    .flatMapToInt(range -> IntStream.range(range.getStart(), range.getEnd()))
                    .forEach(number -> numbers.put(number, RESERVED));
            types.put(prefix + message.getName(), numbers);
            addTypes(prefix + message.getName() + ".", message.getNestedTypeList(), message.getEnumTypeList(), types);
        }
    }
}
