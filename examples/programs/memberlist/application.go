package main

import (
	"encoding/binary"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"
)

// application implements memberlist.Delegate for a growing set of items. A payload begins with its item and with the
// index of the node that sent it, which the library does not reveal.
type application struct {
	*parameters
	itemBytes int
	queue     memberlist.TransmitLimitedQueue

	mutex sync.Mutex
	held  map[uint32]bool
	state []byte // the payloads of all held items
}

func newApplication(s settings) *application {
	a := &application{parameters: s.Parameters, itemBytes: max(8, s.ItemBytes), held: map[uint32]bool{}}
	if a.PruneInterval > 0 {
		go func() {
			for range time.Tick(milliseconds(a.PruneInterval)) {
				a.prune()
			}
		}()
	}
	return a
}

// add passes on an item if it is new, and returns whether it is.
func (a *application) add(item uint32) bool {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	if a.held[item] {
		return false
	}
	payload := make([]byte, a.itemBytes)
	binary.BigEndian.PutUint32(payload, item)
	binary.BigEndian.PutUint32(payload[4:], uint32(indexOf(self)))
	a.held[item] = true
	a.state = append(a.state, payload...)
	a.queue.QueueBroadcast(broadcast(payload))
	if a.PruneInterval == 0 {
		a.prune()
	}
	count("queue_peak", a.queue.NumQueued())
	return true
}

func (a *application) prune() {
	if excess := a.queue.NumQueued() - a.BroadcastQueue; a.BroadcastQueue > 0 && excess > 0 {
		a.queue.Prune(a.BroadcastQueue)
		count("queue_drops", excess)
	}
}

func (a *application) NodeMeta(int) []byte { return nil }

func (a *application) GetBroadcasts(overhead, limit int) [][]byte {
	return a.queue.GetBroadcasts(overhead, limit)
}

func (a *application) NotifyMsg(payload []byte) {
	deliver(payload)
	a.add(binary.BigEndian.Uint32(payload))
}

func (a *application) LocalState(bool) []byte {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	return a.state
}

func (a *application) MergeRemoteState(state []byte, _ bool) {
	for payload := range slices.Chunk(state, a.itemBytes) {
		if a.add(binary.BigEndian.Uint32(payload)) {
			deliver(payload)
		}
	}
}

func deliver(payload []byte) {
	from := fmt.Sprintf("n%d", binary.BigEndian.Uint32(payload[4:]))
	send("gossip", body{"type": "deliver", "message": binary.BigEndian.Uint32(payload), "from": from})
}

func count(counter string, amount int) {
	send("gossip", body{"type": "count", "counter": counter, "amount": amount})
}

// broadcast implements memberlist.UniqueBroadcast.
type broadcast []byte

func (b broadcast) Message() []byte                     { return b }
func (broadcast) Invalidates(memberlist.Broadcast) bool { return false }
func (broadcast) Finished()                             {}
func (broadcast) UniqueBroadcast()                      {}
