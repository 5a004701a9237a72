package redfish

import (
	"fmt"
	"log/slog"
	"strings"
)

// Kinds of ErrInvalid with which [Machine].Configure rejects the target [BootHTTP].
var (
	// ErrBootURI means that the image of HttpBootUri is not allowed, missing or no ISO.
	ErrBootURI = fmt.Errorf("%w for HttpBootUri", ErrInvalid)
	// ErrBootMode means that the VM would start with BIOS.
	ErrBootMode = fmt.Errorf("%w in this boot mode", ErrInvalid)
)

// Change is a requested update of a VM's configuration. Nil fields are left unchanged. In Next and Order, a boot
// option that the request's snapshot lacks has its BootOptionReference as ID; see [Change.Resolve].
type Change struct {
	// Enabled and Target are set independently. The boot override is active unless one is Disabled or None. Setting
	// only Target reactivates it with the reported Enabled value.
	Enabled *BootOverrideEnabled
	Target  *BootSource
	// Next selects one of [Boot].Devices for [BootNext]. The zero value clears it.
	Next *BootDevice
	// HTTPBootURI is the ISO image for [BootHTTP]. "" clears it.
	HTTPBootURI *string
	// UEFI selects UEFI or BIOS for the next start. Reads reflect it immediately.
	UEFI *bool
	// SecureBoot applies to the next start and requires UEFI.
	SecureBoot *bool
	// Order lists the IDs of all [Boot].Devices in the new boot order.
	Order []string
	// AssetTag applies to the next start. Reads reflect it immediately. "" clears it.
	AssetTag *string
	// Indicator and IndicatorActive are two views of one state. [Change.Resolve] merges them into Indicator.
	Indicator       *Indicator
	IndicatorActive *bool
}

func (c *Change) auditAttrs() []slog.Attr {
	var attrs []slog.Attr
	if c.Enabled != nil {
		attrs = append(attrs, slog.String("override", string(*c.Enabled)))
	}
	if c.Target != nil {
		attrs = append(attrs, slog.String("target", string(*c.Target)))
	}
	if c.Next != nil {
		attrs = append(attrs, slog.String("next", truncate(c.Next.ID, maxShownValue)))
	}
	if c.HTTPBootURI != nil {
		attrs = append(attrs, slog.String("httpBootUri", serverOf(*c.HTTPBootURI)))
	}
	if c.UEFI != nil {
		attrs = append(attrs, slog.Bool("uefi", *c.UEFI))
	}
	if c.SecureBoot != nil {
		attrs = append(attrs, slog.Bool("secureBoot", *c.SecureBoot))
	}
	if c.Order != nil {
		attrs = append(attrs, slog.String("order", truncate(strings.Join(c.Order, " "), maxShownPath)))
	}
	if c.AssetTag != nil {
		attrs = append(attrs, slog.String("assetTag", truncate(*c.AssetTag, maxShownValue)))
	}
	if c.Indicator != nil {
		attrs = append(attrs, slog.String("indicator", truncate(string(*c.Indicator), maxShownValue)))
	}
	if c.IndicatorActive != nil {
		attrs = append(attrs, slog.Bool("indicatorActive", *c.IndicatorActive))
	}
	return attrs
}

// conflictArgs returns the rejected property and the one it conflicts with.
func (c *Change) conflictArgs() []string {
	switch {
	case c.Target != nil && *c.Target == BootNext && c.Enabled != nil && *c.Enabled == BootContinuous:
		return []string{"BootSourceOverrideEnabled", "BootSourceOverrideTarget"}
	case c.SecureBoot != nil:
		return []string{"SecureBootEnable", "BootSourceOverrideMode"}
	case c.UEFI != nil:
		return []string{"BootSourceOverrideMode", "SecureBootEnable"}
	case c.Order != nil:
		return []string{"BootOrder", "BootOptions"}
	case c.Next != nil, c.Target != nil && *c.Target == BootNext:
		return []string{"BootSourceOverrideTarget", "BootNext"}
	default:
		return []string{"BootSourceOverrideTarget", "BootOptions"}
	}
}
