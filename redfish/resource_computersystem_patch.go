package redfish

import (
	"encoding/json"
	"errors"
	"maps"
	"net/http"
)

// patchSystem changes the boot configuration, the asset tag and the indicator.
func patchSystem(req *request) error {
	m, err := req.machine()
	if err != nil {
		return err
	}
	var change Change
	return req.servePatch(change.systemSetters(m.Describe()), func() error { return req.configure(m, change) })
}

// The writable properties of every ComputerSystem and of its Boot object.
var (
	systemWriteable = new(Change).systemSetters(nil).names("")
	bootWriteable   = new(Change).systemSetters(nil).names("Boot")
)

// systemSetters check only what is wrong for any VM. The backend checks the rest with [Change.Resolve].
func (c *Change) systemSetters(m *System) writable {
	w := writable{
		"Boot/BootSourceOverrideEnabled": unlessEmpty(enumSetter(&c.Enabled, overrides)),
		"Boot/BootSourceOverrideTarget":  unlessEmpty(enumSetter(&c.Target, bootSources)),
		"Boot/BootSourceOverrideMode":    unlessEmpty(bootModeSetter(&c.UEFI)),
		"Boot/BootNext":                  bootNextSetter(&c.Next, m),
		"Boot/HttpBootUri":               clearableSetter(&c.HTTPBootURI),
		"Boot/BootOrder":                 orNull(bootOrderSetter(&c.Order, m)),
	}
	maps.Copy(w, c.identificationSetters())
	return w
}

// identificationSetters set the properties by which people find a machine.
func (c *Change) identificationSetters() writable {
	return writable{
		"AssetTag":                clearableSetter(&c.AssetTag),
		"IndicatorLED":            unlessEmpty(valueSetter(&c.Indicator)),
		"LocationIndicatorActive": unlessEmpty(valueSetter(&c.IndicatorActive)),
	}
}

// unlessEmpty ignores what clients send for a property that they have not set.
func unlessEmpty(set setter) setter {
	return func(value json.RawMessage) MessageID {
		if isEmpty(value) {
			return ""
		}
		return set(value)
	}
}

// clearableSetter accepts a string, and null for "".
func clearableSetter(dst **string) setter {
	return func(value json.RawMessage) MessageID {
		var text string
		if err := json.Unmarshal(value, &text); err != nil {
			return MsgPropertyValueTypeError
		}
		*dst = &text
		return ""
	}
}

func bootModeSetter(dst **bool) setter {
	var mode *string
	set := enumSetter(&mode, bootModes)
	return func(value json.RawMessage) MessageID {
		if msg := set(value); msg != "" {
			return msg
		}
		uefi := *mode == modeUEFI
		*dst = &uefi
		return ""
	}
}

// configure applies and audits a change.
func (req *request) configure(m Machine, change Change) error {
	attrs := change.auditAttrs()
	if attrs == nil {
		return nil // nothing was requested
	}
	req.auditAttrs = append(req.auditAttrs, attrs...)
	err := m.Configure(req.r.Context(), change)
	if err == nil {
		req.auditChange(ReasonSettingsChanged, "set"+formatAttrs(attrs))
	}
	switch _, named := errors.AsType[*Error](err); {
	case named, !errors.Is(err, ErrInvalid):
		return err
	case errors.Is(err, ErrBootURI):
		return &Error{Status: http.StatusBadRequest, Message: MsgPropertyValueError, Args: []string{"HttpBootUri"}, Related: []string{"#/Boot/HttpBootUri"}, Err: err}
	case errors.Is(err, ErrBootMode):
		return &Error{Status: http.StatusBadRequest, Message: MsgPropertyValueConflict, Args: []string{"BootSourceOverrideTarget", "BootSourceOverrideMode"}, Err: err}
	default:
		return &Error{Status: http.StatusBadRequest, Message: MsgPropertyValueConflict, Args: change.conflictArgs(), Err: err}
	}
}
