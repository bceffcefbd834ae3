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

	"github.com/hashicorp/memberlist"
)

// declaration describes this program to Gossip. The parameters have the names and defaults of those of swim.
const declaration = `{
	"summary": "hashicorp/memberlist 0.7 with DefaultLANConfig, without compression",
	"membership": {"views": "full"},
	"reports": ["bytes"],
	"warmUp": 12000,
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
			{"text": "the periodic exchange of member lists begins 30 to 60 s after a node starts, so a warm-up below 60 s leaves out some of its traffic", "about": ["bytes_per_s"], "when": {"warmUp": {"below": 60000}}},
			{"text": "a long partition never heals, because reconnecting is part of Serf", "when": {"partition": true}}
		]
	}
}`

// rejoinDelay is half of the warm-up, the time within which all initial nodes start.
const rejoinDelay = 6 * time.Second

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
	in := json.NewDecoder(os.Stdin)
	for {
		var m message
		if err := in.Decode(&m); err == io.EOF {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		if m.Body.Type != "init" {
			network.receive(m)
			continue
		}
		self = m.Body.NodeID
		send(m.Src, body{"type": "init_ok", "in_reply_to": m.Body.MsgID, "gossip": json.RawMessage(declaration)})
		start(network, m.Body.Gossip)
	}
}

func start(network *transport, s settings) {
	config := memberlist.DefaultLANConfig()
	config.Name = self
	config.Transport = network
	config.Events = reporter{}
	config.Logger = log.New(reporter{}, "", 0)
	// swim does not model compression.
	config.EnableCompression = false
	if p := s.Parameters; p != nil {
		config.ProbeInterval = time.Duration(p.ProbeInterval * float64(time.Millisecond))
		config.SuspicionMult = p.SuspicionMult
		config.DisableTcpPings = !p.TCPFallback
	}
	list, err := memberlist.Create(config)
	if err != nil {
		log.Fatal(err)
	}
	if s.Contact != "" {
		go join(list, s.Contact)
	}
}

// join makes this node a member. With full views, Gossip assumes that the initial nodes all know each other when the
// warm-up ends. Gossip about a join can miss a node, so every node also joins n0, and does so again when all nodes have
// started. A node that restarts or joins late does the same, whereas in swim it joins only its contact.
func join(list *memberlist.Memberlist, contact string) {
	joinNode := func(name string) {
		if name == self {
			return
		}
		if _, err := list.Join([]string{addressOf(name).String()}); err != nil {
			log.Print(err)
		}
	}
	go joinNode(contact)
	go joinNode("n0")
	time.Sleep(rejoinDelay)
	joinNode("n0")
}

// reporter tells Gossip about the library's events.
type reporter struct{}

func (reporter) NotifyJoin(node *memberlist.Node)  { believe(node.Name, "alive") }
func (reporter) NotifyLeave(node *memberlist.Node) { believe(node.Name, "dead") }
func (reporter) NotifyUpdate(*memberlist.Node)     {}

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
