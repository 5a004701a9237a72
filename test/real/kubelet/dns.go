//go:build linux

package main

import (
	"context"
	"net"
	"net/netip"
	"strings"

	"golang.org/x/net/dns/dnsmessage"
)

// nameServer is on the pods' bridge, and is named in the node image's resolv.conf.
const nameServer = "10.244.0.1:53"

// serveDNS resolves the names of Services. CDI's upload proxy finds an upload pod that way.
func (p *proxy) serveDNS(ctx context.Context) error {
	conn, err := new(net.ListenConfig).ListenPacket(ctx, "udp", nameServer)
	if err != nil {
		return err
	}
	defer func() { _ = conn.Close() }()
	packet := make([]byte, 1500)
	for {
		n, client, err := conn.ReadFrom(packet)
		if err != nil {
			return err
		}
		var query dnsmessage.Message
		if query.Unpack(packet[:n]) != nil || len(query.Questions) != 1 {
			continue
		}
		if response, err := p.answer(&query).Pack(); err == nil {
			_, _ = conn.WriteTo(response, client) // a client without an answer asks again
		}
	}
}

func (p *proxy) answer(query *dnsmessage.Message) *dnsmessage.Message {
	response := &dnsmessage.Message{
		Header:    dnsmessage.Header{ID: query.ID, Response: true, Authoritative: true},
		Questions: query.Questions,
	}
	question := query.Questions[0]
	address := p.resolve(question.Name.String())
	if !address.Is4() {
		response.RCode = dnsmessage.RCodeNameError
	} else if question.Type == dnsmessage.TypeA {
		response.Answers = []dnsmessage.Resource{{
			Header: dnsmessage.ResourceHeader{Name: question.Name, Class: dnsmessage.ClassINET},
			Body:   &dnsmessage.AResource{A: address.As4()},
		}}
	}
	return response
}

// resolve returns a Service's cluster IP, the address of a ready pod if it is headless, or else the zero value.
func (p *proxy) resolve(name string) netip.Addr {
	for _, s := range p.services.all() {
		if !strings.EqualFold(name, s.Name+"."+s.Namespace+".svc.cluster.local.") {
			continue
		}
		if address, err := netip.ParseAddr(s.Spec.ClusterIP); err == nil {
			return address
		}
		if s.Spec.Selector != nil && len(s.Spec.Ports) > 0 {
			endpoint, _ := netip.ParseAddrPort(p.endpoint(servicePort{s, s.Spec.Ports[0]}))
			return endpoint.Addr()
		}
	}
	return netip.Addr{}
}
