package console

import (
	"encoding/binary"
	"errors"
	"slices"
)

// pixelFormat is RFB's PIXEL_FORMAT (RFC 6143, 7.4).
type pixelFormat struct {
	BitsPerPixel, Depth  uint8
	BigEndian, TrueColor bool
	Max                  [3]uint16 // red, green, blue
	Shift                [3]uint8
	_                    [3]byte
}

var defaultFormat = pixelFormat{BitsPerPixel: 32, Depth: 24, TrueColor: true, Max: [3]uint16{255, 255, 255}, Shift: [3]uint8{16, 8, 0}}

func parsePixelFormat(b []byte) (pixelFormat, error) {
	var f pixelFormat
	if _, err := binary.Decode(b, binary.BigEndian, &f); err != nil {
		return f, err
	}
	if !f.TrueColor || !slices.Contains([]uint8{8, 16, 32}, f.BitsPerPixel) {
		return f, errors.New("unsupported RFB pixel format")
	}
	return f, nil
}

func (f pixelFormat) appendPixels(b, greys []byte) []byte {
	var pixels [256][]byte
	for grey := range uint32(len(pixels)) {
		var value uint32
		for i, limit := range f.Max {
			value |= grey * uint32(limit) / 255 << f.Shift[i]
		}
		pixels[grey] = binary.LittleEndian.AppendUint32(nil, value)[:f.BitsPerPixel/8]
		if f.BigEndian {
			slices.Reverse(pixels[grey])
		}
	}
	for _, grey := range greys {
		b = append(b, pixels[grey]...)
	}
	return b
}
