package model

import "encoding/json"

// FieldDetails is a set of facts about a spec's firmware settings and devices. They share a byte, because every cached
// VM and VMI has them.
type FieldDetails uint8

const (
	// SecureBootSet and PersistentSet say that these members of efi are present, whatever their values.
	SecureBootSet FieldDetails = 1 << iota
	PersistentSet
	// SMMOff says that SMM is explicitly disabled.
	SMMOff
	// OnlySMM says that features holds nothing but SMM, and OnlyAsset that chassis holds nothing but the asset tag.
	OnlySMM
	OnlyAsset
	// These two bits are one value, which is 0 if devices.tpm is absent. Read it with [FieldDetails.tpm].
	tpmVolatile
	tpmPersistent
	hostDevicesSet

	tpmDisabled = tpmVolatile | tpmPersistent
)

func (d FieldDetails) tpm() FieldDetails { return d & tpmDisabled }

func (d FieldDetails) Has(detail FieldDetails) bool { return d&detail != 0 }

func detailIf(holds bool, detail FieldDetails) FieldDetails {
	if !holds {
		return 0
	}
	return detail
}

// wireFeatures is a map, so that a feature of a later KubeVirt counts as content too.
type wireFeatures map[string]json.RawMessage

func (f wireFeatures) hasSMM() bool { return f["smm"] != nil }

func (f wireFeatures) details() FieldDetails {
	if !f.hasSMM() {
		return 0
	}
	var smm struct {
		Enabled *bool `json:"enabled"`
	}
	_ = json.Unmarshal(f["smm"], &smm) // the API server has validated it
	others := len(f) - 1
	if string(f["acpi"]) == "{}" { // KubeVirt's webhook adds it to any features
		others--
	}
	return detailIf(smm.Enabled != nil && !*smm.Enabled, SMMOff) | detailIf(others == 0, OnlySMM)
}

type wireChassis struct {
	Asset        string `json:"asset"`
	SKU          string `json:"sku"`
	Manufacturer string `json:"manufacturer"`
	Version      string `json:"version"`
	Serial       string `json:"serial"`
}

func (d *wireDomain) fieldDetails() FieldDetails {
	details := d.Features.details() | d.Devices.TPM.details() | detailIf(len(d.Devices.HostDevices) > 0, hostDevicesSet)
	if c := d.Chassis; c != nil {
		details |= detailIf(*c == wireChassis{Asset: c.Asset}, OnlyAsset)
	}
	if f := d.Firmware; f != nil && f.Bootloader != nil && f.Bootloader.EFI != nil {
		efi := f.Bootloader.EFI
		details |= detailIf(efi.SecureBoot != nil, SecureBootSet) | detailIf(efi.Persistent != nil, PersistentSet)
	}
	return details
}
