package redfish

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// Kinds of ErrInvalid with which [Machine].Configure rejects a target.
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
	// EnableDevice takes a device out of [Boot].Disabled.
	EnableDevice *BootDevice
	// AssetTag applies to the next start. Reads reflect it immediately. "" clears it.
	AssetTag *string
	// Indicator and IndicatorActive are two views of one state. [Change.Resolve] merges them into Indicator.
	Indicator       *Indicator
	IndicatorActive *bool
	// Accepted is the request's list of risks.
	Accepted risk.Accepted
}

// Resolve checks the change against the VM's current description and returns what remains to be applied. A backend
// calls it with a live read, because the snapshot that a request began with may be out of date. The error wraps
// ErrInvalid and names the property.
func (c *Change) Resolve(current *System) (Change, error) {
	resolved := *c
	for _, resolve := range []func(*System) error{
		resolved.checkTarget, resolved.resolveNext, resolved.resolveOrder, resolved.resolveHTTPURI, resolved.resolveIndicator, resolved.resolveAssetTag,
	} {
		if err := resolve(current); err != nil {
			return Change{}, err
		}
	}
	return resolved, nil
}

func (c *Change) checkTarget(m *System) error {
	if c.Target == nil || slices.Contains(m.Boot.Targets, *c.Target) {
		return nil
	}
	return notInList("Boot/BootSourceOverrideTarget", string(*c.Target), "BootSourceOverrideTarget must be one of: "+joinValues(m.Boot.Targets)+".")
}

func (c *Change) resolveNext(m *System) error {
	switch {
	case c.Next == nil:
	case c.Next.ID != "":
		ids := bootOptionIDs(m)
		i := max(slices.Index(m.Boot.Devices, *c.Next), slices.Index(ids, c.Next.ID))
		if i < 0 {
			return notInList("Boot/BootNext", c.Next.ID, "Use an entry of BootOrder: "+joinValues(ids)+".")
		}
		c.Next = &m.Boot.Devices[i]
	case bootNextID(m) == "":
		c.Next = nil
	}
	return nil
}

func (c *Change) resolveOrder(m *System) error {
	if c.Order == nil {
		return nil
	}
	ids := bootOptionIDs(m)
	var positions []int
	for _, entry := range c.Order {
		i := max(slices.Index(ids, entry), slices.IndexFunc(m.Boot.Devices, func(d BootDevice) bool { return d.ID == entry }))
		if i >= 0 && !slices.Contains(positions, i) {
			positions = append(positions, i)
		}
	}
	valid := len(positions) == len(c.Order)
	for i, d := range m.Boot.Devices { // the virtual CD appears when its import ends, maybe after the client's read
		if d.Source == BootCd && !slices.Contains(positions, i) {
			positions = slices.Insert(positions, min(i, len(positions)), i)
		}
	}
	if !valid || len(positions) != len(ids) {
		shown, _ := json.Marshal(optionIDsOf(c.Order, m)) // strings always encode
		return notInList("Boot/BootOrder", string(shown), "List each of these exactly once: "+joinValues(ids)+".")
	}
	c.Order = nil
	if !slices.IsSorted(positions) {
		for _, i := range positions {
			c.Order = append(c.Order, m.Boot.Devices[i].ID)
		}
	}
	return nil
}

// optionIDsOf returns a boot order as the client wrote it.
func optionIDsOf(order []string, m *System) []string {
	ids, shown := bootOptionIDs(m), slices.Clone(order)
	for i, entry := range order {
		if at := slices.IndexFunc(m.Boot.Devices, func(d BootDevice) bool { return d.ID == entry }); at >= 0 {
			shown[i] = ids[at]
		}
	}
	return shown
}

// resolveHTTPURI drops an empty value that clears nothing, which many clients send with every override.
func (c *Change) resolveHTTPURI(m *System) error {
	switch uri := c.HTTPBootURI; {
	case uri == nil:
	case *uri == "" && m.Boot.HTTPURI == "":
		c.HTTPBootURI = nil
	case *uri != "" && !isImageURL(*uri):
		hint := fmt.Sprintf("Use an absolute http or https URL of at most %d bytes, without credentials or a fragment.", maxImageURL)
		return invalidValue(MsgPropertyValueFormat, "Boot/HttpBootUri", redacted, hint)
	}
	return nil
}

// resolveIndicator merges the two views of the indicator. If they disagree, the one that differs from the current state
// wins, since clients change one property and write the whole resource back.
func (c *Change) resolveIndicator(m *System) error {
	active, current := c.IndicatorActive, m.indicator()
	c.IndicatorActive = nil
	switch {
	case c.Indicator != nil && !slices.Contains(indicators, *c.Indicator):
		return notInList("IndicatorLED", string(*c.Indicator), "IndicatorLED must be one of: "+joinValues(indicators)+".")
	case active == nil, *active == current.isActive():
	case c.Indicator == nil, *c.Indicator == current:
		c.Indicator = new(IndicatorOff)
		if *active {
			c.Indicator = new(IndicatorLit)
		}
	case c.Indicator.isActive() != *active:
		return &Error{
			Status: http.StatusBadRequest, Message: MsgPropertyValueConflict, Args: []string{"LocationIndicatorActive", "IndicatorLED"},
			Related: []string{"#/LocationIndicatorActive"}, Detail: "LocationIndicatorActive is false exactly when IndicatorLED is Off.", Err: ErrInvalid,
		}
	}
	return nil
}

// resolveAssetTag accepts the current tag as it is, since the VM's owner may have set any.
func (c *Change) resolveAssetTag(m *System) error {
	switch tag := c.AssetTag; {
	case tag == nil:
	case *tag == m.AssetTag:
		c.AssetTag = nil
	case !text.IsInventoryString(*tag):
		return invalidValue(MsgPropertyValueFormat, "AssetTag", *tag, text.InventoryStringHint)
	}
	return nil
}

func notInList(path, value, detail string) error {
	return invalidValue(MsgPropertyValueNotInList, path, value, detail)
}

func invalidValue(id MessageID, path, value, detail string) error {
	return &Error{
		Status: http.StatusBadRequest, Message: id, Args: []string{text.Truncate(value, maxShownValue), propertyName(path)},
		Related: []string{"#/" + path}, Detail: detail, Err: ErrInvalid,
	}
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

func (c *Change) auditAttrs() []slog.Attr {
	var attrs []slog.Attr
	if c.Enabled != nil {
		attrs = append(attrs, slog.String("override", string(*c.Enabled)))
	}
	if c.Target != nil {
		attrs = append(attrs, slog.String("target", string(*c.Target)))
	}
	if c.Next != nil {
		attrs = append(attrs, slog.String("next", text.Truncate(c.Next.ID, maxShownValue)))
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
		attrs = append(attrs, slog.String("order", text.Truncate(strings.Join(c.Order, " "), maxShownPath)))
	}
	if c.EnableDevice != nil {
		attrs = append(attrs, slog.String("enableDevice", c.EnableDevice.ID))
	}
	if c.AssetTag != nil {
		attrs = append(attrs, slog.String("assetTag", text.Truncate(*c.AssetTag, maxShownValue)))
	}
	if c.Indicator != nil {
		attrs = append(attrs, slog.String("indicator", text.Truncate(string(*c.Indicator), maxShownValue)))
	}
	if c.IndicatorActive != nil {
		attrs = append(attrs, slog.Bool("indicatorActive", *c.IndicatorActive))
	}
	return attrs
}
