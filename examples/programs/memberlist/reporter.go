package main

import (
	"fmt"
	"os"
	"strings"
	"unsafe"

	"github.com/hashicorp/memberlist"
)

// reporter tells Gossip about the library's events.
type reporter struct {
	newest map[string]uint16 // the address of each node's latest name
}

func (r reporter) NotifyJoin(node *memberlist.Node) { r.believe(node, "alive") }
func (reporter) NotifyUpdate(*memberlist.Node)      {}

// NotifyLeave is called for failures too. Version 0.7.0 never sets node.State, so this reads the state from the library's
// private nodeState, which begins with the node.
func (r reporter) NotifyLeave(node *memberlist.Node) {
	type nodeState struct {
		memberlist.Node
		Incarnation uint32
		State       memberlist.NodeStateType
	}
	if (*nodeState)(unsafe.Pointer(node)).State == memberlist.StateLeft {
		r.believe(node, "left")
	} else {
		r.believe(node, "dead")
	}
}

// Write receives the library's log, which is the only place where it mentions a failed probe.
func (reporter) Write(line []byte) (int, error) {
	var peer string
	if _, err := fmt.Sscanf(string(line), "[INFO] memberlist: Suspect %s has failed", &peer); err == nil {
		peer, _, _ = strings.Cut(peer, "-")
		send("gossip", body{"type": "accuse", "peer": peer})
	}
	return os.Stderr.Write(line)
}

func (r reporter) believe(node *memberlist.Node, belief string) {
	peer, _, hasRandomName := strings.Cut(node.Name, "-")
	_, address := parseEndpoint(node.Address())
	// A former name stays in the list until it is declared dead, which says nothing about its node.
	if peer == self || (hasRandomName && address < r.newest[peer]) {
		return
	}
	r.newest[peer] = address
	send("gossip", body{"type": "believe", "peer": peer, "belief": belief, "address": address})
}
