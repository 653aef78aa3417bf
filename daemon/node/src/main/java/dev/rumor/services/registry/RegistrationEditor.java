package dev.rumor.services.registry;

import dev.rumor.api.ChangeLog;
import dev.rumor.api.NodeException;
import dev.rumor.api.Services.OtherChecks;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceLimits;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.security.Rights;
import dev.rumor.client.wire.RequestLimits;
import dev.rumor.wire.entries.Registration;
import dev.rumor.wire.entries.Registration.Check;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Applies the requests of [Services] to a draft. Each method throws a [NodeException] if it refuses the request.
public record RegistrationEditor(Registrations draft, Rights rights, TargetPolicy policy) {

    private static final String MEMBER_MAINTENANCE = "_node_maintenance";
    private static final String SERVICE_MAINTENANCE = "_service_maintenance:";

    /// Makes a change, and reports the differences. The draft must have no other changes.
    public void track(ChangeLog log, Consumer<RegistrationEditor> change) {
        change.accept(this);
        draft.reportChanges(log);
    }

    public void register(ServiceDefinition service, OtherChecks others) {
        register(service, others, false, draft.get(service.id()));
    }

    /// @param previous has the states that the checks keep
    private void register(
            ServiceDefinition service, OtherChecks others, boolean isFromFile, Optional<Registration> previous) {
        List<Check> kept = draft.get(service.id())
                .map(old ->
                        permitted(old).without(check -> !remains(check, others)).checks())
                .orElse(List.of());
        Registration instance = permitted(new Registration(service.withChecks(List.of()), isFromFile, Map.of(), kept));
        draft.put(instance);
        if (draft.instanceCount() > ServiceLimits.MAX_INSTANCES) {
            throw new NodeException(
                    ErrorCode.QUOTA,
                    "this member has reached the limit of " + ServiceLimits.MAX_INSTANCES + " instances of services");
        }
        Set<String> ids = new HashSet<>();
        for (CheckDefinition check : service.checks()) {
            String suffix = service.checks().size() == 1 ? "" : ":" + (ids.size() + 1);
            String id = check.id().isEmpty() ? "service:" + service.id() + suffix : check.id();
            String name = check.name().isEmpty() ? "Service '" + service.name() + "' check" : check.name();
            requireOnce(ids.add(id), "check", id);
            CheckDefinition named = check.withId(id).withName(name).withServiceId(service.id());
            instance = withCheck(instance, named, false, isFromFile, previous);
        }
        draft.put(instance);
        draft.requireMemory();
    }

    private static boolean remains(Check check, OtherChecks others) {
        return others == OtherChecks.KEEP || others == OtherChecks.KEEP_SEPARATE && check.isSeparate();
    }

    public boolean deregister(String id) {
        boolean exists = !id.isEmpty() && draft.get(id).map(this::permitted).isPresent();
        if (exists) {
            draft.remove(id);
        }
        return exists;
    }

    public void addCheck(CheckDefinition check) {
        putCheck(withIdAndName(check), true, false, draft.get(check.serviceId()));
        draft.requireMemory();
    }

    static CheckDefinition withIdAndName(CheckDefinition check) {
        String id = check.id().isEmpty() ? check.name() : check.id();
        if (id.isEmpty()) {
            throw invalid("a separate check needs an id or a name");
        }
        return check.withId(id).withName(check.name().isEmpty() ? id : check.name());
    }

    private void putCheck(
            CheckDefinition check, boolean isSeparate, boolean isFromFile, Optional<Registration> previous) {
        draft.put(withCheck(existing(check.serviceId()), check, isSeparate, isFromFile, previous));
    }

    private Registration withCheck(
            Registration owner,
            CheckDefinition check,
            boolean isSeparate,
            boolean isFromFile,
            Optional<Registration> previous) {
        String id = check.id();
        if (id.equals("serfHealth") || id.equals(MEMBER_MAINTENANCE) || id.startsWith(SERVICE_MAINTENANCE)) {
            throw invalid("the check id '" + id + "' is reserved");
        }
        if (draft.ownerOf(id).filter(other -> !other.id().equals(owner.id())).isPresent()) {
            throw invalid("the check id '" + id + "' is already in use on this member");
        }
        if (check.kind() == CheckDefinition.Kind.SCRIPT && !isFromFile) {
            throw invalid(RequestLimits.NO_SCRIPTS);
        }
        policy.verify(check);
        Optional<CheckState> known = previous.flatMap(each -> each.check(id)).map(Check::state);
        CheckState state = new Contents.OfCheckState(
                        id,
                        check.name(),
                        check.kind().label(),
                        known.map(CheckState::status).orElse(check.initialStatus()),
                        check.notes(),
                        known.map(CheckState::output).orElse(""),
                        owner.id())
                .result();
        Registration changed = owner.with(new Check(state, check, isSeparate, isFromFile));
        if (changed.without(each -> each.state().isMaintenance()).checks().size() > ServiceLimits.MAX_CHECKS) {
            throw invalid("an instance or a member can have at most " + ServiceLimits.MAX_CHECKS + " checks");
        }
        return changed;
    }

    public boolean removeCheck(String id) {
        Optional<Registration> owner = draft.ownerOf(id).map(this::permitted);
        owner.ifPresent(each -> draft.put(each.without(check -> check.id().equals(id))));
        return owner.isPresent();
    }

    /// Refuses the report of a client for this check, or does nothing.
    public void verifyReport(String id) {
        Check check =
                draft.ownerOf(id).flatMap(owner -> permitted(owner).check(id)).orElseThrow(() -> unknown("check", id));
        if (!check.state().kind().equals(CheckDefinition.Kind.TTL.label())) {
            throw invalid("the check '" + id + "' is not a TTL check, so its status cannot be set");
        }
        if (check.definition() == null) {
            throw unknown("definition of the check", id);
        }
    }

    public void maintenance(String id, boolean isEnabled, String reason) {
        draft.put(withMaintenance(existing(id), isEnabled, reason));
    }

    public static Registration withMaintenance(Registration owner, boolean isEnabled, String reason) {
        Registration plain = owner.without(check -> check.state().isMaintenance());
        return isEnabled ? plain.with(new Check(maintenanceState(owner.id(), reason), null, true, false)) : plain;
    }

    /// The id of the instance whose maintenance has this check id; the empty id for the member.
    public static Optional<String> maintainedBy(String checkId) {
        return checkId.startsWith(SERVICE_MAINTENANCE)
                ? Optional.of(checkId.substring(SERVICE_MAINTENANCE.length()))
                : Optional.of("").filter(_ -> checkId.equals(MEMBER_MAINTENANCE));
    }

    static CheckState maintenanceState(String id, String reason) {
        return new Contents.OfCheckState(
                        id.isEmpty() ? MEMBER_MAINTENANCE : SERVICE_MAINTENANCE + id,
                        id.isEmpty() ? "Node Maintenance Mode" : "Service Maintenance Mode",
                        CheckState.MAINTENANCE,
                        CheckStatus.CRITICAL,
                        reason,
                        "",
                        id)
                .result();
    }

    /// First removes the checks of the previous files, so that a check can move to another instance.
    ///
    /// @param keepsInstance whether the stored instance with this id remains, although the files lack it
    /// @param keepsCheck the same for a separate check
    void replaceFromFiles(
            List<ServiceDefinition> services,
            List<CheckDefinition> checks,
            Predicate<String> keepsInstance,
            Predicate<String> keepsCheck) {
        Set<String> ids = new HashSet<>();
        services.forEach(service -> requireOnce(ids.add(service.id()), "instance", service.id()));
        Registrations previous = new Registrations();
        for (Registration old : draft.all()) {
            previous.put(old);
            boolean isKept = keepsInstance.test(old.id());
            if (old.isFromFile() && !ids.contains(old.id()) && !isKept) {
                draft.remove(old.id());
            } else if (old.checks().stream().anyMatch(Check::isFromFile)) {
                draft.put(old.without(
                        check -> check.isFromFile() && !(check.isSeparate() ? keepsCheck.test(check.id()) : isKept)));
            }
        }
        for (ServiceDefinition service : services) {
            try {
                register(service, OtherChecks.KEEP_SEPARATE, true, previous.get(service.id()));
            } catch (NodeException e) {
                throw new NodeException(e.code(), "the instance '" + service.id() + "': " + e.getMessage());
            }
        }
        for (CheckDefinition each : checks) {
            CheckDefinition check = withIdAndName(each);
            requireOnce(draft.check(check.id()).filter(Check::isFromFile).isEmpty(), "check", check.id());
            if (!check.serviceId().isEmpty() && !ids.contains(check.serviceId())) {
                throw invalid("the check '" + check.id() + "' belongs to the instance '" + check.serviceId()
                        + "', which no service file defines");
            }
            putCheck(check, true, true, previous.get(check.serviceId()));
            draft.requireMemory();
        }
    }

    private Registration existing(String id) {
        return permitted(draft.get(id).orElseThrow(() -> unknown("instance", id)));
    }

    /// A check of the member affects all its instances, so it needs the right for all services.
    private Registration permitted(Registration registration) {
        rights.denial(Rights.Action.REGISTER, registration.serviceName()).ifPresent(denial -> {
            throw new NodeException(ErrorCode.DENIED, registration.id().isEmpty() ? denial + " for *" : denial);
        });
        return registration;
    }

    private static void requireOnce(boolean isFirst, String kind, String id) {
        if (!isFirst) {
            throw invalid("the " + kind + " id '" + id + "' occurs twice");
        }
    }

    private static NodeException unknown(String kind, String id) {
        return new NodeException(ErrorCode.NOT_KNOWN, "this member has no " + kind + " '" + shorten(id) + "'");
    }

    private static NodeException invalid(String problem) {
        return new NodeException(ErrorCode.INVALID, problem);
    }

    /// Cuts a text of a client between two characters.
    public static String shorten(String text) {
        int[] kept = text.codePoints().limit(ServiceLimits.MAX_VALUE).toArray();
        return new String(kept, 0, kept.length);
    }
}
