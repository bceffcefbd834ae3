package main

import (
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
)

// A member passes on each new entry through memberlist's queue of broadcasts, and gives all of them to a joiner.
type member struct {
	list    *memberlist.Memberlist
	queue   memberlist.TransmitLimitedQueue
	known   atomic.Int64
	mutex   sync.Mutex
	entries map[string]entry
}

type entry struct {
	line    string // The key, a space and the value.
	arrived int64
}

// add returns whether the entry is new.
func (m *member) add(line string) bool {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	key, _, _ := strings.Cut(line, " ")
	_, isKnown := m.entries[key]
	if !isKnown {
		m.entries[key] = entry{line, time.Now().UnixMilli()}
	}
	return !isKnown
}

func (m *member) NotifyMsg(message []byte) {
	if line := string(message); m.add(line) {
		m.queue.QueueBroadcast(broadcast(line))
	}
}

func (m *member) GetBroadcasts(overhead, limit int) [][]byte {
	return m.queue.GetBroadcasts(overhead, limit)
}

// LocalState is empty in periodic exchanges, so they repair no entry, and idle bytes do not grow with the entries.
func (m *member) LocalState(isJoin bool) (state []byte) {
	if !isJoin {
		return nil
	}
	m.mutex.Lock()
	defer m.mutex.Unlock()
	for _, entry := range m.entries {
		state = append(append(state, entry.line...), '\n')
	}
	return state
}

func (m *member) MergeRemoteState(state []byte, _ bool) {
	for line := range strings.Lines(string(state)) {
		m.add(strings.TrimSuffix(line, "\n"))
	}
}

func (m *member) NodeMeta(int) []byte           { return nil }
func (m *member) NotifyJoin(*memberlist.Node)   { m.known.Add(1) }
func (m *member) NotifyLeave(*memberlist.Node)  { m.known.Add(-1) }
func (m *member) NotifyUpdate(*memberlist.Node) {}

type broadcast string

func (b broadcast) Message() []byte                     { return []byte(b) }
func (broadcast) Invalidates(memberlist.Broadcast) bool { return false }
func (broadcast) Finished()                             {}
func (broadcast) UniqueBroadcast()                      {}
