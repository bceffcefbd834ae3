package main

import (
	"fmt"
	"math/rand/v2"
	"net"
	"net/netip"
	"strconv"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"
)

// memberlist needs an IP address and a port for each node, so node nI gets the port firstPort + I. No socket is opened.
const firstPort = 10000

func addressOf(name string) *net.UDPAddr {
	index, _ := strconv.Atoi(name[1:])
	return &net.UDPAddr{IP: net.IP{127, 0, 0, 1}, Port: firstPort + index}
}

func nameOf(address string) string {
	return fmt.Sprintf("n%d", netip.MustParseAddrPort(address).Port()-firstPort)
}

// transport implements memberlist.Transport with lines on stdin and stdout.
type transport struct {
	packets  chan *memberlist.Packet
	accepted chan net.Conn
	dialed   sync.Map // the open streams that this node has dialed, by id
}

func newTransport() *transport {
	return &transport{packets: make(chan *memberlist.Packet), accepted: make(chan net.Conn)}
}

func (t *transport) PacketCh() <-chan *memberlist.Packet { return t.packets }
func (t *transport) StreamCh() <-chan net.Conn           { return t.accepted }
func (t *transport) Shutdown() error                     { return nil }

func (t *transport) FinalAdvertiseAddr(string, int) (net.IP, int, error) {
	address := addressOf(self)
	return address.IP, address.Port, nil
}

func (t *transport) WriteTo(data []byte, address string) (time.Time, error) {
	sendData(nameOf(address), "datagram", 0, data)
	return time.Now(), nil
}

// DialTimeout returns at once, because Gossip adds the handshake to the first message. If the peer is unreachable, the
// read of its response times out instead.
func (t *transport) DialTimeout(address string, _ time.Duration) (net.Conn, error) {
	s := t.newStream(nameOf(address), rand.Uint64(), "dialed")
	t.dialed.Store(s.id, s)
	return s, nil
}

// receive hands a message from another node to the library.
func (t *transport) receive(m message) {
	switch m.Body.Type {
	case "datagram":
		t.packets <- &memberlist.Packet{Buf: m.Body.Data, From: addressOf(m.Src), Timestamp: time.Now()}
	case "dialed":
		s := t.newStream(m.Src, m.Body.Stream, "stream")
		go s.inbox.Write(m.Body.Data)
		t.accepted <- s
	case "stream":
		if s, isOpen := t.dialed.Load(m.Body.Stream); isOpen {
			go s.(*stream).inbox.Write(m.Body.Data)
		}
	}
}

// stream is one end of a connection. On each connection, memberlist writes one request and one response, each with a
// single call of Write.
type stream struct {
	net.Conn          // provides Read and deadlines
	inbox    net.Conn // what is written here can be read from Conn
	owner    *transport
	peer     string
	id       uint64
	mode     string // "dialed" for the request, "stream" for the response
}

func (t *transport) newStream(peer string, id uint64, mode string) *stream {
	conn, inbox := net.Pipe()
	return &stream{Conn: conn, inbox: inbox, owner: t, peer: peer, id: id, mode: mode}
}

func (s *stream) RemoteAddr() net.Addr { return addressOf(s.peer) }

func (s *stream) Write(data []byte) (int, error) {
	sendData(s.peer, s.mode, s.id, data)
	return len(data), nil
}

func (s *stream) Close() error {
	s.owner.dialed.Delete(s.id)
	return s.Conn.Close()
}

// sendData states the size of the data, so that Gossip does not count the JSON and Base64 around it.
func sendData(peer, mode string, stream uint64, data []byte) {
	options := body{"transport": mode, "bytes": len(data)}
	send(peer, body{"type": mode, "stream": stream, "data": data, "gossip": options})
}
