package main

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"unsafe"

	"github.com/hashicorp/memberlist"
)

// reporter tells Gossip about the library's events.
type reporter struct{}

// newest has the address of each node's latest name.
var newest sync.Map

func (reporter) NotifyJoin(node *memberlist.Node) { believe(node, "alive") }
func (reporter) NotifyUpdate(*memberlist.Node)    {}

// NotifyLeave is called for failures too. Version 0.7.0 never sets node.State, so this reads the state from the library's
// private nodeState, which begins with the node.
func (reporter) NotifyLeave(node *memberlist.Node) {
	type nodeState struct {
		memberlist.Node
		Incarnation uint32
		State       memberlist.NodeStateType
	}
	if (*nodeState)(unsafe.Pointer(node)).State == memberlist.StateLeft {
		believe(node, "left")
	} else {
		believe(node, "dead")
	}
}

// Write receives the library's log, which is the only place where it mentions a failed probe.
func (reporter) Write(line []byte) (int, error) {
	var name string
	if _, err := fmt.Sscanf(string(line), "[INFO] memberlist: Suspect %s has failed", &name); err == nil {
		if peer, isCurrent := findPeer(name); isCurrent {
			send("gossip", body{"type": "accuse", "peer": peer})
		}
	}
	return os.Stderr.Write(line)
}

func believe(node *memberlist.Node, belief string) {
	if peer, isCurrent := findPeer(node.Name); isCurrent {
		_, address := parseEndpoint(node.Address())
		newest.Store(peer, int(address))
		send("gossip", body{"type": "believe", "peer": peer, "belief": belief, "address": address})
	}
}

// findPeer returns the node behind a name, and whether it is the latest known name of another node. A former name stays
// in the list until it is declared dead, which says nothing about its node.
func findPeer(name string) (peer string, isCurrent bool) {
	peer, suffix, isRandom := strings.Cut(name, "-")
	address, _ := strconv.Atoi(suffix)
	latest, _ := newest.LoadOrStore(peer, 0)
	return peer, peer != self && (!isRandom || address >= latest.(int))
}
