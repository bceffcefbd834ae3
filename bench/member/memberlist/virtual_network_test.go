package main

import (
	"errors"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
)

const port = 7000

// A network delays packets and streams in virtual time. Bandwidth has no limit, and only hosts that have failed lose any.
type network struct {
	delay                           time.Duration
	hosts                           sync.Map
	bytes, bytesAcross, connections atomic.Int64
}

// A host is a memberlist.Transport.
type host struct {
	*network
	address          *net.UDPAddr
	zone             int
	isDead, isKilled atomic.Bool
	packets          chan *memberlist.Packet
	streams          chan net.Conn
}

func (n *network) addHost(index, zone int) *host {
	h := &host{network: n, zone: zone, packets: make(chan *memberlist.Packet), streams: make(chan net.Conn)}
	h.address = &net.UDPAddr{IP: net.IPv4(127, 1, byte(index>>8), byte(index)), Port: port}
	n.hosts.Store(h.address.String(), h)
	return h
}

func (h *host) find(address string) *host {
	found, _ := h.hosts.Load(address)
	return found.(*host)
}

func (h *host) count(to *host, bytes int) {
	h.bytes.Add(int64(bytes))
	if h.zone != to.zone {
		h.bytesAcross.Add(int64(bytes))
	}
}

func (h *host) FinalAdvertiseAddr(string, int) (net.IP, int, error) { return h.address.IP, port, nil }
func (h *host) PacketCh() <-chan *memberlist.Packet                 { return h.packets }
func (h *host) StreamCh() <-chan net.Conn                           { return h.streams }
func (h *host) Shutdown() error                                     { return nil }

func (h *host) WriteTo(data []byte, address string) (time.Time, error) {
	if to, data := h.find(address), slices.Clone(data); !h.isDead.Load() {
		h.count(to, len(data))
		time.AfterFunc(h.delay, func() {
			if !to.isDead.Load() {
				to.packets <- &memberlist.Packet{Buf: data, From: h.address, Timestamp: time.Now()}
			}
		})
	}
	return time.Now(), nil
}

func (h *host) DialTimeout(address string, timeout time.Duration) (net.Conn, error) {
	to := h.find(address)
	time.Sleep(2 * h.delay)
	if h.isDead.Load() || to.isKilled.Load() {
		return nil, errors.New("refused")
	}
	if to.isDead.Load() {
		time.Sleep(timeout - 2*h.delay)
		return nil, errors.New("no answer")
	}
	near, far := net.Pipe()
	h.connections.Add(2)
	to.streams <- stream{far, to, h}
	return stream{near, h, to}, nil
}

// A stream delays each write. With a key, memberlist writes a whole message at once.
type stream struct {
	net.Conn
	from, to *host
}

func (s stream) Write(data []byte) (int, error) {
	s.from.count(s.to, len(data))
	time.Sleep(s.from.delay)
	return s.Conn.Write(data)
}

func (s stream) Close() error {
	s.from.connections.Add(-1)
	return s.Conn.Close()
}
