package redfish

import "bytes"

// These functions split JSON that the service has rendered, which is valid and compact. They are several times faster
// than json.Decoder, which would dominate the cost of expanding a large collection.

// eachMember visits the members of an object in order. Names are not unescaped.
func eachMember(object []byte, visit func(name string, value []byte)) {
	eachElement(object, func(member []byte) {
		end := stringEnd(member, 0)
		visit(string(member[1:end]), member[end+len(`":`):])
	})
}

// eachElement visits the comma-separated parts of an array or object.
func eachElement(container []byte, visit func([]byte)) {
	inner := container[1 : len(container)-1]
	depth, start := 0, 0
	for i := 0; i < len(inner); i++ {
		switch inner[i] {
		case '"':
			i = stringEnd(inner, i)
		case '{', '[':
			depth++
		case '}', ']':
			depth--
		case ',':
			if depth == 0 {
				visit(inner[start:i])
				start = i + 1
			}
		}
	}
	if len(inner) > 0 {
		visit(inner[start:])
	}
}

// stringEnd returns the index of the quote that closes the string opened at text[at].
func stringEnd(text []byte, at int) int {
	for {
		at += 1 + bytes.IndexByte(text[at+1:], '"')
		backslashes := 0
		for text[at-1-backslashes] == '\\' {
			backslashes++
		}
		if backslashes%2 == 0 {
			return at
		}
	}
}
