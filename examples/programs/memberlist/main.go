// Runs the unmodified hashicorp/memberlist as a node. This file configures the library; reporter.go reports what it
// believes, application.go spreads items with it, and transport.go carries its packets and streams.
// The tag nacl lets the dependency go-sockaddr compile for WASI.
//
//	GOOS=wasip1 GOARCH=wasm go build -tags nacl -o memberlist.wasm .
//	gossip compare --nodes 16 --protocol ./memberlist.wasm,swim --crash 1@2s
package main

import (
	"encoding/json"
	"io"
	"log"
	"math/rand/v2"
	"os"
	"strconv"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"
)

// declaration describes this program to Gossip. The parameters have the names and defaults of those of swim.
const declaration = `{
	"summary": "hashicorp/memberlist 0.7 with DefaultLANConfig, without compression",
	"membership": {"views": "full", "addresses": true},
	"broadcasts": true,
	"reports": ["bytes", "deliveries"],
	"receives": ["leave", "warmUp"],
	"warmUp": 60000,
	"defaults": {"items": 0, "itemBytes": 8, "streamTimeout": 10000, "afterFaults": 60000},
	"parameters": {
		"probeInterval": {"description": "ProbeInterval", "type": "duration", "default": 1000, "minimum": 1},
		"suspicionMult": {"description": "SuspicionMult", "type": "integer", "default": 4, "minimum": 1},
		"tcpFallback": {"description": "the opposite of DisableTcpPings", "type": "boolean", "default": true},
		"broadcastQueue": {"description": "the bound to which the queue of items is pruned, or 0", "type": "integer", "default": 0, "minimum": 0, "optional": true},
		"pruneInterval": {"description": "the time between two prunings, or 0 to prune after each item", "type": "duration", "default": 0, "optional": true},
		"reclaimTime": {"description": "DeadNodeReclaimTime", "type": "duration", "default": 0, "optional": true},
		"randomNames": {"description": "whether a new address comes with a new name", "type": "boolean", "default": false, "optional": true},
		"rejoinInterval": {"description": "the time between two calls of Join with the seeds, or 0", "type": "duration", "default": 0, "optional": true},
		"rejoinSeeds": {"description": "how many of the first nodes are seeds, or 0 for all", "type": "integer", "default": 0, "minimum": 0, "optional": true}
	},
	"counters": {
		"queue_peak": "the most items that waited in the broadcast queue of one node",
		"queue_drops": "items that a node dropped from its broadcast queue before their last transmission"
	},
	"peakCounters": ["queue_peak"],
	"description": {
		"probes": true,
		"suspects": true,
		"caveats": [
			{"text": "a suspected member counts as alive, because the library has no event for suspicions", "about": ["agreed_ms"]},
			{"text": "names have 2 to 5 bytes and there is no metadata, so messages are smaller than those of swim", "about": ["bytes_per_s"]},
			{"text": "the periodic exchange of member lists begins 30 to 60 s after a node starts, so a warm-up below 60 s distorts traffic and the healing of partitions", "about": ["bytes_per_s", "agreed_ms"], "when": {"warmUp": {"below": 60000}}},
			{"text": "nodes do not reconnect to failed members, which is part of Serf, so a partition can become permanent", "when": {"partition": true, "rejoinInterval": false}},
			{"text": "items are application broadcasts of at least 8 bytes, as in swim with broadcasts=true", "when": {"items": true}}
		]
	}
}`

type message struct {
	Src  string
	Body struct {
		Type    string
		MsgID   int      `json:"msg_id"`
		NodeID  string   `json:"node_id"`
		NodeIDs []string `json:"node_ids"`
		Gossip  settings
		Message uint32
		To      uint16
		Stream  uint64
		Data    []byte
	}
}

// settings is Gossip's addition to init.
type settings struct {
	Contact    string
	Address    uint16
	ItemBytes  int
	WarmUp     float64     // what remains of it, in milliseconds
	Parameters *parameters // missing when Gossip only asks for the declaration
}

// parameters has its durations in milliseconds.
type parameters struct {
	ProbeInterval, PruneInterval, ReclaimTime, RejoinInterval float64
	SuspicionMult, BroadcastQueue, RejoinSeeds                int
	TCPFallback, RandomNames                                  bool
}

type body map[string]any

var (
	self        string
	selfAddress uint16
	out         = json.NewEncoder(os.Stdout)
	outMutex    sync.Mutex
)

func main() {
	network := newTransport()
	var list *memberlist.Memberlist
	var app *application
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
			self, selfAddress = m.Body.NodeID, m.Body.Gossip.Address
			send(m.Src, body{"type": "init_ok", "in_reply_to": m.Body.MsgID, "gossip": json.RawMessage(declaration)})
			if m.Body.Gossip.Parameters != nil {
				app = newApplication(m.Body.Gossip)
				list = start(network, app, m.Body.Gossip, m.Body.NodeIDs)
			}
		case "broadcast":
			app.add(m.Body.Message)
			send(m.Src, body{"type": "broadcast_ok", "in_reply_to": m.Body.MsgID})
		case "leave":
			// Leave needs no timeout, because Gossip stops the node after the grace period.
			go list.Leave(0)
		default:
			network.receive(m)
		}
	}
}

func start(network *transport, app *application, s settings, nodes []string) *memberlist.Memberlist {
	p := s.Parameters
	config := memberlist.DefaultLANConfig()
	config.Name = self
	if p.RandomNames {
		config.Name += "-" + strconv.Itoa(int(selfAddress))
	}
	config.Delegate = app
	config.Transport = network
	config.Events = reporter{}
	config.Logger = log.New(reporter{}, "", 0)
	// swim does not model compression.
	config.EnableCompression = false
	config.ProbeInterval = milliseconds(p.ProbeInterval)
	config.SuspicionMult = p.SuspicionMult
	config.DisableTcpPings = !p.TCPFallback
	config.DeadNodeReclaimTime = milliseconds(p.ReclaimTime)
	list, err := memberlist.Create(config)
	if err != nil {
		log.Fatal(err)
	}
	app.queue.NumNodes = list.NumMembers
	app.queue.RetransmitMult = config.RetransmitMult
	if p.RejoinSeeds > 0 {
		nodes = nodes[:min(len(nodes), p.RejoinSeeds)]
	}
	if p.RejoinInterval > 0 {
		go rejoin(list, nodes, milliseconds(p.RejoinInterval))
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

// rejoin joins the seeds periodically, after a random first delay, as dskit does.
func rejoin(list *memberlist.Memberlist, seeds []string, interval time.Duration) {
	time.Sleep(rand.N(interval))
	for ticks := time.Tick(interval); ; <-ticks {
		join(list, seeds...)
	}
}

func join(list *memberlist.Memberlist, nodes ...string) {
	var endpoints []string
	for _, node := range nodes {
		if node != "" && node != self {
			endpoints = append(endpoints, endpointOf(node, anyAddress).String())
		}
	}
	if _, err := list.Join(endpoints); err != nil {
		log.Print(err)
	}
}

func milliseconds(count float64) time.Duration {
	return time.Duration(count * float64(time.Millisecond))
}

func send(dest string, b body) {
	outMutex.Lock()
	defer outMutex.Unlock()
	if err := out.Encode(map[string]any{"src": self, "dest": dest, "body": b}); err != nil {
		log.Fatal(err)
	}
}
