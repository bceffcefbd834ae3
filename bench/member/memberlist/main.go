// memberlist GOSSIP_INTERVAL SEED_PORT FIRST_PORT COUNT: members of hashicorp/memberlist behind ../mirror.py, with its
// LAN defaults and a key. ../cluster.ts describes the commands.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"log"
	"math"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/hashicorp/memberlist"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func start(port int, interval time.Duration) *member {
	config := memberlist.DefaultLANConfig()
	config.Name = fmt.Sprint("n", port)
	config.BindAddr, config.BindPort = "10.79.0.1", port
	config.AdvertiseAddr, config.AdvertisePort = "10.79.0.2", port
	config.GossipInterval = interval
	return create(config)
}

// join calls the seed until that brings no more members. A missed announcement would otherwise take a minute to repair.
func (m *member) join(seed string) {
	for before := int64(-1); m.known.Load() != before; time.Sleep(2 * time.Second) {
		before = m.known.Load()
		if _, err := m.list.Join([]string{seed}); err != nil {
			before = -1
		}
	}
}

func describe(members []*member, prefix string, started int64) map[string]int64 {
	status := map[string]int64{"started": started, "known": math.MaxInt64, "most": 0, "changed": 0, "keys": 0, "last": 0}
	holders, last := map[string]int{}, map[string]int64{}
	for _, m := range members {
		status["known"] = min(status["known"], m.known.Load())
		status["most"] = max(status["most"], m.known.Load())
		status["changed"] = max(status["changed"], m.changed.Load())
		m.mutex.Lock()
		for key, entry := range m.entries {
			holders[key]++
			last[key] = max(last[key], entry.arrived)
		}
		m.mutex.Unlock()
	}
	for key, count := range holders {
		if count == len(members) && strings.HasPrefix(key, prefix) {
			status["keys"]++
			status["last"] = max(status["last"], last[key])
		}
	}
	return status
}

func main() {
	started := now()
	interval, firstPort := must(time.ParseDuration(os.Args[1])), must(strconv.Atoi(os.Args[3]))
	members := make([]*member, must(strconv.Atoi(os.Args[4])))
	for index := range members {
		members[index] = start(firstPort+index, interval)
		go members[index].join("10.79.0.2:" + os.Args[2])
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		words := strings.Split(lines.Text(), " ")
		switch words[0] {
		case "status":
			json.NewEncoder(os.Stdout).Encode(describe(members, words[1], started))
		case "put":
			members[must(strconv.Atoi(words[3]))].NotifyMsg([]byte(words[1] + " " + words[2]))
		case "store":
			members[must(strconv.Atoi(words[3]))].add(words[1] + " " + words[2])
		}
	}
}
