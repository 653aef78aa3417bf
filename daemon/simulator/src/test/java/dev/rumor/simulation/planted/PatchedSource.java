package dev.rumor.simulation.planted;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/// A source file with all its planted bugs. A method gets one more copy of its body for each bug, and the
/// [BugSwitch] selects the copy that runs.
final class PatchedSource {

    private record Body(int start, int end) {}

    private final Path file;
    private final String source;
    private final List<Body> bodies = new ArrayList<>();

    /// The last body comes first, so that an insertion does not move the remaining ones.
    private final Map<Body, String> copies =
            new TreeMap<>(Comparator.comparingInt(Body::start).reversed());

    PatchedSource(Path file, JavaFileManager files) throws IOException {
        this.file = file;
        this.source = Files.readString(file);
        JavacTask task = (JavacTask) ToolProvider.getSystemJavaCompiler()
                .getTask(null, files, null, List.of("-proc:none"), null, List.of(text()));
        SourcePositions positions = Trees.instance(task).getSourcePositions();
        CompilationUnitTree unit = task.parse().iterator().next();
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitMethod(MethodTree method, Void unused) {
                if (method.getBody() != null) {
                    int start = (int) positions.getStartPosition(unit, method.getBody());
                    bodies.add(new Body(start, (int) positions.getEndPosition(unit, method.getBody())));
                }
                return null;
            }
        }.scan(unit, null);
    }

    void plant(PlantedBug bug, int number) {
        int index = source.indexOf(bug.original());
        boolean isUnique = index == source.lastIndexOf(bug.original());
        Body body = bodies.stream()
                .filter(each ->
                        isUnique && each.start < index && index + bug.original().length() < each.end)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("'" + bug.original() + "' must occur exactly once in "
                        + file + ", inside a method; update the planted bug '" + bug.description() + "'"));
        String patched = source.substring(body.start, body.end).replace(bug.original(), bug.replacement());
        copies.merge(
                body,
                "if (" + BugSwitch.class.getName() + ".active == " + number + ") " + patched + " else ",
                String::concat);
    }

    JavaFileObject text() {
        StringBuilder text = new StringBuilder(source);
        copies.forEach((body, branches) -> text.insert(body.end, "}").insert(body.start, "{" + branches));
        return SimpleJavaFileObject.forSource(file.toUri(), text.toString());
    }
}
