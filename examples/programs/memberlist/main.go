// Runs the unmodified hashicorp/memberlist as a node. This file configures the library and reports what it believes;
// transport.go carries its packets and streams. The tag nacl lets the dependency go-sockaddr compile for WASI.
//
//	GOOS=wasip1 GOARCH=wasm go build -tags nacl -o memberlist.wasm .
//	gossip compare --nodes 16 --protocol ./memberlist.wasm,swim --crash 1@2s
package main

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"os"
	"sync"
	"time"
	"unsafe"

	"github.com/hashicorp/memberlist"
)

// declaration describes this program to Gossip. The parameters have the names and defaults of those of swim.
const declaration = `{
	"summary": "hashicorp/memberlist 0.7 with DefaultLANConfig, without compression",
	"membership": {"views": "full"},
	"reports": ["bytes"],
	"receives": ["leave", "warmUp"],
	"warmUp": 60000,
	"defaults": {"items": 0, "itemBytes": 8, "streamTimeout": 10000, "afterFaults": 60000},
	"parameters": {
		"probeInterval": {"description": "ProbeInterval", "type": "duration", "default": 1000, "minimum": 1},
		"suspicionMult": {"description": "SuspicionMult", "type": "integer", "default": 4, "minimum": 1},
		"tcpFallback": {"description": "the opposite of DisableTcpPings", "type": "boolean", "default": true}
	},
	"description": {
		"probes": true,
		"suspects": true,
		"caveats": [
			{"text": "a suspected member counts as alive, because the library has no event for suspicions", "about": ["agreed_ms"]},
			{"text": "names have 2 to 5 bytes and there is no metadata, so messages are smaller than those of swim", "about": ["bytes_per_s"]},
			{"text": "the periodic exchange of member lists begins 30 to 60 s after a node starts, so a warm-up below 60 s distorts traffic and the healing of partitions", "about": ["bytes_per_s", "agreed_ms"], "when": {"warmUp": {"below": 60000}}},
			{"text": "nodes do not reconnect to failed members, which is part of Serf, so a partition can become permanent", "when": {"partition": true}}
		]
	}
}`

type message struct {
	Src  string
	Body struct {
		Type   string
		MsgID  int    `json:"msg_id"`
		NodeID string `json:"node_id"`
		Gossip settings
		Stream uint64
		Data   []byte
	}
}

// settings is Gossip's addition to init.
type settings struct {
	Contact    string
	WarmUp     float64 // what remains of it, in milliseconds
	Parameters *struct {
		ProbeInterval float64 // in milliseconds
		SuspicionMult int
		TCPFallback   bool
	}
}

type body map[string]any

var (
	self     string
	out      = json.NewEncoder(os.Stdout)
	outMutex sync.Mutex
)

func main() {
	network := newTransport()
	var list *memberlist.Memberlist
	in := json.NewDecoder(os.Stdin)
	for {
		var m message
		if err := in.Decode(&m); err == io.EOF {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		switch m.Body.Type {
		case "init":
			self = m.Body.NodeID
			send(m.Src, body{"type": "init_ok", "in_reply_to": m.Body.MsgID, "gossip": json.RawMessage(declaration)})
			list = start(network, m.Body.Gossip)
		case "leave":
			// Leave needs no timeout, because Gossip stops the node after the grace period.
			go list.Leave(0)
		default:
			network.receive(m)
		}
	}
}

func start(network *transport, s settings) *memberlist.Memberlist {
	config := memberlist.DefaultLANConfig()
	config.Name = self
	config.Transport = network
	config.Events = reporter{}
	config.Logger = log.New(reporter{}, "", 0)
	// swim does not model compression.
	config.EnableCompression = false
	if p := s.Parameters; p != nil {
		config.ProbeInterval = milliseconds(p.ProbeInterval)
		config.SuspicionMult = p.SuspicionMult
		config.DisableTcpPings = !p.TCPFallback
	}
	list, err := memberlist.Create(config)
	if err != nil {
		log.Fatal(err)
	}
	if s.WarmUp > 0 {
		go formCluster(list, milliseconds(s.WarmUp))
	} else {
		go join(list, s.Contact)
	}
	return list
}

// formCluster lets an initial node meet all others, as Gossip assumes of full views. They start in the first half of the
// warm-up. After that, each joins n0, and does so again when n0 knows them all.
func formCluster(list *memberlist.Memberlist, warmUp time.Duration) {
	time.Sleep(warmUp / 2)
	go join(list, "n0")
	time.Sleep(warmUp * 3 / 10)
	join(list, "n0")
}

func join(list *memberlist.Memberlist, contact string) {
	if contact == "" || contact == self {
		return
	}
	if _, err := list.Join([]string{addressOf(contact).String()}); err != nil {
		log.Print(err)
	}
}

func milliseconds(count float64) time.Duration {
	return time.Duration(count * float64(time.Millisecond))
}

// reporter tells Gossip about the library's events.
type reporter struct{}

func (reporter) NotifyJoin(node *memberlist.Node) { believe(node.Name, "alive") }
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
		believe(node.Name, "left")
	} else {
		believe(node.Name, "dead")
	}
}

// Write receives the library's log, which is the only place where it mentions a failed probe.
func (reporter) Write(line []byte) (int, error) {
	var peer string
	if _, err := fmt.Sscanf(string(line), "[INFO] memberlist: Suspect %s has failed", &peer); err == nil {
		send("gossip", body{"type": "accuse", "peer": peer})
	}
	return os.Stderr.Write(line)
}

func believe(peer, belief string) {
	if peer != self {
		send("gossip", body{"type": "believe", "peer": peer, "belief": belief})
	}
}

func send(dest string, b body) {
	outMutex.Lock()
	defer outMutex.Unlock()
	if err := out.Encode(map[string]any{"src": self, "dest": dest, "body": b}); err != nil {
		log.Fatal(err)
	}
}
