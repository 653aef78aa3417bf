package dev.rumor.simulation.planted;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// The commands `swarm --planted`, which prints a seed that finds each bug, and `swarm --with-bug`.
public final class PlantedBugsCommand {

    private static final Path DAEMON = Path.of("daemon");
    private static final int MAX_MESSAGE_LENGTH = 90;

    private PlantedBugsCommand() {}

    public static void main(String[] args) throws IOException {
        boolean hasText = args.length > 1 && !args[1].startsWith("--");
        String text = hasText ? args[1] : "";
        List<String> options = List.of(args).subList(hasText ? 2 : 1, args.length);
        List<PlantedBug> bugs = PlantedBug.all().stream()
                .filter(bug -> bug.description().contains(text))
                .toList();
        require(!bugs.isEmpty(), "no planted bug has '" + text + "' in its description");
        if (args[0].equals("--with-bug")) {
            require(bugs.size() == 1, "--with-bug needs one bug, but '" + text + "' matches " + bugs.size());
            new PatchedCore(bugs, DAEMON).runCommand(bugs.getFirst(), options);
        } else {
            require(String.join(" ", options).matches("(--first [0-9]{1,18})?"), "--planted takes only --first SEED");
            OptionalLong first =
                    options.stream().skip(1).mapToLong(Long::parseLong).findFirst();
            System.exit(search(bugs, first) ? 0 : 1);
        }
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            System.err.println("swarm: " + problem + "; see swarm --help");
            System.exit(2);
        }
    }

    private static boolean search(List<PlantedBug> bugs, OptionalLong firstSeed) throws IOException {
        BugSearch search = new BugSearch(new PatchedCore(bugs, DAEMON));
        int found = 0;
        System.out.println("| Bug | Found by seed | Seeds tried | Message |\n|---|---|---|---|");
        for (PlantedBug bug : bugs) {
            Optional<BugSearch.Finding> finding = search.find(bug, firstSeed);
            found += finding.isPresent() ? 1 : 0;
            System.out.printf(
                    "| %s | %s |%n",
                    bug.description(),
                    finding.map(PlantedBugsCommand::cells).orElse("none | " + BugSearch.MAX_SEEDS + " |"));
        }
        System.out.printf("%nfound %d of %d bugs%n", found, bugs.size());
        return found == bugs.size();
    }

    private static String cells(BugSearch.Finding finding) {
        String message = finding.violation();
        return finding.seed() + " | " + finding.attempts() + " | "
                + (message.length() > MAX_MESSAGE_LENGTH ? message.substring(0, MAX_MESSAGE_LENGTH) + " ..." : message);
    }
}
