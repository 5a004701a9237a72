package redfish

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"strings"
)

// validator issues the ETag of a resource and checks If-Match against it.
//
// If-None-Match needs a tag that changes with the body. If-Match must fail only if a setting has changed, because clients
// read a System once, insert an image and then PATCH with that first tag. So a tag has parts:
//
//	BODY              a resource that cannot be patched
//	BODY.CHECKSUM     one that can
//	BODY.CD.CHECKSUM  a System whose virtual CD has been moved; see [cdPlacement]
//
// The checksum covers the settings and the parts before it. If-Match computes it again from the parts that the client has
// sent and the current settings, which also rejects a tag that was altered.
type validator struct {
	body     string // the hash of the body
	settings string // the hash of the URI and the writable properties, or "" if the resource lists none
	cd       cdPlacement
}

// newValidator takes the resource as the caller sees it, so that the tag cannot confirm a guess of a redacted secret.
func newValidator(res resource, body []byte) validator {
	v := validator{body: shortHash(body)}
	if !listsWritable(body) {
		return v
	}
	var settings []byte
	var replaced map[string]string
	if system, ok := res.(computerSystem); ok {
		settings = []byte(system.Oem.KubeVirt.UID) // a recreated VM is another resource
		replaced = system.Boot.withoutMedia
		v.cd = system.Boot.cd
	}
	v.settings = shortHash(appendSettings(settings, body, replaced))
	return v
}

const writeableAnnotation = `"@Redfish.WriteableProperties":`

func listsWritable(value []byte) bool {
	return value[0] == '{' && bytes.Contains(value, []byte(writeableAnnotation[1:])) // a search for "@" is faster than one for a quote
}

// appendSettings appends the URI of a rendered object, and the properties that it lists as writable at any depth. Those
// lists are made from the setters, so a new writable property is protected without further code. A property that is named
// in replaced counts with that value.
func appendSettings(settings, object []byte, replaced map[string]string) []byte {
	var listed []byte
	eachElement(object, func(member []byte) {
		if names, found := bytes.CutPrefix(member, []byte(writeableAnnotation)); found {
			listed = names
		}
	})
	eachElement(object, func(member []byte) {
		end := stringEnd(member, 0)
		quotedName, value := member[:end+1], member[end+len(`":`):]
		switch {
		case bytes.Contains(listed, quotedName), string(quotedName) == `"@odata.id"`:
			if replacement, found := replaced[string(member[1:end])]; found {
				value = []byte(replacement)
			}
			settings = append(append(settings, quotedName...), value...)
		case listsWritable(value):
			settings = appendSettings(settings, value, replaced)
		}
	})
	return settings
}

func shortHash(data []byte) string {
	hash := sha256.Sum256(data)
	return base64.RawURLEncoding.EncodeToString(hash[:12])
}

// etag returns the strong, quoted tag.
func (v *validator) etag() string {
	tag := v.body
	if v.cd.position != "" {
		tag += "." + v.cd.String()
	}
	if v.settings != "" {
		tag = v.withChecksum(tag)
	}
	return `"` + tag + `"`
}

func (v *validator) withChecksum(parts string) string {
	return parts + "." + shortHash([]byte(parts+v.settings))
}

// allowsPatch checks If-Match. It also accepts the weak and unquoted forms in which some clients return a strong tag.
func (v *validator) allowsPatch(ifMatch []string) bool {
	return ifMatch == nil || matchesAnyETag(ifMatch, func(tag string) bool {
		if unquoted := strings.Trim(tag, `"`); tag == `"`+unquoted+`"` {
			tag = unquoted
		}
		if v.settings == "" {
			return tag == v.body
		}
		return v.hasSameSettings(tag)
	})
}

// hasSameSettings reports whether the unquoted tag was issued for this resource with its current settings.
func (v *validator) hasSameSettings(tag string) bool {
	end := strings.LastIndexByte(tag, '.')
	if end < 0 || tag != v.withChecksum(tag[:end]) {
		return false
	}
	_, cd, _ := strings.Cut(tag[:end], ".")
	return !v.cd.wasMovedSince(cd)
}

// matchesETag checks If-None-Match, with weak comparison (RFC 9110, section 13.1.2).
func matchesETag(ifNoneMatch []string, etag string) bool {
	return matchesAnyETag(ifNoneMatch, func(tag string) bool { return tag == etag })
}

// matchesAnyETag reports whether the header lists "*" or a tag that matches, whether weak or not.
func matchesAnyETag(header []string, matches func(tag string) bool) bool {
	for _, list := range header {
		for tag := range strings.SplitSeq(list, ",") {
			tag = strings.TrimPrefix(strings.TrimSpace(tag), "W/")
			if tag == "*" || matches(tag) {
				return true
			}
		}
	}
	return false
}
