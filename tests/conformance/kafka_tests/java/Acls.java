package kafkalab;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;

/** Answers the calls to a node's Authorizer, with which tests prepare their ACLs. */
public record Acls(Node node) {
    public Iterable<AclBinding> acls(AclBindingFilter filter) {
        return node.image().acls().acls().values().stream().map(StandardAcl::toBinding).filter(filter::matches).toList();
    }

    public List<CompletableFuture<AclCreateResult>> createAcls(Object context, List<AclBinding> bindings) throws Exception {
        try (Admin admin = Controller.admin()) {
            admin.createAcls(bindings).all().get();
        }
        return bindings.stream().map(binding -> CompletableFuture.completedFuture(AclCreateResult.SUCCESS)).toList();
    }

    public List<CompletableFuture<AclDeleteResult>> deleteAcls(Object context, List<AclBindingFilter> filters) throws Exception {
        List<CompletableFuture<AclDeleteResult>> results = new ArrayList<>();
        try (Admin admin = Controller.admin()) {
            for (AclBindingFilter filter : filters) {
                var deleted = admin.deleteAcls(List.of(filter)).all().get().stream().map(AclDeleteResult.AclBindingDeleteResult::new);
                results.add(CompletableFuture.completedFuture(new AclDeleteResult(deleted.toList())));
            }
        }
        return results;
    }
}
