// Kafka's builders and handlers are package-private.
package org.apache.kafka.controller;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.apache.kafka.common.metadata.ClearElrRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.metadata.BrokerHeartbeatReply;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.KafkaConfigSchema;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.EligibleLeaderReplicasVersion;
import org.apache.kafka.server.common.MetadataVersion;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.config.ServerTopicConfigSynonyms;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.timeline.SnapshotRegistry;

/**
 * Kafka's control managers with one partition and a mock clock. This class takes the place of QuorumController: it commits
 * each request's records at once. A request that fails throws its error.
 */
final class InProcessController implements Time {
    private static final String CLUSTER_ID = "cluster";
    private static final String TOPIC = "topic";
    private static final short METADATA_VERSION = MetadataVersion.LATEST_PRODUCTION.featureLevel();
    private static final KafkaConfigSchema SCHEMA = new KafkaConfigSchema(
        Map.of(ConfigResource.Type.TOPIC, LogConfig.configDefCopy(), ConfigResource.Type.BROKER, AbstractKafkaConfig.CONFIG_DEF),
        ServerTopicConfigSynonyms.ALL_TOPIC_CONFIG_SYNONYMS);

    private final FeatureControlManager features;
    private final ClusterControlManager cluster;
    private final ConfigurationControlManager configs;
    private final ReplicationControlManager replication;
    private Uuid topicId;
    private long nowMs;
    private long offset;

    InProcessController(boolean elr) {
        var registry = new SnapshotRegistry(new LogContext());
        features = new FeatureControlManager.Builder()
            .setSnapshotRegistry(registry)
            .setQuorumFeatures(new QuorumFeatures(0, QuorumFeatures.defaultSupportedFeatureMap(false), List.of(0)))
            .build();
        features.replay(new FeatureLevelRecord().setName(MetadataVersion.FEATURE_NAME).setFeatureLevel(METADATA_VERSION));
        if (elr) {
            features.replay(new FeatureLevelRecord().setName(EligibleLeaderReplicasVersion.FEATURE_NAME).setFeatureLevel((short) 1));
        }

        cluster = new ClusterControlManager.Builder()
            .setClusterId(CLUSTER_ID)
            .setTime(this)
            .setSnapshotRegistry(registry)
            .setFeatureControlManager(features)
            .setBrokerShutdownHandler((broker, clean, records) -> replication().handleBrokerShutdown(broker, clean, records))
            .build();
        configs = new ConfigurationControlManager.Builder()
            .setSnapshotRegistry(registry)
            .setFeatureControl(features)
            .setKafkaConfigSchema(SCHEMA)
            .build();
        replication = new ReplicationControlManager.Builder()
            .setSnapshotRegistry(registry)
            .setConfigurationControl(configs)
            .setClusterControl(cluster)
            .setFeatureControl(features)
            .build();
        cluster.activate();
    }

    @Override
    public long milliseconds() {
        return nowMs;
    }

    @Override
    public long nanoseconds() {
        return nowMs * 1_000_000;
    }

    @Override
    public void sleep(long ms) {
        nowMs += ms;
    }

    /** The offset of the last metadata record. */
    long offset() {
        return offset;
    }

    PartitionRegistration partition() {
        return replication.getPartition(topicId, 0);
    }

    BrokerRegistration registration(int broker) {
        return cluster.registration(broker);
    }

    boolean hasValidSession(int broker) {
        return cluster.heartbeatManager().hasValidSession(broker, registration(broker).epoch());
    }

    /** Returns the broker epoch. */
    long register(int broker, Uuid incarnation, long previousEpoch) {
        var request = new BrokerRegistrationRequestData()
            .setBrokerId(broker)
            .setClusterId(CLUSTER_ID)
            .setIncarnationId(incarnation)
            .setPreviousBrokerEpoch(previousEpoch)
            .setLogDirs(List.of(new Uuid(1, broker)));
        request.listeners().add(new BrokerRegistrationRequestData.Listener().setName("PLAINTEXT").setHost("unused").setPort(1));
        request.features().add(new BrokerRegistrationRequestData.Feature()
            .setName(MetadataVersion.FEATURE_NAME)
            .setMinSupportedVersion(METADATA_VERSION)
            .setMaxSupportedVersion(METADATA_VERSION));
        request.features().add(new BrokerRegistrationRequestData.Feature()
            .setName(EligibleLeaderReplicasVersion.FEATURE_NAME)
            .setMaxSupportedVersion((short) 1));
        return commit(cluster.registerBroker(request, offset + 1, features.finalizedFeatures(Long.MAX_VALUE), true)).epoch();
    }

    /** Follows QuorumController.processBrokerHeartbeat, which also reports the end offset of an empty batch. */
    BrokerHeartbeatReply heartbeat(BrokerHeartbeatRequestData request) {
        int broker = request.brokerId();
        cluster.trackBrokerHeartbeat(broker, request.brokerEpoch());
        var reply = commit(replication.processBrokerHeartbeat(request, cluster.registerBrokerRecordOffset(broker).getAsLong()));
        if (reply.inControlledShutdown()) {
            cluster.heartbeatManager().maybeUpdateControlledShutdownOffset(broker, offset);
        }
        return reply;
    }

    void checkSessions() {
        boolean mayHaveMore = true;
        while (mayHaveMore) {
            mayHaveMore = commit(replication.maybeFenceOneStaleBroker());
        }
    }

    void failOver() {
        cluster.deactivate();
        cluster.activate();
    }

    void createTopic(List<Integer> replicas, Map<String, String> topicConfigs) {
        var topic = new CreateTopicsRequestData.CreatableTopic().setName(TOPIC).setNumPartitions(-1).setReplicationFactor((short) -1);
        topic.assignments().add(new CreateTopicsRequestData.CreatableReplicaAssignment().setBrokerIds(replicas));
        topicConfigs.forEach((name, value) ->
            topic.configs().add(new CreateTopicsRequestData.CreatableTopicConfig().setName(name).setValue(value)));

        var request = new CreateTopicsRequestData();
        request.topics().add(topic);
        var response = commit(replication.createTopics(context(ApiKeys.CREATE_TOPICS), request, Set.of(), false));
        topicId = response.topics().find(TOPIC).topicId();
    }

    void alterPartition(int sender, long senderEpoch, AlterPartitionRequestData.PartitionData data) {
        var topic = new AlterPartitionRequestData.TopicData().setTopicId(topicId).setPartitions(List.of(data));
        var request = new AlterPartitionRequestData().setBrokerId(sender).setBrokerEpoch(senderEpoch).setTopics(List.of(topic));
        var response = commit(replication.alterPartition(context(ApiKeys.ALTER_PARTITION), request));
        check(response.topics().getFirst().partitions().getFirst().errorCode());
    }

    void elect(ElectionType type) {
        var request = new ElectLeadersRequestData().setElectionType(type.value);
        request.topicPartitions().add(new ElectLeadersRequestData.TopicPartitions().setTopic(TOPIC).setPartitions(List.of(0)));
        var response = commit(replication.electLeaders(request));
        check(response.replicaElectionResults().getFirst().partitionResult().getFirst().errorCode());
    }

    void electPeriodically(ElectionType type) {
        commit(type == ElectionType.UNCLEAN ? replication.maybeElectUncleanLeaders() : replication.maybeBalancePartitionLeaders());
    }

    void setConfig(String name, String value) {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
        var response = commit(configs.incrementalAlterConfigs(Map.of(topic, Map.of(name, Map.entry(OpType.SET, value))), false, false));
        response.get(topic).error().maybeThrow();
    }

    /** Starts a reassignment, or cancels it if {@code replicas} is null. */
    void reassign(List<Integer> replicas) {
        var partition = new AlterPartitionReassignmentsRequestData.ReassignablePartition().setReplicas(replicas);
        var topic = new AlterPartitionReassignmentsRequestData.ReassignableTopic().setName(TOPIC).setPartitions(List.of(partition));
        var response = commit(replication.alterPartitionReassignments(new AlterPartitionReassignmentsRequestData().setTopics(List.of(topic))));
        check(response.responses().getFirst().partitions().getFirst().errorCode());
    }

    /** Lets the constructor's lambda refer to a field that is assigned after it. */
    private ReplicationControlManager replication() {
        return replication;
    }

    private <T> T commit(ControllerResult<T> result) {
        for (var record : result.records()) {
            offset++;
            try {
                replay(record.message());
            } catch (RuntimeException exception) {
                // A real controller would exit, rather than respond with an error.
                throw new AssertionError("cannot replay " + record, exception);
            }
        }
        return result.response();
    }

    private void replay(ApiMessage message) {
        switch (message) {
            case RegisterBrokerRecord record -> cluster.replay(record, offset);
            case BrokerRegistrationChangeRecord record -> cluster.replay(record);
            case TopicRecord record -> replication.replay(record);
            case PartitionRecord record -> replication.replay(record);
            case PartitionChangeRecord record -> replication.replay(record);
            case ClearElrRecord record -> replication.replay(record);
            case ConfigRecord record -> configs.replay(record);
            default -> throw new AssertionError(message);
        }
    }

    private static void check(short errorCode) {
        Errors.forCode(errorCode).maybeThrow();
    }

    private static ControllerRequestContext context(ApiKeys api) {
        var header = new RequestHeaderData().setRequestApiKey(api.id).setRequestApiVersion(api.latestVersion());
        return new ControllerRequestContext(header, KafkaPrincipal.ANONYMOUS, OptionalLong.empty());
    }
}
