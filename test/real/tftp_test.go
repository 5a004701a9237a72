package real

import (
	"encoding/binary"
	"fmt"
	"net"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// The opcodes of RFC 1350 and RFC 2347.
const (
	tftpRead      = "\x00\x01"
	tftpData      = "\x00\x03"
	tftpAck       = "\x00\x04"
	tftpOptionAck = "\x00\x06"
)

// tftpBlockSize is less than OVMF asks for.
const tftpBlockSize = 1400

// serveTFTP is as much of a TFTP server as OVMF needs. It has one file, under any name. It answers from port 69, because
// nothing else gets back through the launcher pod's NAT, and leaves retransmission to the client.
func serveTFTP(t *testing.T, file []byte) {
	t.Helper()
	require.Less(t, len(file), tftpBlockSize*0xffff, "block numbers have 16 bits")
	conn, err := net.ListenPacket("udp", bridgeIP+":69")
	require.NoError(t, err)
	var serving sync.WaitGroup
	t.Cleanup(func() { _ = conn.Close(); serving.Wait() })
	serving.Go(func() {
		packet := make([]byte, 512)
		for {
			n, client, err := conn.ReadFrom(packet)
			if err != nil {
				return
			}
			if reply := tftpReply(string(packet[:n]), file); reply != nil {
				_, _ = conn.WriteTo(reply, client)
			}
		}
	})
}

func tftpReply(packet string, file []byte) []byte {
	if strings.HasPrefix(packet, tftpRead) {
		reply := []byte(tftpOptionAck)
		for option, value := range map[string]int{"blksize": tftpBlockSize, "tsize": len(file)} {
			if strings.Contains(packet, "\x00"+option+"\x00") {
				reply = fmt.Appendf(reply, "%s\x00%d\x00", option, value)
			}
		}
		return reply
	}
	number, isAck := strings.CutPrefix(packet, tftpAck)
	if !isAck || len(number) < 2 {
		return nil
	}
	block := binary.BigEndian.Uint16([]byte(number))
	offset := int(block) * tftpBlockSize
	if offset > len(file) {
		return nil
	}
	header := binary.BigEndian.AppendUint16([]byte(tftpData), block+1)
	return append(header, file[offset:min(offset+tftpBlockSize, len(file))]...)
}
