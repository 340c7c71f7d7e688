package server

import (
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"
)

const (
	duelGroups  = 60
	duelMembers = 7
	duelTimeout = 60 * time.Second

	// One-way delay of a link.
	duelMinDelay = 300 * time.Millisecond
	duelMaxDelay = 500 * time.Millisecond
)

// duelNetwork holds the in-flight messages of one group of running nodes. Each link delivers in order.
type duelNetwork struct {
	net *manualNet

	mu   sync.Mutex
	sent []duelMsg
	last map[[2]*raft]time.Time
}

type duelMsg struct {
	manualMsg
	to *raft
	at time.Time
}

func (d *duelNetwork) send(m manualMsg) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, to := range d.net.nodes {
		if to == m.from {
			continue
		}
		link := [2]*raft{m.from, to}
		at := time.Now().Add(duelMinDelay + rand.N(duelMaxDelay-duelMinDelay))
		if at.Before(d.last[link]) {
			at = d.last[link]
		}
		d.last[link] = at
		d.sent = append(d.sent, duelMsg{m, to, at})
	}
}

// due removes and returns the messages that have arrived.
func (d *duelNetwork) due(now time.Time) (due []duelMsg) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.sent = slices.DeleteFunc(d.sent, func(m duelMsg) bool {
		if m.at.After(now) {
			return false
		}
		due = append(due, m)
		return true
	})
	slices.SortStableFunc(due, func(a, b duelMsg) int { return a.at.Compare(b.at) })
	return due
}

// startNodes starts the nodes' goroutines, with election timers as after a restart and a state machine that applies
// immediately.
func (d *duelNetwork) startNodes() {
	for _, n := range d.net.nodes {
		n.stepdown(noLeader)
		n.resetElectionTimeoutWithLock()
		n.wg.Add(1)
		n.s.startGoRoutine(n.run)
		go func() {
			for n.State() != Closed {
				for _, ce := range n.apply.pop() {
					if ce != nil {
						n.Applied(ce.Index)
					}
				}
				time.Sleep(time.Millisecond)
			}
		}()
	}
}

// awaitLeader returns the time until a quorum has a leader's first entry, or false on timeout.
func (d *duelNetwork) awaitLeader(timeout time.Duration) (time.Duration, bool) {
	d.startNodes()
	defer func() {
		for _, n := range d.net.nodes {
			n.Stop()
		}
	}()
	for start := time.Now(); time.Since(start) < timeout; time.Sleep(time.Millisecond) {
		for _, m := range d.due(time.Now()) {
			d.net.dispatch(m.manualMsg, m.to)
		}
		if slices.ContainsFunc(d.net.nodes, (*raft).Leader) {
			return time.Since(start), true
		}
	}
	return timeout, false
}

// L1, L2. A peer that rejects a candidate with a shorter log campaigns 0.1 to 0.8 s later. If the round-trip time
// is longer than that, the two peers with the longest logs depose each other repeatedly.
func TestDefectDuelingCandidatesOverSlowLinks(t *testing.T) {
	c := createJetStreamClusterExplicit(t, "DUEL", 3)
	t.Cleanup(c.shutdown)
	var mu sync.Mutex
	var wg sync.WaitGroup
	var durations []time.Duration
	var terms []uint64
	for range duelGroups {
		net := newManualNetOn(t, c, duelMembers, duelMembers)
		net.electFirstNode()
		net.write(net.nodes[0], "unreplicated")
		net.dropQueued()
		before := net.nodes[0].Term()
		delayed := &duelNetwork{net: net, last: map[[2]*raft]time.Time{}}
		net.live = delayed.send
		wg.Add(1)
		go func() {
			defer wg.Done()
			elapsed, _ := delayed.awaitLeader(duelTimeout)
			term := uint64(0)
			for _, n := range net.nodes {
				term = max(term, n.Term())
			}
			mu.Lock()
			defer mu.Unlock()
			durations = append(durations, elapsed)
			terms = append(terms, term-before)
		}()
	}
	wg.Wait()
	slices.Sort(durations)
	slices.Sort(terms)
	t.Logf("observed: time to a leader: median %v, p90 %v, max %v; terms used: median %d, p90 %d, max %d", durations[duelGroups/2].Round(time.Second/10),
		durations[duelGroups*9/10].Round(time.Second/10), durations[duelGroups-1].Round(time.Second/10), terms[duelGroups/2], terms[duelGroups*9/10], terms[duelGroups-1])
	require_True(t, terms[duelGroups-1] > 10)
}
