// A broadcast that survives message loss and partitions. A node forwards each new item to its neighbors, and repeats
// it until they acknowledge it. The program uses only Maelstrom's node protocol.
//
//	GOOS=wasip1 GOARCH=wasm go build -o broadcast.wasm .
//	gossip run --nodes 25 --peers 4 --protocol ./broadcast.wasm --loss 0.05
package main

import (
	"encoding/json"
	"io"
	"log"
	"os"
	"sync"
	"time"
)

const retryInterval = time.Second

// request has the fields of all messages that a node receives.
type request struct {
	Src  string
	Body struct {
		Type     string
		MsgID    int    `json:"msg_id"`
		NodeID   string `json:"node_id"`
		Topology map[string][]string
		Message  int
	}
}

type body map[string]any

// transfer is an item on its way to a neighbor.
type transfer struct {
	peer string
	item int
}

type node struct {
	mutex          sync.Mutex // Retries run in other goroutines.
	out            *json.Encoder
	id             string
	neighbors      []string
	items          []int
	seen           map[int]bool
	unacknowledged map[transfer]bool
}

func main() {
	n := &node{
		out:            json.NewEncoder(os.Stdout),
		items:          []int{},
		seen:           map[int]bool{},
		unacknowledged: map[transfer]bool{},
	}
	in := json.NewDecoder(os.Stdin)
	for {
		var r request
		if err := in.Decode(&r); err == io.EOF {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		n.handle(r)
	}
}

func (n *node) handle(r request) {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	reply := body{"type": r.Body.Type + "_ok", "in_reply_to": r.Body.MsgID}
	switch r.Body.Type {
	case "init":
		n.id = r.Body.NodeID
	case "topology":
		n.neighbors = r.Body.Topology[n.id]
	case "read":
		reply["messages"] = n.items
	case "broadcast":
		n.learn(r.Body.Message, r.Src)
	case "forward":
		n.learn(r.Body.Message, r.Src)
		reply = body{"type": "ack", "message": r.Body.Message}
	case "ack":
		delete(n.unacknowledged, transfer{r.Src, r.Body.Message})
		return
	default:
		log.Fatalf("unknown message type %q", r.Body.Type)
	}
	n.send(r.Src, reply)
}

// learn stores an item, and forwards it if it is new.
func (n *node) learn(item int, from string) {
	if n.seen[item] {
		return
	}
	n.seen[item] = true
	n.items = append(n.items, item)
	for _, peer := range n.neighbors {
		if peer != from {
			n.unacknowledged[transfer{peer, item}] = true
			n.forward(transfer{peer, item})
		}
	}
}

// forward sends an item now, and again after each retryInterval until the peer has acknowledged it.
func (n *node) forward(t transfer) {
	n.send(t.peer, body{"type": "forward", "message": t.item})
	time.AfterFunc(retryInterval, func() {
		n.mutex.Lock()
		defer n.mutex.Unlock()
		if n.unacknowledged[t] {
			n.forward(t)
		}
	})
}

func (n *node) send(dest string, b body) {
	if err := n.out.Encode(map[string]any{"src": n.id, "dest": dest, "body": b}); err != nil {
		log.Fatal(err)
	}
}
