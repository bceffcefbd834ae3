package main

import (
	"io"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
)

var epoch = time.Unix(0, 0)

func now() int64 { return time.Since(epoch).Milliseconds() }

// A member passes on each new entry through memberlist's queue of broadcasts, and gives all of them to a joiner.
type member struct {
	list    *memberlist.Memberlist
	queue   memberlist.TransmitLimitedQueue
	known   atomic.Int64
	changed atomic.Int64
	mutex   sync.Mutex
	entries map[string]entry
}

type entry struct {
	line    string // The key, a space and the value.
	arrived int64
}

func create(config *memberlist.Config) *member {
	m := &member{entries: map[string]entry{}}
	m.queue.RetransmitMult = config.RetransmitMult
	m.queue.NumNodes = func() int { return int(m.known.Load()) }
	config.SecretKey = []byte("0123456789abcdef0123456789abcdef")
	config.Delegate, config.Events, config.LogOutput = m, m, io.Discard
	m.list = must(memberlist.Create(config))
	return m
}

func (m *member) count(change int64) {
	m.changed.Store(now())
	m.known.Add(change)
}

// add returns whether the entry is new.
func (m *member) add(line string) bool {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	key, _, _ := strings.Cut(line, " ")
	_, isKnown := m.entries[key]
	if !isKnown {
		m.entries[key] = entry{line, now()}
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
func (m *member) NotifyJoin(*memberlist.Node)   { m.count(1) }
func (m *member) NotifyLeave(*memberlist.Node)  { m.count(-1) }
func (m *member) NotifyUpdate(*memberlist.Node) {}

type broadcast string

func (b broadcast) Message() []byte                     { return []byte(b) }
func (broadcast) Invalidates(memberlist.Broadcast) bool { return false }
func (broadcast) Finished()                             {}
func (broadcast) UniqueBroadcast()                      {}
