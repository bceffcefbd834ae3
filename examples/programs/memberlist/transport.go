package main

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"net"
	"net/netip"
	"strconv"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"
)

// memberlist needs an IP address and a port for each node. Node nI gets the port firstPort + I, and an IP address that
// ends in the number of its address in Gossip. No socket is opened.
const firstPort = 10000

// anyAddress reaches a node at its current address, as its name in DNS would.
const anyAddress = 0xffff

func indexOf(node string) int {
	index, _ := strconv.Atoi(node[1:])
	return index
}

func endpointOf(node string, address uint16) *net.UDPAddr {
	return &net.UDPAddr{IP: binary.BigEndian.AppendUint16([]byte{127, 1}, address), Port: firstPort + indexOf(node)}
}

func parseEndpoint(endpoint string) (node string, address uint16) {
	parsed := netip.MustParseAddrPort(endpoint)
	ip := parsed.Addr().As4()
	return fmt.Sprintf("n%d", parsed.Port()-firstPort), binary.BigEndian.Uint16(ip[2:])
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
	endpoint := endpointOf(self, selfAddress)
	return endpoint.IP, endpoint.Port, nil
}

func (t *transport) WriteTo(data []byte, endpoint string) (time.Time, error) {
	sendData(endpoint, "datagram", 0, data)
	return time.Now(), nil
}

// DialTimeout returns at once, because Gossip adds the handshake to the first message. If the peer is unreachable, the
// read of its response times out instead.
func (t *transport) DialTimeout(endpoint string, _ time.Duration) (net.Conn, error) {
	s := t.newStream(endpoint, rand.Uint64(), "dialed")
	t.dialed.Store(s.id, s)
	return s, nil
}

// receive hands a message from another node to the library, unless it was sent to a former address.
func (t *transport) receive(m message) {
	if m.Body.To != selfAddress && m.Body.To != anyAddress {
		return
	}
	from := endpointOf(m.Src, anyAddress)
	switch m.Body.Type {
	case "datagram":
		t.packets <- &memberlist.Packet{Buf: m.Body.Data, From: from, Timestamp: time.Now()}
	case "dialed":
		s := t.newStream(from.String(), m.Body.Stream, "stream")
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
	peer     string // its endpoint
	id       uint64
	mode     string // "dialed" for the request, "stream" for the response
}

func (t *transport) newStream(peer string, id uint64, mode string) *stream {
	conn, inbox := net.Pipe()
	return &stream{Conn: conn, inbox: inbox, owner: t, peer: peer, id: id, mode: mode}
}

func (s *stream) RemoteAddr() net.Addr { return endpointOf(parseEndpoint(s.peer)) }

func (s *stream) Write(data []byte) (int, error) {
	sendData(s.peer, s.mode, s.id, data)
	return len(data), nil
}

func (s *stream) Close() error {
	s.owner.dialed.Delete(s.id)
	return s.Conn.Close()
}

// sendData states the size of the data, so that Gossip does not count the JSON and Base64 around it.
func sendData(endpoint, mode string, stream uint64, data []byte) {
	peer, address := parseEndpoint(endpoint)
	options := body{"transport": mode, "bytes": len(data)}
	send(peer, body{"type": mode, "to": address, "stream": stream, "data": data, "gossip": options})
}
