// With `go test -c`, this is the program `virtual DELAY ZONES`: members in virtual time, which Go offers only to tests.
// ../virtual-cluster.ts describes the commands.
package main

import (
	"bufio"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/memberlist"
)

type group struct {
	started int64
	members []*member
	hosts   []*host
}

func measureHeap() int64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.GC() // The second one empties the pools.
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc + stats.StackInuse)
}

func (g *group) start(index int, h *host) {
	config := memberlist.DefaultLANConfig()
	config.Name, config.Transport = fmt.Sprint("n", index), h
	m := create(config)
	g.members, g.hosts = append(g.members, m), append(g.hosts, h)
	go m.join(fmt.Sprint("127.1.0.0:", port))
}

func (g *group) fail(isKilled bool) {
	for index, h := range g.hosts {
		h.isDead.Store(true)
		h.isKilled.Store(isKilled)
		g.members[index].list.Shutdown()
	}
}

// Time stands still while it waits for a line.
func serve(*testing.T) {
	n := &network{delay: must(time.ParseDuration(flag.Arg(0) + "ms"))}
	zones, emptyHeap, answer := must(strconv.Atoi(flag.Arg(1))), measureHeap(), json.NewEncoder(os.Stdout).Encode
	groups, started := []*group{}, 0
	epoch = time.Now()
	debug.SetGCPercent(800) // Each compressed packet leaves much garbage.
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); synctest.Wait() {
		words := strings.Split(lines.Text(), " ")
		number, _ := strconv.Atoi(words[len(words)-1])
		switch words[0] {
		case "add":
			g := &group{started: now()}
			groups = append(groups, g)
			for range number {
				g.start(started, n.addHost(started, started%zones))
				started++
			}
		case "killed", "silent":
			for _, g := range groups[len(groups)-number:] {
				g.fail(words[0] == "killed")
			}
			groups = slices.Delete(groups, len(groups)-number, len(groups))
		case "put":
			groups[0].members[number].NotifyMsg([]byte(words[1] + " " + words[2]))
		case "pass":
			time.Sleep(time.Duration(number) * time.Millisecond)
			answer(map[string]int64{"bytes": n.bytes.Load(), "bytesAcross": n.bytesAcross.Load()})
		case "status":
			var statuses []map[string]int64
			for _, g := range groups {
				statuses = append(statuses, describe(g.members, words[1], g.started))
			}
			answer(statuses)
		case "weigh":
			answer(map[string]int64{"memory": measureHeap() - emptyHeap, "connections": n.connections.Load()})
		}
	}
	// The members never end, so the test would not either.
	os.Exit(0)
}

func TestVirtual(t *testing.T) { synctest.Test(t, serve) }
