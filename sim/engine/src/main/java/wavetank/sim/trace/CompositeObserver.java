package wavetank.sim.trace;

import java.util.Arrays;
import wavetank.core.api.Advisory;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.StateMachine;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.stream.StreamNode;
import wavetank.core.stream.store.StoredMessage;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.cluster.host.ServerState;
import wavetank.sim.cluster.raft.StorageLoss;

/** Observer that forwards every notification to several observers, in order. */
public final class CompositeObserver implements ClusterObserver {
    private final ClusterObserver[] observers;

    public CompositeObserver(ClusterObserver... observers) {
        this.observers = observers.clone();
    }

    @Override
    public boolean observesHeartbeats() {
        return Arrays.stream(observers).anyMatch(ClusterObserver::observesHeartbeats);
    }

    @Override
    public void onLeadershipChange(long now, String group, int server, boolean leader, long term) {
        for (ClusterObserver observer : observers) {
            observer.onLeadershipChange(now, group, server, leader, term);
        }
    }

    @Override
    public void afterStep(long now, String group, RaftView view) {
        for (ClusterObserver observer : observers) {
            observer.afterStep(now, group, view);
        }
    }

    @Override
    public void onStorageDeleted(String group, int server) {
        for (ClusterObserver observer : observers) {
            observer.onStorageDeleted(group, server);
        }
    }

    @Override
    public void onStorageLoss(String group, int server, StorageLoss loss) {
        for (ClusterObserver observer : observers) {
            observer.onStorageLoss(group, server, loss);
        }
    }

    @Override
    public void onRaftMessage(long now, String group, Message message) {
        for (ClusterObserver observer : observers) {
            observer.onRaftMessage(now, group, message);
        }
    }

    @Override
    public void onLog(long now, String server, LogLevel level, String line) {
        for (ClusterObserver observer : observers) {
            observer.onLog(now, server, level, line);
        }
    }

    @Override
    public void onClientSend(long now, String user, String subject) {
        for (ClusterObserver observer : observers) {
            observer.onClientSend(now, user, subject);
        }
    }

    @Override
    public void beforeApply(
            long now, String group, RaftView view, long index, EntryBatch entries, StateMachine stateMachine) {
        for (ClusterObserver observer : observers) {
            observer.beforeApply(now, group, view, index, entries, stateMachine);
        }
    }

    @Override
    public void onRequest(long now, SimClient client, long request, String subject, Headers headers, Payload payload) {
        for (ClusterObserver observer : observers) {
            observer.onRequest(now, client, request, subject, headers, payload);
        }
    }

    @Override
    public void onResponse(long now, SimClient client, long request, int server, ApiResponse response) {
        for (ClusterObserver observer : observers) {
            observer.onResponse(now, client, request, server, response);
        }
    }

    @Override
    public void onDeliveryReceived(long now, SimClient client, long request, int server, Delivery message) {
        for (ClusterObserver observer : observers) {
            observer.onDeliveryReceived(now, client, request, server, message);
        }
    }

    @Override
    public void onMessageLookup(long now, int server, Inbox to) {
        for (ClusterObserver observer : observers) {
            observer.onMessageLookup(now, server, to);
        }
    }

    @Override
    public void onPubAckSent(long now, int server, String account, Inbox to, ApiResponse.PubAck ack) {
        for (ClusterObserver observer : observers) {
            observer.onPubAckSent(now, server, account, to, ack);
        }
    }

    @Override
    public void onDeliverySent(long now, int server, String account, Delivery message) {
        for (ClusterObserver observer : observers) {
            observer.onDeliverySent(now, server, account, message);
        }
    }

    @Override
    public void onMessageDiscarded(StreamNode replica, StoredMessage message) {
        for (ClusterObserver observer : observers) {
            observer.onMessageDiscarded(replica, message);
        }
    }

    @Override
    public void onStreamRestored(long now, StreamNode replica) {
        for (ClusterObserver observer : observers) {
            observer.onStreamRestored(now, replica);
        }
    }

    @Override
    public void onServerStateChange(long now, int server, ServerState state) {
        for (ClusterObserver observer : observers) {
            observer.onServerStateChange(now, server, state);
        }
    }

    @Override
    public boolean observesAdvisories() {
        for (ClusterObserver observer : observers) {
            if (observer.observesAdvisories()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void onAdvisory(long now, String account, Advisory advisory) {
        for (ClusterObserver observer : observers) {
            observer.onAdvisory(now, account, advisory);
        }
    }
}
