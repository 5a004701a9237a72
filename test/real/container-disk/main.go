// Command container-disk is the idle process of KubeVirt's hotplug pods in the real lab. virt-handler connects to its socket to find
// the pod's mount namespace.
package main

import (
	"context"
	"flag"
	"log"
	"net"
)

func main() {
	path := flag.String("copy-path", "", "path of the socket, without .sock")
	flag.Parse()
	listener, err := new(net.ListenConfig).Listen(context.Background(), "unix", *path+".sock")
	if err != nil {
		log.Fatal(err)
	}
	for {
		conn, err := listener.Accept()
		if err != nil {
			log.Fatal(err)
		}
		_ = conn.Close()
	}
}
