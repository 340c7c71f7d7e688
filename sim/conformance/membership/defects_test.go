package server

// Known membership defects of nats-server v2.14.5, reproduced on its own Raft code. See README.md.
//
// Each test steps real Raft nodes manually, without their goroutines or timers. A published message is queued
// until the test delivers or drops it. The tests assert the actual behavior, not the correct one.

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

const manualGroup = "DEFECT"

// manualCandidacy is how long a losing candidate waits. All votes arrive before it counts the first.
const manualCandidacy = 2 * time.Second

// manualNet delivers messages between nodes under the control of the test.
type manualNet struct {
	t     *testing.T
	nodes []*raft

	mu     sync.Mutex
	queue  []manualMsg
	linked func(from, to *raft) bool

	// live, if set, receives every published message once the nodes run on their own.
	live func(m manualMsg)
}

type manualMsg struct {
	from           *raft
	subject, reply string
	msg            []byte
}

// manualTransport is the transport of one node.
type manualTransport struct {
	net  *manualNet
	node *raft
	acc  *Account
	subs map[string]*subscription
}

func (g *manualTransport) Node() RaftNode    { return g.node }
func (g *manualTransport) Account() *Account { return g.acc }
func (g *manualTransport) Close()            { g.net.mu.Lock(); clear(g.subs); g.net.mu.Unlock() }

func (g *manualTransport) Reset(acc *Account) {
	g.Close()
	g.acc = acc
}

func (g *manualTransport) Subscribe(subject string, cb msgHandler) (*subscription, error) {
	sub := &subscription{subject: []byte(subject), icb: cb}
	g.net.mu.Lock()
	g.subs[subject] = sub
	g.net.mu.Unlock()
	return sub, nil
}

func (g *manualTransport) Unsubscribe(sub *subscription) {
	if sub != nil {
		g.net.mu.Lock()
		delete(g.subs, string(sub.subject))
		g.net.mu.Unlock()
	}
}

// Publish queues a message. Votes are delivered immediately, because a candidate blocks on them. Heartbeats are
// dropped, because background goroutines send some; manualNet.heartbeat sends one explicitly.
func (g *manualTransport) Publish(subject, reply string, msg []byte) {
	m := manualMsg{g.node, subject, reply, slices.Clone(msg)}
	switch {
	case g.net.live != nil:
		g.net.live(m)
	case subject == g.node.vsubj || g.net.isVote(subject):
		g.net.deliver(m)
	case subject == g.node.asubj && manualIsHeartbeat(msg):
	default:
		g.net.mu.Lock()
		g.net.queue = append(g.net.queue, m)
		g.net.mu.Unlock()
	}
}

// isVote reports whether the subject carries vote responses.
func (g *manualNet) isVote(subject string) bool {
	return slices.ContainsFunc(g.nodes, func(n *raft) bool { return n.vreply == subject })
}

func manualIsHeartbeat(msg []byte) bool {
	ae, err := decodeAppendEntry(msg, nil, _EMPTY_)
	return err == nil && len(ae.entries) == 0
}

// newManualNet creates nodes A, B, C, ... on one server. The first `members` nodes form the group.
func newManualNet(t *testing.T, nodes, members int) *manualNet {
	t.Helper()
	c := createJetStreamClusterExplicit(t, "DEFECTS", 3)
	t.Cleanup(c.shutdown)
	return newManualNetOn(t, c, nodes, members)
}

func newManualNetOn(t *testing.T, c *cluster, nodes, members int) *manualNet {
	t.Helper()
	net := &manualNet{t: t}
	net.heal()
	var ids []string
	for i := range nodes {
		ids = append(ids, fmt.Sprintf("member-%c", 'A'+i))
	}
	for _, id := range ids {
		ms, err := newMemStore(&StreamConfig{Name: manualGroup, Storage: MemoryStorage})
		require_NoError(t, err)
		cfg := &RaftConfig{
			Name:  manualGroup,
			Store: t.TempDir(),
			Log:   ms,
			NewTransport: func(s *Server, n RaftNode) raftTransport {
				return &manualTransport{net: net, node: n.(*raft), subs: map[string]*subscription{}}
			}}
		s := c.servers[0]
		require_NoError(t, s.bootstrapRaftNode(cfg, ids[:members], true))
		n, err := s.initRaftNode(globalAccountName, cfg, pprofLabels{})
		require_NoError(t, err)
		n.id = id
		net.nodes = append(net.nodes, n)
	}
	return net
}

// connectOnly restricts delivery to messages between the given nodes.
func (g *manualNet) connectOnly(nodes ...*raft) {
	g.linked = func(from, to *raft) bool { return slices.Contains(nodes, from) && slices.Contains(nodes, to) }
}

func (g *manualNet) heal() { g.linked = func(from, to *raft) bool { return true } }

// deliver passes a message to its recipients and lets them process it.
func (g *manualNet) deliver(m manualMsg) {
	for _, n := range g.nodes {
		if n == m.from || !g.linked(m.from, n) {
			continue
		}
		if g.dispatch(m, n) {
			g.process(n)
		}
	}
}

// dispatch passes a message to a node if the node subscribes to its subject.
func (g *manualNet) dispatch(m manualMsg, to *raft) bool {
	g.mu.Lock()
	sub := to.t.(*manualTransport).subs[m.subject]
	g.mu.Unlock()
	if sub != nil {
		sub.icb(sub, nil, nil, m.subject, m.reply, m.msg)
	}
	return sub != nil
}

// process processes a node's queues as its goroutine would, and applies committed entries immediately.
func (g *manualNet) process(n *raft) {
	if n.entry.len() > 0 {
		n.processAppendEntries()
	}
	for _, ar := range n.resp.pop() {
		n.processAppendEntryResponse(ar)
	}
	for req, ok := n.reqs.popOne(); ok; req, ok = n.reqs.popOne() {
		n.processVoteRequest(req)
	}
	for _, ce := range n.apply.pop() {
		if ce != nil {
			n.Applied(ce.Index)
		}
	}
}

// run delivers messages until the queue is empty.
func (g *manualNet) run() {
	for m, ok := g.next(); ok; m, ok = g.next() {
		g.deliver(m)
	}
	for _, n := range g.nodes {
		g.process(n)
	}
}

func (g *manualNet) next() (manualMsg, bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if len(g.queue) == 0 {
		return manualMsg{}, false
	}
	m := g.queue[0]
	g.queue = g.queue[1:]
	return m, true
}

// dropQueued drops all queued messages.
func (g *manualNet) dropQueued() {
	g.mu.Lock()
	g.queue = nil
	g.mu.Unlock()
}

// heartbeat sends a leader's heartbeat and delivers the queued messages.
func (g *manualNet) heartbeat(n *raft) {
	n.Lock()
	ae := n.buildAppendEntry(nil)
	buf, err := ae.encode(nil)
	n.Unlock()
	require_NoError(g.t, err)
	g.deliver(manualMsg{n, n.asubj, n.areply, buf})
	g.run()
}

// campaign expires a node's election timer, and then its candidacy if it does not win.
func (g *manualNet) campaign(n *raft) bool {
	n.switchToCandidate()
	if n.State() == Candidate {
		n.Lock()
		n.resetElect(manualCandidacy)
		n.Unlock()
		n.runAsCandidate()
	}
	return n.State() == Leader
}

// write makes a leader append a message.
func (g *manualNet) write(n *raft, data string) uint64 {
	n.sendAppendEntry([]*Entry{newEntry(EntryNormal, []byte(data))})
	return n.pindex
}

// remove proposes a peer removal and lets the leader process it.
func (g *manualNet) remove(n, peer *raft) error {
	err := n.ProposeRemovePeer(peer.id)
	g.processProposals(n)
	return err
}

func (g *manualNet) add(n, peer *raft) error {
	err := n.ProposeAddPeer(peer.id)
	g.processProposals(n)
	return err
}

func (g *manualNet) processProposals(n *raft) {
	for _, p := range n.prop.pop() {
		n.sendMembershipChange(p.Entry)
	}
}

// peers returns the peer set of a node, such as "ABC".
func (g *manualNet) peers(n *raft) string {
	var names []string
	for _, id := range n.peerNames() {
		names = append(names, id[idLen-1:])
	}
	slices.Sort(names)
	return strings.Join(names, "")
}

// pendingChanges returns the indexes of the uncommitted membership changes in a node's log.
func (g *manualNet) pendingChanges(n *raft) (indexes []uint64) {
	for index := n.commit + 1; index <= n.pindex; index++ {
		ae, err := n.loadEntry(index)
		require_NoError(g.t, err)
		for _, e := range ae.entries {
			if e.ChangesMembership() {
				indexes = append(indexes, index)
			}
		}
	}
	return indexes
}

// entry describes the term and content of a log entry.
func (g *manualNet) entry(n *raft, index uint64) string {
	ae, err := n.loadEntry(index)
	require_NoError(g.t, err)
	e := ae.entries[0]
	if e.Type == EntryNormal {
		return fmt.Sprintf("%d %s", ae.term, e.Data)
	}
	return fmt.Sprintf("%d %s", ae.term, e.Type)
}

func (g *manualNet) observe(format string, args ...any) {
	g.t.Logf("observed: "+format, args...)
}

// electFirstNode makes the first node the leader and commits its peer state on all nodes.
func (g *manualNet) electFirstNode() {
	g.t.Helper()
	require_True(g.t, g.campaign(g.nodes[0]))
	g.run()
	g.heartbeat(g.nodes[0])
}

// S9. The append that carries a second change also commits the first. That commit clears the follower's record of
// the change in flight, so as leader it accepts a third.
func TestDefectSecondChangeWhileFirstIsInFlight(t *testing.T) {
	net := newManualNet(t, 5, 5)
	a, b, c, d, e := net.nodes[0], net.nodes[1], net.nodes[2], net.nodes[3], net.nodes[4]
	net.electFirstNode()

	require_NoError(t, net.remove(a, e))
	net.run()
	require_Equal(t, a.commit, 2)
	net.linked = func(from, to *raft) bool { return from == a && to == b }
	require_NoError(t, net.remove(a, d))
	net.run()

	// The leader tracks the change; the follower does not.
	require_Equal(t, b.pindex, 3)
	require_Equal(t, b.commit, 2)
	require_Len(t, len(net.pendingChanges(b)), 1)
	require_True(t, a.MembershipChangeInProgress())
	require_False(t, b.MembershipChangeInProgress())

	net.connectOnly(b, c)
	require_True(t, net.campaign(b))
	require_NoError(t, net.remove(b, c))
	require_Equal(t, b.commit, 2)
	require_True(t, slices.Equal(net.pendingChanges(b), []uint64{3, 5}))
	require_Equal(t, net.peers(c), "ABCD")
	require_Equal(t, net.peers(b), "AB")
	net.observe("two changes in flight at %v, commit %d; peer set is %s on a follower and %s on the leader", net.pendingChanges(b), b.commit, net.peers(c), net.peers(b))
}

// S1, S4, S6. The same follower does not revert the change when it is truncated. Its peer set lacks a peer until
// the new leader's peer state commits.
func TestDefectTruncatedChangeIsNotReverted(t *testing.T) {
	net := newManualNet(t, 7, 7)
	a, b, c := net.nodes[0], net.nodes[1], net.nodes[2]
	net.electFirstNode()

	require_NoError(t, net.remove(a, net.nodes[6]))
	net.run()
	net.connectOnly(a, b)
	require_NoError(t, net.remove(a, net.nodes[5]))
	net.run()
	require_Equal(t, net.peers(a), "ABCDE")
	require_Equal(t, net.peers(b), "ABCDE")

	// The peers whose logs end before the second removal elect C, which overwrites it. Only nodes that still track the
	// change revert it.
	net.connectOnly(net.nodes[2:]...)
	require_True(t, net.campaign(c))
	net.heal()
	net.run()
	require_Len(t, len(net.pendingChanges(a)), 0)
	require_Len(t, len(net.pendingChanges(b)), 0)
	require_Equal(t, net.entry(b, 3), net.entry(c, 3))
	require_Equal(t, net.peers(a), "ABCDEF")
	require_Equal(t, net.peers(b), "ABCDE")
	net.observe("no log contains the removal; peer set is %s on the leader and %s on a follower", net.peers(c), net.peers(b))

	net.heartbeat(c)
	require_Equal(t, net.peers(b), "ABCDEF")
}

// S6. A removed peer's acknowledgment of an earlier entry counts toward the quorum of the remaining peers.
func TestDefectAcknowledgmentOfARemovedPeerCounts(t *testing.T) {
	net := newManualNet(t, 6, 6)
	a, b, f := net.nodes[0], net.nodes[1], net.nodes[5]
	net.electFirstNode()

	net.connectOnly(a, f)
	x := net.write(a, "x")
	net.run()
	require_Len(t, len(a.acks[x]), 1)
	net.connectOnly(a)
	require_NoError(t, net.remove(a, f))
	net.run()
	require_Equal(t, a.qn, 3)

	// B stores x late. The removal is dropped.
	buf, err := a.loadEntry(x)
	require_NoError(t, err)
	net.connectOnly(a, b)
	net.deliver(manualMsg{a, a.asubj, a.areply, buf.buf})
	net.run()
	require_Equal(t, net.peers(a), "ABCDE")
	require_Equal(t, a.commit, x)
	var holders string
	for _, n := range net.nodes {
		if n.pindex >= x {
			holders += n.id[idLen-1:]
		}
	}
	require_Equal(t, holders, "ABF")
	net.observe("entry %d committed with peer set %s; only %s store it, which is no majority of the old or the new set", x, net.peers(a), holders)
}

// S1, S2, S4, S5. A peer state that commits after a later removal was stored reverts that removal. Leader and
// followers then disagree on the membership. After one more removal two disjoint majorities exist, and two leaders
// of one term commit different entries.
func TestDefectOlderPeerStateRevertsChange(t *testing.T) {
	net := newManualNet(t, 3, 3)
	a, b, c := net.nodes[0], net.nodes[1], net.nodes[2]

	// All nodes store A's peer state. B learns of its commit together with the removal of C.
	require_True(t, net.campaign(a))
	net.run()
	require_Equal(t, a.commit, 1)
	require_Equal(t, b.commit, 0)
	net.linked = func(from, to *raft) bool { return from == a }
	require_NoError(t, net.remove(a, c))
	net.run()
	require_Equal(t, b.pindex, 2)
	require_Equal(t, b.commit, 1)
	require_Equal(t, net.peers(a), "AB")
	require_Equal(t, net.peers(b), "ABC")
	net.observe("the log of B ends with the removal of C; peer set is %s on the leader and %s on B", net.peers(a), net.peers(b))

	// B becomes the leader and commits the removal, followed by its own peer state.
	net.connectOnly(b, c)
	require_True(t, net.campaign(b))
	net.heal()
	net.run()
	net.heartbeat(b)
	require_Equal(t, net.entry(a, 3), "2 PeerState")
	for _, n := range net.nodes {
		require_Equal(t, n.pindex, 3)
		require_Equal(t, n.commit, 3)
		require_False(t, n.MembershipChangeInProgress())
	}
	require_Equal(t, net.peers(b), "AB")
	require_Equal(t, net.peers(a), "ABC")
	net.observe("all entries are committed; peer set is %s on the leader and %s on its follower", net.peers(b), net.peers(a))

	// B is isolated and proposes to remove A. It restarts and campaigns, and so does A.
	net.connectOnly(a, c)
	require_NoError(t, net.remove(b, a))
	require_Equal(t, b.commit, 4)
	require_Equal(t, net.peers(b), "B")
	b.stepdown(noLeader)
	net.process(b)
	require_True(t, net.campaign(b))
	require_True(t, net.campaign(a))
	require_Equal(t, a.State(), Leader)
	require_Equal(t, b.State(), Leader)
	require_Equal(t, a.term, b.term)
	net.run()
	net.observe("two leaders of term %d: A with peer set %s, B with peer set %s", a.term, net.peers(a), net.peers(b))

	net.write(b, "written through B")
	net.write(a, "written through A")
	net.write(a, "written through A, too")
	net.run()
	require_Equal(t, a.commit, 6)
	require_Equal(t, b.commit, 6)
	require_Equal(t, net.entry(a, 6), "3 written through A, too")
	require_Equal(t, net.entry(b, 6), "3 written through B")

	// After healing, B becomes a follower and keeps its conflicting entries.
	net.heal()
	net.write(a, "after healing")
	net.run()
	net.heartbeat(a)
	require_Equal(t, b.State(), Follower)
	require_Equal(t, net.entry(a, 7), net.entry(b, 7))
	require_Equal(t, b.commit, 7)
	require_NotEqual(t, net.entry(a, 6), net.entry(b, 6))
	net.observe("index 6 is committed as both %q and %q, even after healing", net.entry(a, 6), net.entry(b, 6))
}

// L1. A peer with its own removal in its log does not campaign. If its log is the longest, no other peer can win
// until the former leader returns.
func TestDefectOwnRemovalInFlightLeavesNoLeader(t *testing.T) {
	net := newManualNet(t, 3, 3)
	a, b, c := net.nodes[0], net.nodes[1], net.nodes[2]
	net.electFirstNode()

	net.linked = func(from, to *raft) bool { return from == a && to == b }
	require_NoError(t, net.remove(a, b))
	net.run()
	require_Equal(t, b.pindex, 2)

	// A is down permanently. B and C are a connected majority.
	net.connectOnly(b, c)
	const rounds = 3
	for range rounds {
		require_False(t, net.campaign(c))
		require_False(t, net.campaign(b))
		require_Equal(t, b.State(), Follower)
	}
	net.observe("no leader after %d elections (term %d): B does not campaign, and C's log is too short", rounds, c.term)
}

// S1, S10. Two removals that are queued together empty a group of two. Each node then wins every election with
// zero votes.
func TestDefectEmptyGroupElectsLeadersWithoutVotes(t *testing.T) {
	net := newManualNet(t, 2, 2)
	a, b := net.nodes[0], net.nodes[1]
	net.electFirstNode()

	require_NoError(t, a.ProposeRemovePeer(b.id))
	require_NoError(t, a.ProposeRemovePeer(a.id))
	net.processProposals(a)
	net.run()
	net.heartbeat(a)
	require_Equal(t, net.peers(a), "")
	require_Equal(t, net.peers(b), "")
	require_Equal(t, a.commit, 3)
	require_Equal(t, a.State(), Leader)
	net.observe("the peer set is empty (cluster size %d), but A is still the leader", a.csz)

	// The nodes are partitioned, and both campaign.
	net.connectOnly()
	a.stepdown(noLeader)
	net.process(a)
	require_True(t, net.campaign(a))
	require_True(t, net.campaign(b))
	require_Equal(t, a.term, b.term)
	net.observe("two leaders of term %d, each elected with zero valid votes", a.term)
	require_False(t, a.shouldCountVoteFromPeer(a.id))
	require_False(t, b.shouldCountVoteFromPeer(b.id))
}

// S4. A new peer counts votes by its bootstrap peer set, even if no log contains that set. Together with a lagging
// peer it forms a majority.
func TestDefectNonMemberIsElected(t *testing.T) {
	net := newManualNet(t, 4, 3)
	a, b, c, d := net.nodes[0], net.nodes[1], net.nodes[2], net.nodes[3]
	d.UpdateKnownPeers([]string{b.id, c.id, d.id})
	net.linked = func(from, to *raft) bool { return from != d }
	require_True(t, net.campaign(a))
	net.run()

	net.connectOnly(a, b)
	x := net.write(a, "x")
	net.run()
	require_Equal(t, a.commit, x)

	net.connectOnly(c, d)
	require_True(t, net.campaign(d))
	net.run()
	require_Equal(t, net.peers(a), "ABC")
	require_Equal(t, d.commit, x)
	require_NotEqual(t, net.entry(d, x), net.entry(a, x))
	net.observe("index %d is committed as %q by peer set %s and as %q by peer set %s", x, net.entry(a, x), net.peers(a), net.entry(d, x), net.peers(d))
}

// S8. A peer that resets its log deletes its snapshot but keeps the snapshot's index.
func TestDefectResetKeepsTheIndexOfTheSnapshot(t *testing.T) {
	net := newManualNet(t, 3, 3)
	a, b := net.nodes[0], net.nodes[1]
	net.connectOnly(a, b)
	net.electFirstNode()
	require_NoError(t, a.InstallSnapshot([]byte("state"), true))
	net.write(a, "x")
	net.dropQueued()

	// B has lost its unsynced entries. C has an empty log.
	b.Lock()
	b.resetWAL()
	b.Unlock()
	net.connectOnly(b, net.nodes[2])
	require_True(t, net.campaign(b))
	net.run()

	net.heal()
	net.heartbeat(b)
	require_Equal(t, a.pindex, 0)
	require_Equal(t, a.snapfile, _EMPTY_)
	require_Equal(t, a.papplied, 1)
	net.observe("last index %d, applied %d, snapshot deleted, but its index is still %d", a.pindex, a.applied, a.papplied)
}
