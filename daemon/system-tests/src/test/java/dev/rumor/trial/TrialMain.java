package dev.rumor.trial;

import dev.rumor.node.TestTimeout;
import dev.rumor.trial.broadcasts.BroadcastTrial;
import dev.rumor.trial.caches.CacheTrial;
import dev.rumor.trial.consul.ConsulTrial;
import dev.rumor.trial.consumers.ClientRateTrial;
import dev.rumor.trial.consumers.ConsumerRateTrial;
import dev.rumor.trial.consumers.HandledWaitTrial;
import dev.rumor.trial.consumers.IdleConsumersTrial;
import dev.rumor.trial.fleet.FleetTrial;
import dev.rumor.trial.history.HistoryTrial;
import dev.rumor.trial.micro.MicroTrial;
import dev.rumor.trial.peers.PeersTrial;
import dev.rumor.trial.soak.SoakTrial;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The command line of the trials. `daemon/system-tests/trial` starts it.
@Command(
        name = "trial",
        sortOptions = false,
        usageHelpWidth = 100,
        scope = CommandLine.ScopeType.INHERIT,
        synopsisSubcommandLabel = "TRIAL",
        description = "Long tests and measurements of the program.%n",
        commandListHeading = "%nTrials:%n",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:passed", "1:failed", "2:usage"},
        subcommands = {
            CrashTrial.class,
            HistoryTrial.class,
            PowerLossTrial.class,
            BitFlipTrial.class,
            CatchUpTrial.class,
            FloodTrial.class,
            ThroughputTrial.class,
            PeersTrial.class,
            BroadcastTrial.class,
            ConsulTrial.class,
            ConsumerRateTrial.class,
            ClientRateTrial.class,
            CacheTrial.class,
            HandledWaitTrial.class,
            IdleConsumersTrial.class,
            FleetTrial.class,
            MicroTrial.class,
            SlowMembersTrial.class,
            MemoryTrial.class,
            BlockListTrial.class,
            SoakTrial.class,
            ModelComparison.class,
            HttpReadersTrial.class,
            TokenCostTrial.class,
            JobCostTrial.class,
            HostCostTrial.class,
            UsageCostTrial.class,
            WriteCostTrial.class
        })
public final class TrialMain implements Runnable {

    @Spec
    private CommandSpec spec;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = CommandLine.ScopeType.INHERIT,
            description = "Print this.")
    private boolean help;

    private TrialMain() {}

    public static void main(String[] args) {
        TestTimeout.setDefault();
        System.exit(new CommandLine(new TrialMain()).execute(args));
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing name of the trial");
    }
}
